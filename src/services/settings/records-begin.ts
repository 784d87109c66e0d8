// Determines the date on which a module's records begin. Before that date, a count of zero means 'not recorded', not
// 'none'.
import type {Reader, Translate} from '#core'
import {type Day, dayFromParts, daysBetween, monthOf, yearOf} from '#thai'
import {readSetting} from './setting.store.ts'
import type {SettingKey} from './setting.ts'

/**
 * Defines when a module's records begin: the date in `setting` or, until the office sets it, a date inferred from the
 * earliest records (`firstDays`).
 */
export type RecordKeepingStartSource = {
  setting: SettingKey & `records.${string}`
  firstDays(db: Reader, today: Day): Promise<Day[]>
}

/**
 * The part of a period that has no records: the whole period (`isWhole`), or the time before `beginsOn`. `text` is the
 * note for readers.
 */
export type UnrecordedPeriod = {beginsOn: Day | null; isWhole: boolean; text: string}

/**
 * Estimates when the office began keeping a module's records in Mukda, from the dates of the earliest records. A record
 * dated more than a year before the next one is ignored, as an old case that was entered later. The result is rounded
 * down to the first of the month, because a record's exact date may be secret.
 */
export function inferRecordKeepingStartDate(days: readonly Day[]): Day | null {
  const sorted = days.toSorted()
  const first = sorted.find((day, at) => daysBetween(day, sorted[at + 1] ?? day) <= 366)
  return first ? dayFromParts(yearOf(first), monthOf(first), 1) : null
}

/** Builds a list's `recordsBegin`: the day set for these records, or for the whole office, or else the inferred one. */
export const createStartDateFinder = (source: RecordKeepingStartSource) => async (db: Reader, today: Day) =>
  (await readSetting(db, source.setting, today)) ||
  (await readSetting(db, 'records.office', today)) ||
  inferRecordKeepingStartDate(await source.firstDays(db, today))

/** Returns the part of a period before the records begin, or null if the records cover the whole period. */
export async function findUnrecordedPeriod(
  db: Reader,
  source: RecordKeepingStartSource,
  {from, until, today}: {from: Day; until: Day; today: Day},
  t: Translate,
): Promise<UnrecordedPeriod | null> {
  const beginsOn =
    (await readSetting(db, source.setting, today)) || inferRecordKeepingStartDate(await source.firstDays(db, today))
  if (beginsOn === null) return {beginsOn, isWhole: true, text: t('setting.records.notBegun')}
  if (beginsOn <= from) return null
  const isWhole = beginsOn > until
  return {beginsOn, isWhole, text: t(`setting.records.${isWhole ? 'before' : 'partly'}`, {day: beginsOn})}
}
