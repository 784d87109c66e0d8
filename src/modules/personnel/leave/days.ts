// Counts leave in two ways: as consecutive calendar days, and as the days that count against a limit.
import {type Calendar, type Day, dayNumber, daysBetween, isWorkingDay, numberedDay} from '#thai'
import {isIllness, type LeaveKind} from './leave.ts'

export type Span = {fromDay: Day; toDay: Day; startsAtNoon: number; endsAtNoon: number}
/** A period of leave with its type. `gaps` lists other leave that interrupts a vacation. */
export type Leave = Span & {kind: LeaveKind; gaps?: readonly Span[]}
export type Period = {from: Day; to: Day}

const inWorkingDays: readonly LeaveKind[] = ['vacation', 'sick', 'long-illness', 'personal', 'child-care', 'paternity']

/**
 * Returns the index of a span's first half-day. Mornings and afternoons are numbered consecutively, so that a span is a
 * range of integers.
 */
export const firstHalf = (span: Pick<Span, 'fromDay' | 'startsAtNoon'>) =>
  dayNumber(span.fromDay) * 2 + span.startsAtNoon
export const lastHalf = (span: Span) => dayNumber(span.toDay) * 2 + 1 - span.endsAtNoon
export const dayOfHalf = (half: number): Day => numberedDay(Math.floor(half / 2))

export const overlaps = (one: Span, other: Span) =>
  firstHalf(one) <= lastHalf(other) && firstHalf(other) <= lastHalf(one)

const interrupts = (one: Leave, other: Leave) =>
  other.kind === 'vacation' && (isIllness(one.kind) || one.kind === 'maternity') && overlaps(one, other)

export const clashes = (one: Leave, other: Leave) =>
  overlaps(one, other) && !interrupts(one, other) && !interrupts(other, one)

/**
 * Adds to a vacation the approved sick or maternity leave that interrupts it. The stored vacation stays as signed, so
 * it is whole again if the other leave is withdrawn.
 */
export const withGaps = <L extends Leave>(leave: L, all: readonly (Leave & {state: string})[]) => ({
  ...leave,
  gaps: all.filter((other) => other.state === 'approved' && interrupts(other, leave)),
})

const spanOfHalves = (first: number, last: number): Span[] =>
  last < first
    ? []
    : [{fromDay: dayOfHalf(first), toDay: dayOfHalf(last), startsAtNoon: first % 2, endsAtNoon: 1 - (last % 2)}]

const without = (span: Span, gap: Span) => [
  ...spanOfHalves(firstHalf(span), Math.min(lastHalf(span), firstHalf(gap) - 1)),
  ...spanOfHalves(Math.max(firstHalf(span), lastHalf(gap) + 1), lastHalf(span)),
]

export const partsOf = (leave: Leave): Span[] =>
  (leave.gaps ?? []).reduce<Span[]>((parts, gap) => parts.flatMap((part) => without(part, gap)), [leave])

export const daysInARow = (span: Span): number => (lastHalf(span) - firstHalf(span) + 1) / 2

function hasWorkingHalf(first: number, last: number, calendar: Calendar): boolean {
  for (let half = first; half <= last; half += 1) if (isWorkingDay(dayOfHalf(half), calendar) !== false) return true
  return false
}

function workingHalves(first: number, last: number, calendar: Calendar): number {
  let count = 0
  for (let half = first; half <= last; half += 1) if (isWorkingDay(dayOfHalf(half), calendar) !== false) count += 1
  return count
}

/**
 * Counts the days of a leave that count against its limit. In a year without a holiday table every weekday counts;
 * `canCountLeaveDays` detects that case.
 */
export function daysCounted(leave: Leave, calendar: Calendar, within?: Period): number {
  if (leave.gaps?.length)
    return partsOf(leave).reduce((sum, part) => sum + daysCounted({...part, kind: leave.kind}, calendar, within), 0)
  const first = Math.max(firstHalf(leave), within ? dayNumber(within.from) * 2 : -Infinity)
  const last = Math.min(lastHalf(leave), within ? dayNumber(within.to) * 2 + 1 : Infinity)
  if (last < first) return 0
  return (inWorkingDays.includes(leave.kind) ? workingHalves(first, last, calendar) : last - first + 1) / 2
}

export const isCountable = ({kind, fromDay, toDay}: Leave, calendar: Calendar): boolean =>
  !inWorkingDays.includes(kind) || (calendar.covers(fromDay) && calendar.covers(toDay))

export const sumOfDays = (leaves: readonly Leave[], calendar: Calendar, within?: Period): number =>
  leaves.reduce((sum, leave) => sum + daysCounted(leave, calendar, within), 0)

/** Groups leave into unbroken runs, with no working time between the periods of a run. */
export function runsOf<L extends Span>(leaves: readonly L[], calendar: Calendar): L[][] {
  const runs: L[][] = []
  for (const leave of leaves.toSorted((one, other) => firstHalf(one) - firstHalf(other))) {
    const before = runs.at(-1)?.at(-1)
    if (before && !hasWorkingHalf(lastHalf(before) + 1, firstHalf(leave) - 1, calendar)) runs.at(-1)?.push(leave)
    else runs.push([leave])
  }
  return runs
}

/**
 * Dates closer than this are treated as one birth, which covers twins and a mistyped birth date. No law sets this
 * number.
 */
const minDaysBetweenBirths = 180

type BirthLeave = Leave & {birthOn: Day | null}

/** Selects the forms that have the same kind as a maternity or paternity leave and are for the same birth. */
export const ofSameBirth = (leaves: readonly BirthLeave[], {kind, birthOn, fromDay}: BirthLeave) =>
  leaves.filter(
    (other) =>
      other.kind === kind &&
      Math.abs(daysBetween(other.birthOn ?? other.fromDay, birthOn ?? fromDay)) < minDaysBetweenBirths,
  )
