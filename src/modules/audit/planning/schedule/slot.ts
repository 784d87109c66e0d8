// A slot is a period in which an auditor is scheduled for an engagement. Some conflicts make a slot invalid, and others
// only raise a warning.
import type {Message, Problem} from '#lib'
import {addDays, type Calendar, type Day, fiscalYearEnd, fiscalYearStart, monthOf} from '#thai'
import {buildFieldError} from '#web/fields'
import type {EngagementSlotTable} from '../../fieldwork/engagement/tables.ts'
import {
  apportionByWeight,
  countDistinctWorkingDays,
  countSpanDays,
  countSpanWorkingDays,
  type DateSpan,
  enclosingSpan,
  intersectSpans,
  listMonthsInSpan,
  listSpanWorkingDays,
  type MonthSpan,
  personDaysByMonth,
} from './working-time.ts'

export const schedulePath = '/audit/schedule'
export const slotPath = (id: string): string => `${schedulePath}/slots/${id}`
export const scheduleYearPath = (year: number): string => `${schedulePath}?year=${year}`
export const newSlotPath = (year: number, what: string): string =>
  `${schedulePath}/slots/new?year=${year}&${what.replace('.', '=')}`

export const maxSlotPersonDays = 400

/**
 * The types of scheduling warning. The user must accept each, with one reason for all. Their texts are the messages
 * `schedule.warning.<kind>`.
 */
export const slotWarningKinds = [
  'leave',
  'engagement',
  'tooManyDays',
  'capacity',
  'outsideMonths',
  'afterLastDay',
] as const
export type SlotWarningKind = (typeof slotWarningKinds)[number]
export type SlotWarning = {kind: SlotWarningKind; message: Message}

export type SlotPlacement = Pick<EngagementSlotTable, 'officialId' | 'fromDay' | 'toDay' | 'personDays'>
export type AcceptedSlotWarnings = {accept: readonly SlotWarningKind[]; reason: string | null}

/**
 * The context for validating a slot, including the auditor's other commitments. `slots` excludes the slot being moved.
 */
export type SlotContext = {
  name: string
  engagementId: string
  fiscalYear: number
  /**
   * The calendar months (1 to 12) in which the annual plan places this audit. Null for an audit that is not in the
   * plan.
   */
  plannedMonths: readonly number[] | null
  specialDueOn?: Day | null
  slots: readonly (SlotPlacement & {engagementId: string; title: string})[]
  leaves: readonly DateSpan[]
  calendar: Calendar
}

/** Lists a slot's errors, which unlike warnings cannot be accepted with a reason. */
export function validateSlot(slot: SlotPlacement, {name, engagementId, fiscalYear, slots}: SlotContext): Problem[] {
  const first = fiscalYearStart(fiscalYear)
  const last = fiscalYearEnd(fiscalYear + 1)
  const same = slots.find((each) => each.engagementId === engagementId && intersectSpans(each, slot))
  return [
    ...(slot.fromDay < first ? [buildFieldError('fromDay', 'schedule.problem.beforeYear', {day: first})] : []),
    ...(slot.toDay > last ? [buildFieldError('toDay', 'schedule.problem.afterYear', {day: last})] : []),
    ...(same
      ? [buildFieldError('fromDay', 'schedule.problem.placedAlready', {name, from: same.fromDay, to: same.toDay})]
      : []),
  ]
}

/** Lists a slot's warnings, which the user can accept with a reason. */
export function listSlotWarnings(slot: SlotPlacement, around: SlotContext): SlotWarning[] {
  const {name, engagementId, slots, leaves, calendar, plannedMonths, specialDueOn: day} = around
  const away = leaves.filter((leave) => intersectSpans(leave, slot))
  const busy = slots.filter((each) => each.engagementId !== engagementId && intersectSpans(each, slot))
  const working = countSpanWorkingDays(slot, calendar)
  const over = firstOverbookedMonth(slot, around)
  const outside = plannedMonths && !listMonthsInSpan(slot).some(({month}) => plannedMonths.includes(month))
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

const warning = (kind: SlotWarningKind, values: Record<string, string | number>): SlotWarning => ({
  kind,
  message: {key: `schedule.warning.${kind}`, values},
})

/** Counts an auditor's free days in a month: the working days less absences and scheduled person-days. */
export function countFreeDaysInMonth(
  month: MonthSpan,
  {slots, leaves, calendar}: Pick<SlotContext, 'leaves' | 'calendar'> & {slots: readonly SlotPlacement[]},
): number {
  const away = leaves.flatMap((leave) => intersectSpans(leave, month) ?? [])
  const taken = slots
    .filter((slot) => intersectSpans(slot, month))
    .reduce((sum, slot) => sum + (personDaysByMonth(slot, calendar).get(month.key) ?? 0), 0)
  return Math.max(0, countSpanWorkingDays(month, calendar) - countDistinctWorkingDays(away, calendar) - taken)
}

/**
 * Finds the first month in which the auditor would be overbooked, with more person-days scheduled than the working days
 * that remain after leave.
 */
function firstOverbookedMonth(slot: SlotPlacement, around: SlotContext) {
  const own = personDaysByMonth(slot, around.calendar)
  for (const month of listMonthsInSpan(slot)) {
    const left = countFreeDaysInMonth(month, around)
    const days = own.get(month.key) ?? 0
    if (days > left) return {month: month.month, left, days}
  }
  return null
}

/** Whether a change only ends a slot earlier. */
export const isSlotOnlyShortened = (before: SlotPlacement, after: SlotPlacement): boolean =>
  after.officialId === before.officialId &&
  after.fromDay === before.fromDay &&
  after.toDay < before.toDay &&
  after.personDays <= before.personDays

/**
 * Splits an auditor's scheduled period in two, with the second part starting on `onDay`. The person-days are divided in
 * proportion to each part's working days, and their total stays the same.
 */
export function splitSlotPeriod(slot: DateSpan & {personDays: number}, onDay: Day, calendar: Calendar) {
  const spans = [
    {fromDay: slot.fromDay, toDay: addDays(onDay, -1)},
    {fromDay: onDay, toDay: slot.toDay},
  ] as const
  const working = spans.map((span) => countSpanWorkingDays(span, calendar))
  const weights = working.some((days) => days > 0) ? working : spans.map(countSpanDays)
  const [share = 0] = apportionByWeight(slot.personDays, weights)
  // Divide the slot's person-days between its two new date ranges. Each range gets at least one person-day, and at most
  // one per calendar day.
  const [first, second] = spans
  const minDays = Math.max(1, slot.personDays - countSpanDays(second))
  const maxDays = Math.min(slot.personDays - 1, countSpanDays(first))
  const days = Math.min(maxDays, Math.max(minDays, share))
  return [
    {...first, personDays: days},
    {...second, personDays: slot.personDays - days},
  ] as const
}

/** Returns the last day of a slot that starts on `fromDay` instead and keeps its number of working days. */
export function calculateMovedSlotEnd(slot: SlotPlacement, fromDay: Day, calendar: Calendar): Day {
  if (fromDay === slot.fromDay) return slot.toDay
  const count = countSpanWorkingDays(slot, calendar)
  // A slot with more person-days than working days includes weekend or holiday work. When moving it, keep its length in
  // calendar days instead of working days.
  if (count < slot.personDays) return addDays(fromDay, countSpanDays(slot) - 1)
  return listSpanWorkingDays({fromDay, toDay: addDays(fromDay, 2 * count + 30)}, calendar)[count - 1]!
}

/**
 * Moves a team member's scheduled work period (slot) along with another slot that moved from `before` to `after`. If
 * both slots had the same dates, this one gets the same new dates. Otherwise it shifts by as many working days as the
 * other slot did.
 */
export function shiftTeamSlotDates(
  slot: SlotPlacement,
  before: DateSpan,
  after: DateSpan,
  calendar: Calendar,
): DateSpan {
  if (slot.fromDay === before.fromDay && slot.toDay === before.toDay && slot.personDays <= countSpanDays(after))
    return {fromDay: after.fromDay, toDay: after.toDay}
  const all = enclosingSpan([slot, before, after])!
  const margin = 2 * countSpanDays(all) + 30
  const days = listSpanWorkingDays(
    {fromDay: addDays(all.fromDay, -margin), toDay: addDays(all.toDay, margin)},
    calendar,
  )
  const placeOf = ({fromDay}: DateSpan) => days.findIndex((day) => day >= fromDay)
  const first = placeOf(slot) + placeOf(after) - placeOf(before)
  return {
    fromDay: days[first]!,
    toDay: days[first + Math.max(slot.personDays, countSpanWorkingDays(slot, calendar)) - 1]!,
  }
}

/**
 * Merges two slots. Returns null if a working day lies between them, or if merging would move person-days between
 * months.
 */
export function mergeSlotPeriods(first: SlotPlacement, second: SlotPlacement, calendar: Calendar) {
  const gap = {fromDay: addDays(first.toDay, 1), toDay: addDays(second.fromDay, -1)}
  const whole = {fromDay: first.fromDay, toDay: second.toDay, personDays: first.personDays + second.personDays}
  if (countSpanWorkingDays(gap, calendar) > 0 || whole.personDays > maxSlotPersonDays) return null
  const daysIn = (slot: SlotPlacement, month: string) => personDaysByMonth(slot, calendar).get(month) ?? 0
  const months = [...personDaysByMonth(whole, calendar)]
  return months.every(([month, days]) => days === daysIn(first, month) + daysIn(second, month)) ? whole : null
}

export const withWorkingDayCount = <S extends DateSpan>(slot: S, calendar: Calendar) => ({
  ...slot,
  workingDays: countSpanWorkingDays(slot, calendar),
})

/**
 * Counts the working days that a schedule slot has lost because holidays were added later. If the slot has no `reason`,
 * it is assumed to have had at least `personDays` working days. With fewer, the user would have had to give a reason.
 */
export const countDaysLostToHolidays = (slot: EngagementSlotTable, calendar: Calendar): number =>
  Math.max(slot.workingDays ?? 0, slot.reason === null ? slot.personDays : 0) - countSpanWorkingDays(slot, calendar)
