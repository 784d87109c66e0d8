// Adds up the periods of leave to accompany a spouse, which share one limit during one posting abroad (LV-10).
import {addDays, addYears, type Day, daysBetween} from '#thai'
import {groupAdjoiningLeave, type Leave, type LeaveSpan} from './days.ts'
import type {LeaveLaw} from './law.ts'

/** Moves a date back by the length of a period. Whole years count as years, so that a leap day adds nothing. */
function subtractPeriod(day: Day, {fromDay, toDay}: LeaveSpan): Day {
  const end = addDays(toDay, 1)
  let years = 0
  while (addYears(fromDay, years + 1) <= end) years += 1
  return addDays(addYears(day, -years), -daysBetween(addYears(fromDay, years), end))
}

/**
 * Returns the date on which a leave would have begun if it had directly followed the earlier periods of the same
 * posting. Adjoining periods belong to one posting. Returns undefined if the limit depends on other periods, and the
 * form does not say when the posting began.
 */
export function findSpouseLeaveCountingStart(
  leaves: readonly Leave[],
  request: Leave & {spousePostedOn: Day | null},
  {calendar, number}: LeaveLaw,
): Day | undefined {
  const {fromDay, toDay, spousePostedOn} = request
  const earlier = leaves.filter(
    (leave) => leave.kind === 'spouse' && leave.fromDay < fromDay && leave.toDay >= (spousePostedOn ?? ''),
  )
  const adjoining = groupAdjoiningLeave<Leave>([...earlier, request], calendar).at(-1) ?? []
  const withAll = earlier.reduceRight(subtractPeriod, fromDay)
  const withAdjoining = earlier.filter((leave) => adjoining.includes(leave)).reduceRight(subtractPeriod, fromDay)
  const isWithinLimit = (start: Day) => toDay < addYears(start, number('long', 'spouseYears', fromDay))
  return spousePostedOn === null && isWithinLimit(withAdjoining) && !isWithinLimit(withAll) ? undefined : withAll
}
