import {inBatches, type Reader, readInBatches, type Writer} from '#core'
import type {Day} from '#thai'
import type {ProbationAndAbsenceHistoryTable} from '../../tables.ts'
import type {OfficialRow} from '../official-row.ts'
import {pickProbationAndAbsence, probationAndAbsenceFields} from './rule-subject.ts'

/**
 * Saves an official's old probation and absence values to their history, with the date until which they applied. A
 * second change on the same day saves nothing, because the values that it replaces are treated as a mistake. If a
 * personnel order makes the change, pass the ID of that order's entry as `id`.
 */
export async function archiveProbationAndAbsence(
  db: Writer,
  before: OfficialRow,
  after: OfficialRow,
  {id, untilDay, now}: {id: string; untilDay: Day; now: string},
): Promise<void> {
  if (probationAndAbsenceFields.every((field) => before[field] === after[field])) return
  const officialId = before.id
  const existing = await db
    .selectFrom('officialCircumstancePast')
    .select('id')
    .where('officialId', '=', officialId)
    .where('untilDay', '=', untilDay)
    .where('supersededAt', 'is', null)
    .executeTakeFirst()
  if (existing) return
  const previous = pickProbationAndAbsence(before)
  const row: ProbationAndAbsenceHistoryTable = {
    id,
    officialId,
    untilDay,
    ...previous,
    recordedAt: now,
    supersededAt: null,
  }
  await db.insertInto('officialCircumstancePast').values(row).execute()
}

/** Marks archived probation and absence values as superseded when the order that archived them is undone. */
export const supersedeProbationAndAbsence = (db: Writer, ids: string[], now: string) =>
  inBatches(ids, (batch) =>
    db.updateTable('officialCircumstancePast').set({supersededAt: now}).where('id', 'in', batch).execute(),
  )

/**
 * Loads the archived probation and absence values of each official, in date order. Officials without any are left out.
 */
export async function loadProbationAndAbsenceHistory(db: Reader, officialIds: string[]) {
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
