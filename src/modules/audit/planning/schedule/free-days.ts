// Finds the days on which auditors can be scheduled without triggering a warning.
import {addDays, type Calendar, type Day} from '#thai'
import {daysLeftIn, type Placing} from './slot.ts'
import {monthsIn, overlap, type Span, workingDaysIn, workingDaysOf} from './working-time.ts'

export type Diary = {slots: readonly Placing[]; leaves: readonly (Span & {officialId: string})[]; calendar: Calendar}

const diaryOf = ({slots, leaves, calendar}: Diary, officialIds: readonly string[]): Diary => ({
  slots: slots.filter(({officialId}) => officialIds.includes(officialId)),
  leaves: leaves.filter(({officialId}) => officialIds.includes(officialId)),
  calendar,
})

/**
 * Lists an auditor's working days without a slot or leave. Each double-booked day reduces that month's free days by
 * one.
 */
export function freeDays(diary: Diary, officialId: string, span: Span): Day[] {
  const own = diaryOf(diary, [officialId])
  return monthsIn(span).flatMap((month) => {
    const busy = [...own.slots, ...own.leaves].filter((each) => overlap(each, month))
    const part = overlap(month, span)
    return (part ? workingDaysOf(part, own.calendar) : [])
      .filter((day) => !busy.some(({fromDay, toDay}) => fromDay <= day && day <= toDay))
      .slice(0, daysLeftIn(month, own))
  })
}

/** Merges free days into periods. A period spans weekends and holidays, unless one of the auditors is busy on them. */
export function runsOf(diary: Diary, officialIds: readonly string[], days: readonly Day[]): Span[] {
  const {slots, leaves, calendar} = diaryOf(diary, officialIds)
  const busy = [...slots, ...leaves]
  const isBridged = (gap: Span) => workingDaysIn(gap, calendar) === 0 && !busy.some((each) => overlap(each, gap))
  const runs: Span[] = []
  for (const day of days) {
    const last = runs.at(-1)
    if (last && isBridged({fromDay: addDays(last.toDay, 1), toDay: addDays(day, -1)})) last.toDay = day
    else runs.push({fromDay: day, toDay: day})
  }
  return runs
}

/** Finds the first `count` consecutive working days on which all these auditors are free. */
export function firstFreeTogether(
  diary: Diary,
  officialIds: readonly string[],
  count: number,
  within: Span,
): Span | null {
  const free = officialIds.map((id) => new Set(freeDays(diary, id, within)))
  const shared = workingDaysOf(within, diary.calendar).filter((day) => free.every((days) => days.has(day)))
  for (const run of runsOf(diary, officialIds, shared)) {
    const toDay = workingDaysOf(run, diary.calendar)[count - 1]
    if (toDay) return {fromDay: run.fromDay, toDay}
  }
  return null
}
