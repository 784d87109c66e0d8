import {type Ability, type Reader, type RecordBatchSelector, readBatch} from '#core'
import type {Day} from '#thai'
import {selectAccessibleDockets} from '../docket/access.store.ts'
import type {DocketTable} from '../docket/tables.ts'

export function loadDocketsForRuleCheck(db: Reader, kind: DocketTable['kind'], which: RecordBatchSelector) {
  const query = db
    .selectFrom('docket')
    .selectAll()
    .where('kind', '=', kind)
    .where('state', '<>', 'withdrawn')
    .where('destroyedOn', 'is', null)
  return readBatch(query, 'id', which)
}

/** Loads a batch of the accused in disciplinary cases, each with their docket, for the compliance check. */
export function loadAccusedForRuleCheck(db: Reader, which: RecordBatchSelector) {
  const query = db
    .selectFrom('accused')
    .innerJoin('docket', 'docket.id', 'accused.docketId')
    .selectAll('docket')
    .select('accused.id as accusedId')
    .where('accused.removedReason', 'is', null)
    .where('docket.kind', '=', 'complaint')
    .where('docket.caseOn', 'is not', null)
    .where('docket.destroyedOn', 'is', null)
  return readBatch(query, 'accused.id', which)
}

const stepsAfter = (db: Reader, after: Day) =>
  db.selectFrom('docketStep').select('onDay as day').where('onDay', '>', after)

export const listStepDatesByDocket = (db: Reader, after: Day) =>
  stepsAfter(db, after).select('docketId as id').execute()

export const listStepDatesByAccused = (db: Reader, after: Day) =>
  stepsAfter(db, after).innerJoin('accused', 'accused.docketId', 'docketStep.docketId').select('accused.id').execute()

/**
 * Builds the query for the IDs of all accused in these dockets. It includes those removed as entered in error, because
 * their compliance results must be deleted.
 */
export const selectAccusedIds = (db: Reader, docketIds: string[]) =>
  db.selectFrom('accused').select('id').where('docketId', 'in', docketIds)

export const findDocketOfAccused = (db: Reader, ability: Ability, accusedId: string) =>
  selectAccessibleDockets(db, ability)
    .innerJoin('accused', 'accused.docketId', 'docket.id')
    .select('docket.id')
    .where('accused.id', '=', accusedId)
    .executeTakeFirst()
