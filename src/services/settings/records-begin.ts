// The day on which the records of a module begin. Before it, a count of nothing means 'not recorded', not 'none'.
import type {Reader, Translate} from '#core'
import {type Day, dayFrom, daysBetween, monthOf, yearOf} from '#thai'
import {readSetting} from './setting.store.ts'
import type {SettingKey} from './setting.ts'

/** `firstDays`: the days of its earliest records, which count until the office sets the day. */
export type RecordSource = {
  setting: SettingKey & `records.${string}`
  firstDays(db: Reader, today: Day): Promise<Day[]>
}

/** What is not recorded of a period: all of it, or the time before `beginsOn`. `text` says so. */
export type Unrecorded = {beginsOn: Day | null; isWhole: boolean; text: string}

/**
 * The month of the first record. A record more than a year before the next counts as entered afterwards and is skipped.
 * Only the month is given, because the day of a record may be secret.
 */
export function beginningOf(days: readonly Day[]): Day | null {
  const sorted = days.toSorted()
  const first = sorted.find((day, at) => daysBetween(day, sorted[at + 1] ?? day) <= 366)
  return first ? dayFrom(yearOf(first), monthOf(first), 1) : null
}

/** Null when the records reach back to the first day of the period. */
export async function unrecordedOf(
  db: Reader,
  source: RecordSource,
  {from, until, today}: {from: Day; until: Day; today: Day},
  t: Translate,
): Promise<Unrecorded | null> {
  const beginsOn = (await readSetting(db, source.setting, today)) || beginningOf(await source.firstDays(db, today))
  if (beginsOn === null) return {beginsOn, isWhole: true, text: t('setting.records.notBegun')}
  if (beginsOn <= from) return null
  const isWhole = beginsOn > until
  return {beginsOn, isWhole, text: t(`setting.records.${isWhole ? 'before' : 'partly'}`, {day: beginsOn})}
}
