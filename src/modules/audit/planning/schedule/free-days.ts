// Finds the days on which auditors can be scheduled without triggering a warning.
import {addDays, type Calendar, type Day} from '#thai'
import {countFreeDaysInMonth, type SlotPlacement} from './slot.ts'
import {
  countSpanWorkingDays,
  type DateSpan,
  intersectSpans,
  listMonthsInSpan,
  listSpanWorkingDays,
} from './working-time.ts'

export type AuditorAvailability = {
  slots: readonly SlotPlacement[]
  leaves: readonly (DateSpan & {officialId: string})[]
  calendar: Calendar
}

const filterByAuditors = (
  {slots, leaves, calendar}: AuditorAvailability,
  officialIds: readonly string[],
): AuditorAvailability => ({
  slots: slots.filter(({officialId}) => officialIds.includes(officialId)),
  leaves: leaves.filter(({officialId}) => officialIds.includes(officialId)),
  calendar,
})

/**
 * Lists the working days on which an auditor has neither scheduled work nor leave. For each day on which the auditor is
 * double-booked, one free day of the same month is left out.
 */
export function listAuditorFreeDays(diary: AuditorAvailability, officialId: string, span: DateSpan): Day[] {
  const own = filterByAuditors(diary, [officialId])
  return listMonthsInSpan(span).flatMap((month) => {
    const busy = [...own.slots, ...own.leaves].filter((each) => intersectSpans(each, month))
    const part = intersectSpans(month, span)
    return (part ? listSpanWorkingDays(part, own.calendar) : [])
      .filter((day) => !busy.some(({fromDay, toDay}) => fromDay <= day && day <= toDay))
      .slice(0, countFreeDaysInMonth(month, own))
  })
}

/**
 * Merges free days into continuous periods. A period continues across a weekend or holiday, unless one of the auditors
 * has work or leave on those days.
 */
export function mergeFreeDaysIntoPeriods(
  diary: AuditorAvailability,
  officialIds: readonly string[],
  days: readonly Day[],
): DateSpan[] {
  const {slots, leaves, calendar} = filterByAuditors(diary, officialIds)
  const busy = [...slots, ...leaves]
  const isBridged = (gap: DateSpan) =>
    countSpanWorkingDays(gap, calendar) === 0 && !busy.some((each) => intersectSpans(each, gap))
  const runs: DateSpan[] = []
  for (const day of days) {
    const last = runs.at(-1)
    if (last && isBridged({fromDay: addDays(last.toDay, 1), toDay: addDays(day, -1)})) last.toDay = day
    else runs.push({fromDay: day, toDay: day})
  }
  return runs
}

/** Finds the first `count` consecutive working days on which all these auditors are free. */
export function findFirstSharedFreePeriod(
  diary: AuditorAvailability,
  officialIds: readonly string[],
  count: number,
  within: DateSpan,
): DateSpan | null {
  const free = officialIds.map((id) => new Set(listAuditorFreeDays(diary, id, within)))
  const shared = listSpanWorkingDays(within, diary.calendar).filter((day) => free.every((days) => days.has(day)))
  for (const run of mergeFreeDaysIntoPeriods(diary, officialIds, shared)) {
    const toDay = listSpanWorkingDays(run, diary.calendar)[count - 1]
    if (toDay) return {fromDay: run.fromDay, toDay}
  }
  return null
}
