import {type Ability, type Reader, visible} from '#core'
import {countedFor} from '../docket/access.store.ts'
import {docketSubject} from '../docket/docket.ts'

/** By his office alone: if one line of a disposal list led nowhere, he would know that it concerned him. */
export const destroyedDocket = (db: Reader, ability: Ability, id: string) =>
  db
    .selectFrom('docket')
    .selectAll()
    .where('id', '=', id)
    .where('destroyedOn', 'is not', null)
    .where(visible(ability, 'read', docketSubject, 'docket'))
    .executeTakeFirst()

/** The orders that are left of a destroyed docket, unless it is closed to him. */
export const ordersLeft = (db: Reader, ability: Ability, id: string) =>
  db
    .selectFrom('docketStep')
    .select(['id', 'docketId', 'kind', 'letter', 'onDay'])
    .where('docketId', 'in', countedFor(db, ability).select('id').where('id', '=', id))
    .where('paper', 'is not', null)
    .orderBy('place')
    .execute()
