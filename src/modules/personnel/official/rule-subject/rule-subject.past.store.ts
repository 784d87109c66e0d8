import {inBatches, type Reader, readInBatches, type Writer} from '#core'
import type {Day} from '#thai'
import type {CircumstancePastTable} from '../../tables.ts'
import type {OfficialRow} from '../official-row.ts'
import {circumstanceFields, pickCircumstances} from './rule-subject.ts'

/**
 * Keeps the former values of a file that is about to change, with the day until which they applied. A second change
 * on the same day does not add to them, because a slip corrected on the same day was never true. `id` is that of the
 * order line that makes the change.
 */
export async function archiveCircumstances(
  db: Writer,
  before: OfficialRow,
  after: OfficialRow,
  {id, untilDay, now}: {id: string; untilDay: Day; now: string},
): Promise<void> {
  if (circumstanceFields.every((field) => before[field] === after[field])) return
  const officialId = before.id
  const existing = await db
    .selectFrom('officialCircumstancePast')
    .select('id')
    .where('officialId', '=', officialId)
    .where('untilDay', '=', untilDay)
    .where('supersededAt', 'is', null)
    .executeTakeFirst()
  if (existing) return
  const previous = pickCircumstances(before)
  const row: CircumstancePastTable = {id, officialId, untilDay, ...previous, recordedAt: now, supersededAt: null}
  await db.insertInto('officialCircumstancePast').values(row).execute()
}

/** Removes the former values that an order kept, once that order is undone. */
export const supersedeCircumstances = (db: Writer, ids: string[], now: string) =>
  inBatches(ids, (batch) =>
    db.updateTable('officialCircumstancePast').set({supersededAt: now}).where('id', 'in', batch).execute(),
  )

/** The former values by official, in order of day. Officials without any are left out. */
export async function pastCircumstances(db: Reader, officialIds: string[]) {
  const found = await readInBatches(officialIds, (batch) =>
    db
      .selectFrom('officialCircumstancePast')
      .selectAll()
      .where('officialId', 'in', batch)
      .where('supersededAt', 'is', null)
      .orderBy('untilDay'),
  )
  return Map.groupBy(found, ({officialId}) => officialId)
}
