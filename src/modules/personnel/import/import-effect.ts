// Saves the new and changed officials of a personnel import, and records their audit events. Used by both the web
// import and the command line.
import {awaitPipelinedStatements, type NewEvent, type Tx, type Writer, withDeferredIndexes} from '#core'
import {recordNameChanges} from '../entry/name-change.actions.ts'
import {
  type ChangeTiming,
  changeOfficials,
  insertOfficials,
  type OfficialChange,
} from '../official/official-batch.store.ts'
import {type OfficialRow, pickOfficialValues} from '../official/official-row.ts'
import type {FieldChange} from './import.ts'
import {hasChangesRequiringPersonnelOrder} from './import-row.ts'

/** The officials to add, and those to change, whose rows are locked. */
export type ImportedOfficialChanges = {
  created: OfficialRow[]
  changed: (OfficialChange & {changes: readonly FieldChange[]})[]
}

/**
 * Runs `write`, which may insert `rows` officials. For a large import, database indexes are rebuilt afterwards instead
 * of updated row by row.
 */
export const withDeferredOfficialIndexes = (db: Writer, rows: number, write: () => Promise<void>): Promise<void> =>
  withDeferredIndexes(
    db,
    {tables: ['official', 'official_posting'], rows, kept: ['official_by_position', 'official_posting_by_official']},
    write,
  )

/** Writes a batch of an import and records an event for each official. */
export async function writeImportBatch(
  tx: Tx,
  importId: string,
  {created, changed}: ImportedOfficialChanges,
  timing: ChangeTiming,
): Promise<void> {
  for (const row of created)
    tx.record({
      ...buildImportedEvent(row.id, row.unitId),
      after: {...pickOfficialValues(row), nationalId: row.nationalIdSealed, retiresOn: row.retiresOn, importId},
    })
  for (const {row, values, changes} of changed)
    tx.record({
      ...buildImportedEvent(row.id, values.unitId),
      before: pickChangedValues(changes, 'before'),
      after: {...pickChangedValues(changes, 'after'), ...toLoggedDate(changes, timing), importId},
    })
  if (timing.manner === 'change' && !timing.correctsNames) await recordNameChanges(tx, changed, timing.since)
  const written = async () => {
    await insertOfficials(tx.db, created, tx)
    await changeOfficials(tx.db, changed, tx, timing)
  }
  await awaitPipelinedStatements([written(), tx.flush()])
}

const toLoggedDate = (changes: readonly FieldChange[], timing: ChangeTiming) =>
  timing.manner === 'change' && hasChangesRequiringPersonnelOrder(changes) ? {since: timing.since} : {}

const buildImportedEvent = (subjectId: string, unitId: string): NewEvent => ({
  type: 'personnel.official.imported',
  subject: 'Official',
  subjectId,
  unitId,
})

export const pickChangedValues = (changes: readonly FieldChange[], side: 'before' | 'after'): Record<string, unknown> =>
  Object.fromEntries(changes.map((change) => [change.field, change[side]]))

/** Returns an official's values overlaid with either the `before` or the `after` values of `changes`. */
export const applyOfficialFieldChanges = (
  row: OfficialRow,
  changes: readonly FieldChange[],
  side: 'before' | 'after',
) => ({
  ...pickOfficialValues(row),
  ...pickChangedValues(changes, side),
})
