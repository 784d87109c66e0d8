// Service is the sum of its periods: the time between leaving and coming back does not count.
import {addDays, addMonths, type Day, dayOf, daysBetween, monthOf, yearOf} from '#thai'
import {leftService, type StoredStatus, statusOf} from '../official-status.ts'

/** A time out of service. `from` is null if the file does not say when it began, `backOn` while it lasts. */
export type Break = {from: Day | null; backOn: Day | null}

type Status = StoredStatus & {validFrom: Day | null}

/**
 * Lists the breaks in service after the first appointment, earliest first. `statuses` must be valid rows, earliest
 * first. Pass `servesElsewhere` as `away` to list the periods at other offices instead, which are not breaks.
 */
export function breaksOf(enteredOn: Day, statuses: readonly Status[], away = leftService): Break[] {
  const breaks: Break[] = []
  for (const row of statuses) {
    const {validFrom} = row
    const status = statusOf(row)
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
export const breaksInFile = (
  enteredOn: Day,
  rows: readonly (Status & {supersededAt: string | null; pending: number})[],
  away = leftService,
) =>
  breaksOf(enteredOn, rows.filter(({supersededAt, pending}) => supersededAt === null && pending === 0).reverse(), away)

/** The break of somebody who has left and not come back. */
export const lastingBreak = (breaks: readonly Break[]): Break | undefined => breaks.find(({backOn}) => backOn === null)

export const overlaps = (breaks: readonly Break[], period: {from: Day; to: Day}): boolean =>
  breaks.some(({from, backOn}) => (from ?? '') <= period.to && (backOn === null || period.from < backOn))

export const breaksSince = (since: Day, breaks: readonly Break[]): Break[] =>
  breaks.filter(({backOn}) => backOn === null || backOn > since)

/**
 * Returns the start date of service moved forward by the length of all completed breaks. A period of service with an
 * unknown end counts as zero. The caller must handle an ongoing break.
 */
export function countedFrom(since: Day, breaks: readonly Break[]): Day {
  let start = since
  for (const {from, backOn} of breaksSince(since, breaks)) {
    if (backOn === null) break
    const leftOn = from === null || from < start ? start : from
    // whole months first, so that leap days do not move an anniversary
    const months = monthsBetween(leftOn, backOn)
    start = addDays(addMonths(start, months), daysBetween(addMonths(leftOn, months), backOn))
  }
  return start
}

export const monthsBetween = (from: Day, to: Day): number =>
  (yearOf(to) - yearOf(from)) * 12 + monthOf(to) - monthOf(from) - (dayOf(to) < dayOf(from) ? 1 : 0)
