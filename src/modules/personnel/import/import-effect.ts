// Writes what an import does to officials, with its events. Used by the page and by the command line.
import {allDone, type Happening, indexedAfterwards, type Work, type Writer} from '#core'
import {changeOfficials, insertOfficials, type OfficialChange} from '../official/official-batch.store.ts'
import {type OfficialRow, valuesOf} from '../official/official-row.ts'
import type {FieldChange} from './import.ts'

/** The officials to add, and those to change, whose rows are locked. */
export type Effect = {
  created: OfficialRow[]
  changed: (OfficialChange & {changes: readonly FieldChange[]})[]
}

/** Wraps the writing of an import that may add this many officials. */
export const fillingOfficials = (db: Writer, rows: number, write: () => Promise<void>): Promise<void> =>
  indexedAfterwards(
    db,
    {tables: ['official', 'official_posting'], rows, kept: ['official_by_position', 'official_posting_by_official']},
    write,
  )

/** Writes a batch of an import and records an event for each official. */
export async function carryOut(work: Work, importId: string, {created, changed}: Effect): Promise<void> {
  for (const row of created)
    work.record({
      ...imported(row.id, row.unitId),
      after: {...valuesOf(row), nationalId: row.nationalIdSealed, retiresOn: row.retiresOn, importId},
    })
  for (const {row, values, changes} of changed)
    work.record({
      ...imported(row.id, values.unitId),
      before: fieldsOf(changes, 'before'),
      after: {...fieldsOf(changes, 'after'), importId},
    })
  const written = async () => {
    await insertOfficials(work.db, created, work)
    await changeOfficials(work.db, changed, work)
  }
  await allDone([written(), work.flush()])
}

const imported = (subjectId: string, unitId: string): Happening => ({
  type: 'personnel.official.imported',
  subject: 'Official',
  subjectId,
  unitId,
})

export const fieldsOf = (changes: readonly FieldChange[], side: 'before' | 'after'): Record<string, unknown> =>
  Object.fromEntries(changes.map((change) => [change.field, change[side]]))

/** The values of an official with the old or the new side of some changes. */
export const withChanges = (row: OfficialRow, changes: readonly FieldChange[], side: 'before' | 'after') => ({
  ...valuesOf(row),
  ...fieldsOf(changes, side),
})
