// Service is the sum of its periods: the time between leaving and coming back does not count.
import {addDays, addMonths, type Day, daysBetween, getDayOfMonth, monthOf, yearOf} from '#thai'
import {leftServiceStatus, resolveOfficialStatus, type StoredStatus} from '../official-status.ts'

/**
 * A period in which an official was out of service. `from` is null if the start date is not recorded, and `backOn` is
 * null if the official has not returned.
 */
export type ServiceBreak = {from: Day | null; backOn: Day | null}

type Status = StoredStatus & {validFrom: Day | null}

/**
 * Lists the breaks in service after the first appointment, earliest first. `statuses` must be valid rows, earliest
 * first. Pass `servingElsewhereStatus` as `away` to list the periods at other offices instead, which are not breaks.
 */
export function listServiceBreaks(
  enteredOn: Day,
  statuses: readonly Status[],
  away = leftServiceStatus,
): ServiceBreak[] {
  const breaks: ServiceBreak[] = []
  for (const row of statuses) {
    const {validFrom} = row
    const status = resolveOfficialStatus(row)
    const open = breaks.find(({backOn}) => backOn === null)
    if (status === away && !open) breaks.push({from: validFrom, backOn: null})
    else if (status !== away && open) open.backOn = validFrom ?? enteredOn
  }
  return breaks.filter(({from, backOn}) => backOn === null || (backOn > enteredOn && backOn !== from))
}

/**
 * Lists the breaks in service from a personnel file's status rows, which are sorted newest first and include superseded
 * and future rows.
 */
export const listServiceBreaksFromFile = (
  enteredOn: Day,
  rows: readonly (Status & {supersededAt: string | null; pending: number})[],
  away = leftServiceStatus,
) =>
  listServiceBreaks(
    enteredOn,
    rows.filter(({supersededAt, pending}) => supersededAt === null && pending === 0).reverse(),
    away,
  )

/** Finds the break in service from which the official has not returned, if any. */
export const findOngoingServiceBreak = (breaks: readonly ServiceBreak[]): ServiceBreak | undefined =>
  breaks.find(({backOn}) => backOn === null)

export const overlapsServiceBreak = (breaks: readonly ServiceBreak[], period: {from: Day; to: Day}): boolean =>
  breaks.some(({from, backOn}) => (from ?? '') <= period.to && (backOn === null || period.from < backOn))

export const filterServiceBreaksSince = (since: Day, breaks: readonly ServiceBreak[]): ServiceBreak[] =>
  breaks.filter(({backOn}) => backOn === null || backOn > since)

/**
 * Returns the start date of service moved forward by the length of all completed breaks. A period of service with an
 * unknown end counts as zero. The caller must handle an ongoing break.
 */
export function adjustStartForServiceBreaks(since: Day, breaks: readonly ServiceBreak[]): Day {
  let start = since
  for (const {from, backOn} of filterServiceBreaksSince(since, breaks)) {
    if (backOn === null) break
    const leftOn = from === null || from < start ? start : from
    // Move the start of service later by the length of the break. Add whole months first and then the remaining days,
    // so that leap days do not shift the anniversary.
    const months = monthsBetween(leftOn, backOn)
    start = addDays(addMonths(start, months), daysBetween(addMonths(leftOn, months), backOn))
  }
  return start
}

export const monthsBetween = (from: Day, to: Day): number =>
  (yearOf(to) - yearOf(from)) * 12 + monthOf(to) - monthOf(from) - (getDayOfMonth(to) < getDayOfMonth(from) ? 1 : 0)
