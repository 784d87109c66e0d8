// Counts leave in two ways: as consecutive calendar days, and as the days that count against a limit.
import {type Calendar, type Day, daysBetween, fromEpochDayNumber, isWorkingDay, toEpochDayNumber} from '#thai'
import {isMedicalLeaveKind, type LeaveKind} from './leave.ts'

export type LeaveSpan = {fromDay: Day; toDay: Day; startsAtNoon: number; endsAtNoon: number}
/** A period of leave with its type. `gaps` lists other leave that interrupts a vacation. */
export type Leave = LeaveSpan & {kind: LeaveKind; gaps?: readonly LeaveSpan[]}
export type LeaveDateRange = {from: Day; to: Day}

const kindsCountedInWorkingDays: readonly LeaveKind[] = [
  'vacation',
  'sick',
  'long-illness',
  'personal',
  'child-care',
  'paternity',
]

/**
 * Returns the index of a span's first half-day. Mornings and afternoons are numbered consecutively, so that a span is a
 * range of integers.
 */
export const firstHalfDayIndex = (span: Pick<LeaveSpan, 'fromDay' | 'startsAtNoon'>) =>
  toEpochDayNumber(span.fromDay) * 2 + span.startsAtNoon
export const lastHalfDayIndex = (span: LeaveSpan) => toEpochDayNumber(span.toDay) * 2 + 1 - span.endsAtNoon
export const halfDayIndexToDate = (half: number): Day => fromEpochDayNumber(Math.floor(half / 2))

export const leaveSpansOverlap = (one: LeaveSpan, other: LeaveSpan) =>
  firstHalfDayIndex(one) <= lastHalfDayIndex(other) && firstHalfDayIndex(other) <= lastHalfDayIndex(one)

const interrupts = (one: Leave, other: Leave) =>
  other.kind === 'vacation' &&
  (isMedicalLeaveKind(one.kind) || one.kind === 'maternity') &&
  leaveSpansOverlap(one, other)

export const isConflictingLeave = (one: Leave, other: Leave) =>
  leaveSpansOverlap(one, other) && !interrupts(one, other) && !interrupts(other, one)

/**
 * Returns the leave with `gaps`: the approved sick or maternity leave that interrupts a vacation. The vacation's stored
 * dates are never changed. If the interrupting leave is withdrawn, the vacation therefore counts in full again.
 */
export const withLeaveInterruptions = <L extends Leave>(leave: L, all: readonly (Leave & {state: string})[]) => ({
  ...leave,
  gaps: all.filter((other) => other.state === 'approved' && interrupts(other, leave)),
})

const spanOfHalves = (first: number, last: number): LeaveSpan[] =>
  last < first
    ? []
    : [
        {
          fromDay: halfDayIndexToDate(first),
          toDay: halfDayIndexToDate(last),
          startsAtNoon: first % 2,
          endsAtNoon: 1 - (last % 2),
        },
      ]

const subtractSpan = (span: LeaveSpan, gap: LeaveSpan) => [
  ...spanOfHalves(firstHalfDayIndex(span), Math.min(lastHalfDayIndex(span), firstHalfDayIndex(gap) - 1)),
  ...spanOfHalves(Math.max(firstHalfDayIndex(span), lastHalfDayIndex(gap) + 1), lastHalfDayIndex(span)),
]

export const splitLeaveAtInterruptions = (leave: Leave): LeaveSpan[] =>
  (leave.gaps ?? []).reduce<LeaveSpan[]>((parts, gap) => parts.flatMap((part) => subtractSpan(part, gap)), [leave])

export const countLeaveCalendarDays = (span: LeaveSpan): number =>
  (lastHalfDayIndex(span) - firstHalfDayIndex(span) + 1) / 2

function hasWorkingHalf(first: number, last: number, calendar: Calendar): boolean {
  for (let half = first; half <= last; half += 1)
    if (isWorkingDay(halfDayIndexToDate(half), calendar) !== false) return true
  return false
}

function workingHalves(first: number, last: number, calendar: Calendar): number {
  let count = 0
  for (let half = first; half <= last; half += 1)
    if (isWorkingDay(halfDayIndexToDate(half), calendar) !== false) count += 1
  return count
}

/**
 * Counts the days of a leave that count against its limit. In a year without a holiday table every weekday counts;
 * `canCountLeaveDays` detects that case.
 */
export function countLeaveDays(leave: Leave, calendar: Calendar, within?: LeaveDateRange): number {
  if (leave.gaps?.length)
    return splitLeaveAtInterruptions(leave).reduce(
      (sum, part) => sum + countLeaveDays({...part, kind: leave.kind}, calendar, within),
      0,
    )
  const first = Math.max(firstHalfDayIndex(leave), within ? toEpochDayNumber(within.from) * 2 : -Infinity)
  const last = Math.min(lastHalfDayIndex(leave), within ? toEpochDayNumber(within.to) * 2 + 1 : Infinity)
  if (last < first) return 0
  return (kindsCountedInWorkingDays.includes(leave.kind) ? workingHalves(first, last, calendar) : last - first + 1) / 2
}

export const canCountLeaveDays = ({kind, fromDay, toDay}: Leave, calendar: Calendar): boolean =>
  !kindsCountedInWorkingDays.includes(kind) || (calendar.covers(fromDay) && calendar.covers(toDay))

/** Counts the days of a leave against its limit, or returns null if the holidays of its year are missing. */
export const countLeaveDaysIfKnown = (leave: Leave, calendar: Calendar): number | null =>
  canCountLeaveDays(leave, calendar) ? countLeaveDays(leave, calendar) : null

export const sumLeaveDays = (leaves: readonly Leave[], calendar: Calendar, within?: LeaveDateRange): number =>
  leaves.reduce((sum, leave) => sum + countLeaveDays(leave, calendar, within), 0)

/** Groups leave into unbroken runs, with no working time between the periods of a run. */
export function groupAdjoiningLeave<L extends LeaveSpan>(leaves: readonly L[], calendar: Calendar): L[][] {
  const runs: L[][] = []
  for (const leave of leaves.toSorted((one, other) => firstHalfDayIndex(one) - firstHalfDayIndex(other))) {
    const before = runs.at(-1)?.at(-1)
    if (before && !hasWorkingHalf(lastHalfDayIndex(before) + 1, firstHalfDayIndex(leave) - 1, calendar))
      runs.at(-1)?.push(leave)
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

/**
 * Given one maternity or paternity leave, returns the entries of `leaves` that have the same leave type and are for the
 * same birth.
 */
export const filterLeaveForSameBirth = (leaves: readonly BirthLeave[], {kind, birthOn, fromDay}: BirthLeave) =>
  leaves.filter(
    (other) =>
      other.kind === kind &&
      Math.abs(daysBetween(other.birthOn ?? other.fromDay, birthOn ?? fromDay)) < minDaysBetweenBirths,
  )
