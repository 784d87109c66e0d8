// Writes what an import does to officials, with its events. Used by the page and by the command line.
import {allDone, indexedAfterwards, type NewEvent, type Tx, type Writer} from '#core'
import {changeOfficials, insertOfficials, type OfficialChange} from '../official/official-batch.store.ts'
import {type OfficialRow, valuesOf} from '../official/official-row.ts'
import type {FieldChange} from './import.ts'

/** The officials to add, and those to change, whose rows are locked. */
export type Effect = {
  created: OfficialRow[]
  changed: (OfficialChange & {changes: readonly FieldChange[]})[]
}

/**
 * Runs `write`, which may insert `rows` officials. For a large import, database indexes are rebuilt afterwards instead
 * of updated row by row.
 */
export const fillingOfficials = (db: Writer, rows: number, write: () => Promise<void>): Promise<void> =>
  indexedAfterwards(
    db,
    {tables: ['official', 'official_posting'], rows, kept: ['official_by_position', 'official_posting_by_official']},
    write,
  )

/** Writes a batch of an import and records an event for each official. */
export async function carryOut(tx: Tx, importId: string, {created, changed}: Effect): Promise<void> {
  for (const row of created)
    tx.record({
      ...imported(row.id, row.unitId),
      after: {...valuesOf(row), nationalId: row.nationalIdSealed, retiresOn: row.retiresOn, importId},
    })
  for (const {row, values, changes} of changed)
    tx.record({
      ...imported(row.id, values.unitId),
      before: fieldsOf(changes, 'before'),
      after: {...fieldsOf(changes, 'after'), importId},
    })
  const written = async () => {
    await insertOfficials(tx.db, created, tx)
    await changeOfficials(tx.db, changed, tx)
  }
  await allDone([written(), tx.flush()])
}

const imported = (subjectId: string, unitId: string): NewEvent => ({
  type: 'personnel.official.imported',
  subject: 'Official',
  subjectId,
  unitId,
})

export const fieldsOf = (changes: readonly FieldChange[], side: 'before' | 'after'): Record<string, unknown> =>
  Object.fromEntries(changes.map((change) => [change.field, change[side]]))

/** Returns an official's values overlaid with either the `before` or the `after` values of `changes`. */
export const withChanges = (row: OfficialRow, changes: readonly FieldChange[], side: 'before' | 'after') => ({
  ...valuesOf(row),
  ...fieldsOf(changes, side),
})
