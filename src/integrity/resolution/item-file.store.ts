import type {Ability} from '../../platform/access/ability.ts'
import type {Reader} from '../../platform/db/database.ts'
import {notBarred} from '../docket/access.store.ts'

/** The docket of a step, unless it is closed to him. Whether anything opens it to him is asked before. */
export const unbarredDocketOf = (db: Reader, ability: Ability, stepId: string) =>
  db
    .selectFrom('docket')
    .innerJoin('docketStep', 'docketStep.docketId', 'docket.id')
    .selectAll('docket')
    .where('docketStep.id', '=', stepId)
    .where(notBarred(ability))
    .executeTakeFirst()
