// Works out who held a post and when, from the dated postings and statuses of officials.
import type {Day} from '#thai'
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
