// Works out who held a post and when, from the dated postings and statuses of officials.
import {addDays, type Day} from '#thai'
import {leftServiceStatus} from '../official/official-status.ts'

/**
 * A period in which an official held a position. `from` is null if the start date is unknown. `to` is the day after the
 * period ends, or null if it continues. `isEntry` marks a period that begins with the official's entry into service.
 */
export type PositionHoldingPeriod = {
  officialId: string
  positionId: string
  from: Day | null
  to: Day | null
  isEntry?: true
}

type DatedRow = {validFrom: Day | null; id: string}
export type PostingRow = DatedRow & {positionId: string | null}
export type StatusRow = DatedRow & {status: string}

const byDay = (a: DatedRow, b: DatedRow): number =>
  (a.validFrom ?? '').localeCompare(b.validFrom ?? '') || (a.id < b.id ? -1 : 1)

/**
 * Returns the posting or status row that applied on `day`: the last one that started on or before it. `rows` must be
 * sorted oldest first.
 */
const rowInForceOn = <S extends DatedRow>(rows: readonly S[], day: Day): S | undefined =>
  rows.findLast(({validFrom}) => validFrom === null || validFrom <= day)

/**
 * Lists the periods in which an official held each position, oldest first. Pass the official's posting and status
 * history including future rows, but without superseded rows.
 */
export function listPositionHoldings(
  officialId: string,
  postings: readonly PostingRow[],
  statuses: readonly StatusRow[],
): PositionHoldingPeriod[] {
  const posted = [...postings].sort(byDay)
  const stated = [...statuses].sort(byDay)
  const days = [...new Set([...posted, ...stated].map(({validFrom}) => validFrom ?? ''))].sort()
  const found: PositionHoldingPeriod[] = []
  for (const day of days) {
    const left = rowInForceOn(stated, day)?.status === leftServiceStatus
    const positionId = left ? null : (rowInForceOn(posted, day)?.positionId ?? null)
    const last = found.at(-1)
    if (last?.to === null) {
      if (last.positionId === positionId) continue
      last.to = day
    }
    if (positionId !== null) found.push({officialId, positionId, from: day === '' ? null : day, to: null})
  }
  return found
}

/** Removes the time before the entry date from the holdings of an official whose file was opened in advance. */
export const startHoldingsAtEntry = (holdings: PositionHoldingPeriod[], enteredOn: Day): PositionHoldingPeriod[] =>
  holdings
    .filter(({to}) => to === null || to > enteredOn)
    .map((each) => ((each.from ?? '') <= enteredOn ? {...each, from: enteredOn, isEntry: true} : each))

export const isPositionHeldOn = ({from, to}: PositionHoldingPeriod, day: Day): boolean =>
  (from === null || from <= day) && (to === null || to > day)

/** The day on which a post became vacant; null if it is occupied or no holder is known. */
export function findVacancyStartDate(holdings: readonly PositionHoldingPeriod[], today: Day): Day | null {
  if (holdings.some((each) => isPositionHeldOn(each, today))) return null
  const ended = holdings.flatMap(({to}) => (to !== null && to <= today ? [to] : []))
  return ended.sort().at(-1) ?? null
}

/** A holding as it will be once the issued orders apply. `promise` is set if such an order begins it. */
export type ExpectedHolding = PositionHoldingPeriod & {
  /** The order's number, which is null if the order is secret. */
  promise?: {number: string | null}
}

/** Ends the holdings on a day, and leaves out those that begin on or after it. */
export const endHoldingsOn = <H extends PositionHoldingPeriod>(holdings: readonly H[], day: Day): H[] =>
  holdings
    .filter(({from}) => (from ?? '') < day)
    .map((each) => (each.to === null || each.to > day ? {...each, to: day} : each))

/** Two officials' holdings of one position that share a day. `from` is the first such day. */
type HoldingOverlap = {holdings: [ExpectedHolding, ExpectedHolding]; from: Day; isOver: boolean}

/**
 * Finds the overlaps among the holdings of one position, at most one for each two officials. A holding whose start is
 * unknown is certain only from `today`, or on its last day if it has ended.
 */
export function findHoldingOverlaps(holdings: readonly ExpectedHolding[], today: Day): Map<string, HoldingOverlap> {
  const startOf = ({from, to}: ExpectedHolding) => from ?? (to !== null && to <= today ? addDays(to, -1) : today)
  const found = new Map<string, HoldingOverlap>()
  for (const [at, one] of holdings.entries())
    for (const other of holdings.slice(at + 1)) {
      const from = startOf(one) > startOf(other) ? startOf(one) : startOf(other)
      const ends = [one.to, other.to].filter((to) => to !== null)
      if (one.officialId === other.officialId || ends.some((to) => to <= from)) continue
      const key = [one.officialId, other.officialId].sort().join(' ')
      if (found.get(key)?.isOver === false) continue
      found.set(key, {holdings: [one, other], from, isOver: ends.some((to) => to <= today)})
    }
  return found
}

/** Finds the holding that would overlap if an official held the same position from a day on. */
export const findRivalHolding = (
  holdings: readonly ExpectedHolding[],
  officialId: string,
  from: Day | null,
  today: Day,
) =>
  holdings.find(
    (each) => findHoldingOverlaps([each, {officialId, positionId: each.positionId, from, to: null}], today).size > 0,
  )

/** Finds the day from which an issued order that is not secret gives the position to somebody. */
export const findPromisedDate = (holdings: readonly ExpectedHolding[] = []): Day | null =>
  holdings.find(({promise}) => promise?.number)?.from ?? null
