// A slot is a period in which an auditor is scheduled for an engagement. Some conflicts make a slot invalid, and others
// only raise a warning.
import type {Message, Problem} from '#lib'
import {addDays, type Calendar, type Day, fiscalYearEnd, fiscalYearStart, monthOf} from '#thai'
import {problemAt} from '#web/fields'
import type {EngagementSlotTable} from '../../fieldwork/engagement/tables.ts'
import {
  hullOf,
  lengthOf,
  type Month,
  monthsIn,
  overlap,
  personDaysByMonth,
  type Span,
  spread,
  workingDaysIn,
  workingDaysInAny,
  workingDaysOf,
} from './working-time.ts'

export const schedulePath = '/audit/schedule'
export const slotPath = (id: string): string => `${schedulePath}/slots/${id}`
export const scheduleOf = (year: number): string => `${schedulePath}?year=${year}`
export const placePath = (year: number, what: string): string =>
  `${schedulePath}/slots/new?year=${year}&${what.replace('.', '=')}`

export const mostPersonDays = 400

/**
 * The types of scheduling warning. The user must accept each, with one reason for all. Their texts are the messages
 * `schedule.warning.<kind>`.
 */
export const warningKinds = ['leave', 'engagement', 'tooManyDays', 'capacity', 'outsideMonths', 'afterLastDay'] as const
export type WarningKind = (typeof warningKinds)[number]
export type Warning = {kind: WarningKind; message: Message}

export type Placing = Pick<EngagementSlotTable, 'officialId' | 'fromDay' | 'toDay' | 'personDays'>
export type Accepted = {accept: readonly WarningKind[]; reason: string | null}

/**
 * The context for validating a slot, including the auditor's other commitments. `slots` excludes the slot being moved.
 */
export type Around = {
  name: string
  engagementId: string
  fiscalYear: number
  /** The calendar months (1 to 12) planned for the item. Null outside the plan. */
  plannedMonths: readonly number[] | null
  specialDueOn?: Day | null
  slots: readonly (Placing & {engagementId: string; title: string})[]
  leaves: readonly Span[]
  calendar: Calendar
}

/** Lists a slot's errors, which unlike warnings cannot be accepted with a reason. */
export function problemsOf(slot: Placing, {name, engagementId, fiscalYear, slots}: Around): Problem[] {
  const first = fiscalYearStart(fiscalYear)
  const last = fiscalYearEnd(fiscalYear + 1)
  const same = slots.find((each) => each.engagementId === engagementId && overlap(each, slot))
  return [
    ...(slot.fromDay < first ? [problemAt('fromDay', 'schedule.problem.beforeYear', {day: first})] : []),
    ...(slot.toDay > last ? [problemAt('toDay', 'schedule.problem.afterYear', {day: last})] : []),
    ...(same
      ? [problemAt('fromDay', 'schedule.problem.placedAlready', {name, from: same.fromDay, to: same.toDay})]
      : []),
  ]
}

/** Lists a slot's warnings, which the user can accept with a reason. */
export function warningsOf(slot: Placing, around: Around): Warning[] {
  const {name, engagementId, slots, leaves, calendar, plannedMonths, specialDueOn: day} = around
  const away = leaves.filter((leave) => overlap(leave, slot))
  const busy = slots.filter((each) => each.engagementId !== engagementId && overlap(each, slot))
  const working = workingDaysIn(slot, calendar)
  const over = firstMonthOver(slot, around)
  const outside = plannedMonths && !monthsIn(slot).some(({month}) => plannedMonths.includes(month))
  return [
    ...away.slice(0, 1).map(({fromDay, toDay}) => warning('leave', {name, from: fromDay, to: toDay})),
    ...busy
      .slice(0, 1)
      .map(({title, fromDay, toDay}) => warning('engagement', {name, title, from: fromDay, to: toDay})),
    ...(slot.personDays > working ? [warning('tooManyDays', {count: working})] : []),
    ...(over ? [warning('capacity', {name, ...over})] : []),
    ...(outside ? [warning('outsideMonths', {month: monthOf(slot.fromDay)})] : []),
    ...(day && slot.toDay > day ? [warning('afterLastDay', {day})] : []),
  ]
}

const warning = (kind: WarningKind, values: Record<string, string | number>): Warning => ({
  kind,
  message: {key: `schedule.warning.${kind}`, values},
})

/** Counts an auditor's free days in a month: the working days less absences and scheduled person-days. */
export function daysLeftIn(
  month: Month,
  {slots, leaves, calendar}: Pick<Around, 'leaves' | 'calendar'> & {slots: readonly Placing[]},
): number {
  const away = leaves.flatMap((leave) => overlap(leave, month) ?? [])
  const taken = slots
    .filter((slot) => overlap(slot, month))
    .reduce((sum, slot) => sum + (personDaysByMonth(slot, calendar).get(month.key) ?? 0), 0)
  return Math.max(0, workingDaysIn(month, calendar) - workingDaysInAny(away, calendar) - taken)
}

/** The first month in which the auditor would have more person-days than working days without leave. */
function firstMonthOver(slot: Placing, around: Around) {
  const own = personDaysByMonth(slot, around.calendar)
  for (const month of monthsIn(slot)) {
    const left = daysLeftIn(month, around)
    const days = own.get(month.key) ?? 0
    if (days > left) return {month: month.month, left, days}
  }
  return null
}

/** Whether a change only ends a slot earlier. */
export const isCutShort = (before: Placing, after: Placing): boolean =>
  after.officialId === before.officialId &&
  after.fromDay === before.fromDay &&
  after.toDay < before.toDay &&
  after.personDays <= before.personDays

/** The two parts of a slot that is split on a day. Together they have the same days and person-days as before. */
export function splitAt(slot: Span & {personDays: number}, onDay: Day, calendar: Calendar) {
  const spans = [
    {fromDay: slot.fromDay, toDay: addDays(onDay, -1)},
    {fromDay: onDay, toDay: slot.toDay},
  ] as const
  const working = spans.map((span) => workingDaysIn(span, calendar))
  const weights = working.some((days) => days > 0) ? working : spans.map(lengthOf)
  const [share = 0] = spread(slot.personDays, weights)
  // Each part gets at least one person-day, and no more person-days than it has calendar days.
  const [first, second] = spans
  const least = Math.max(1, slot.personDays - lengthOf(second))
  const most = Math.min(slot.personDays - 1, lengthOf(first))
  const days = Math.min(most, Math.max(least, share))
  return [
    {...first, personDays: days},
    {...second, personDays: slot.personDays - days},
  ] as const
}

/** Returns the last day of a slot that starts on `fromDay` instead and keeps its number of working days. */
export function endAfterMove(slot: Placing, fromDay: Day, calendar: Calendar): Day {
  if (fromDay === slot.fromDay) return slot.toDay
  const count = workingDaysIn(slot, calendar)
  // A slot that relies on work during weekends or holidays keeps its number of calendar days.
  if (count < slot.personDays) return addDays(fromDay, lengthOf(slot) - 1)
  return workingDaysOf({fromDay, toDay: addDays(fromDay, 2 * count + 30)}, calendar)[count - 1]!
}

/**
 * Calculates the new dates of a team member's slot when another slot moves from `before` to `after`. A slot with the
 * same old dates gets the same new dates. Any other slot shifts by the same number of working days.
 */
export function followingDays(slot: Placing, before: Span, after: Span, calendar: Calendar): Span {
  if (slot.fromDay === before.fromDay && slot.toDay === before.toDay && slot.personDays <= lengthOf(after))
    return {fromDay: after.fromDay, toDay: after.toDay}
  const all = hullOf([slot, before, after])!
  const margin = 2 * lengthOf(all) + 30
  const days = workingDaysOf({fromDay: addDays(all.fromDay, -margin), toDay: addDays(all.toDay, margin)}, calendar)
  const placeOf = ({fromDay}: Span) => days.findIndex((day) => day >= fromDay)
  const first = placeOf(slot) + placeOf(after) - placeOf(before)
  return {fromDay: days[first]!, toDay: days[first + Math.max(slot.personDays, workingDaysIn(slot, calendar)) - 1]!}
}

/**
 * Merges two slots. Returns null if a working day lies between them, or if merging would move person-days between
 * months.
 */
export function merged(first: Placing, second: Placing, calendar: Calendar) {
  const gap = {fromDay: addDays(first.toDay, 1), toDay: addDays(second.fromDay, -1)}
  const whole = {fromDay: first.fromDay, toDay: second.toDay, personDays: first.personDays + second.personDays}
  if (workingDaysIn(gap, calendar) > 0 || whole.personDays > mostPersonDays) return null
  const daysIn = (slot: Placing, month: string) => personDaysByMonth(slot, calendar).get(month) ?? 0
  const months = [...personDaysByMonth(whole, calendar)]
  return months.every(([month, days]) => days === daysIn(first, month) + daysIn(second, month)) ? whole : null
}

export const withWorkingDays = <S extends Span>(slot: S, calendar: Calendar) => ({
  ...slot,
  workingDays: workingDaysIn(slot, calendar),
})

/**
 * Counts the working days that a slot has lost to holidays added since it was scheduled. A slot saved without a reason
 * is assumed to have had a working day for each person-day.
 */
export const daysLost = (slot: EngagementSlotTable, calendar: Calendar): number =>
  Math.max(slot.workingDays ?? 0, slot.reason === null ? slot.personDays : 0) - workingDaysIn(slot, calendar)
