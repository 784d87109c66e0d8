// An auditor's actual days are one figure for a whole fieldwork, besides the hours that were recorded one by one. The
// figure is stored as ordinary hours, spread over working days, so that quarters and fiscal years get their share.
import {type Message, type Problem, sumCounts} from '#lib'
import type {Calendar, Day} from '#thai'
import {rowField} from '#web'
import {isConsulting} from '../../fieldwork/engagement/engagement.ts'
import type {EngagementTable} from '../../fieldwork/engagement/tables.ts'
import {hoursPath, maxMinutesPerDay, minutesPerWorkingDay} from './work-hours.ts'
import {
  apportionByWeight,
  type DateSpan,
  intersectSpans,
  listMonthsInSpan,
  listSpanWorkingDays,
  personDaysByMonth,
} from './working-time.ts'

export const actualDaysPath = (engagementId: string): string => `${hoursPath(engagementId)}/team`

type DayOfWork = {workedOn: Day; minutes: number}

export type AuditorWork = {
  id: string
  name: string
  /** The periods on the team, up to the auditor's last day in the unit. */
  memberships: DateSpan[]
  slots: (DateSpan & {personDays: number})[]
  absences: DateSpan[]
  /** The hours that were recorded one by one for this engagement. */
  recorded: DayOfWork[]
  /** The hours that were spread from the figure which is stored now. */
  spread: (DayOfWork & {id: string})[]
  /** The hours on other engagements since this fieldwork began. */
  elsewhere: DayOfWork[]
}

export type TeamWork = {period: DateSpan; calendar: Calendar; auditors: AuditorWork[]}

/** The figures of a form, each under its auditor's ID. */
export type ActualDaysInput = readonly {key: string; days?: number | null}[]

/** Whether the team's actual days can be stated. Consulting has no step that ends its fieldwork. */
export const takesActualDays = (engagement: EngagementTable): boolean =>
  (isConsulting(engagement) ? engagement.startedOn : engagement.fieldworkEndedOn) !== null

const sumMinutes = (rows: readonly DayOfWork[]) => sumCounts(rows.map(({minutes}) => minutes))
const toHalfDays = (minutes: number, round = Math.round) => round((2 * minutes) / minutesPerWorkingDay) / 2
const isWithin = (day: Day, {fromDay, toDay}: DateSpan) => fromDay <= day && day <= toDay

export const countScheduledDays = ({slots}: AuditorWork): number => sumCounts(slots.map(({personDays}) => personDays))
export const countRecordedMinutes = ({recorded}: AuditorWork): number => sumMinutes(recorded)
export const countStatedDays = ({spread}: AuditorWork): number => toHalfDays(sumMinutes(spread))
export const hasStatedDays = ({auditors}: TeamWork): boolean => auditors.some(({spread}) => spread.length > 0)

const countUnrecordedDays = (auditor: AuditorWork): number =>
  Math.max(0, toHalfDays(countScheduledDays(auditor) * minutesPerWorkingDay - countRecordedMinutes(auditor)))

/**
 * Lists the days of the fieldwork on which an auditor could have worked. `free` is what all engagements leave of a
 * working day. `possible` also allows a day that another engagement has filled, because that engagement's hours may
 * have been spread onto the wrong days.
 */
function listOpenDays({period, calendar}: TeamWork, auditor: AuditorWork) {
  const minutesOn = (rows: DayOfWork[], day: Day) => sumMinutes(rows.filter(({workedOn}) => workedOn === day))
  return listSpanWorkingDays(period, calendar)
    .filter((day) => auditor.memberships.some((span) => isWithin(day, span)))
    .filter((day) => !auditor.absences.some((span) => isWithin(day, span)))
    .map((day) => {
      const here = minutesOn(auditor.recorded, day)
      const all = here + minutesOn(auditor.elsewhere, day)
      const possible = Math.max(0, Math.min(minutesPerWorkingDay - here, maxMinutesPerDay - all))
      return {day, free: Math.max(0, minutesPerWorkingDay - all), possible, minutes: 0}
    })
}

/** The most person-days that an auditor's figure can have. */
export const countPossibleDays = (work: TeamWork, auditor: AuditorWork): number =>
  toHalfDays(sumCounts(listOpenDays(work, auditor).map(({possible}) => possible)), Math.floor)

/** Returns the stored figure if the team has figures, and otherwise the scheduled days that have no hours yet. */
export const proposeActualDays = (work: TeamWork, auditor: AuditorWork): number =>
  hasStatedDays(work)
    ? countStatedDays(auditor)
    : Math.min(countUnrecordedDays(auditor), countPossibleDays(work, auditor))

/** Lists the figures that change an auditor's hours. An unchanged figure does so if its hours lie outside the fieldwork. */
export const listChangedFigures = (work: TeamWork, input: ActualDaysInput) =>
  input.flatMap(({key, days: typed}) => {
    const auditor = work.auditors.find(({id}) => id === key)
    if (!auditor || typed === undefined) return []
    const days = typed ?? 0
    const isInPlace = auditor.spread.every(({workedOn}) => isWithin(workedOn, work.period))
    if (days === countStatedDays(auditor) && isInPlace) return []
    return {auditor, days, possible: countPossibleDays(work, auditor)}
  })

/**
 * Reviews the figures that do not fit into the fieldwork. One that Mukda may have proposed is reduced after a question,
 * because the proposal was made before the user stated the last day of fieldwork. A higher one is an error.
 */
export function reviewActualDays(work: TeamWork, input: ActualDaysInput) {
  const problems: Problem[] = []
  const questions: Message[] = []
  for (const {auditor, days, possible} of listChangedFigures(work, input)) {
    if (days <= possible) continue
    const values = {name: auditor.name, days, possible, ...work.period}
    if (days <= Math.max(countUnrecordedDays(auditor), countStatedDays(auditor)))
      questions.push({key: 'actualDays.question', values})
    else problems.push({field: rowField('days', auditor.id), message: {key: 'actualDays.problem.tooMany', values}})
  }
  return {problems, questions}
}

/** Splits an auditor's slots by month. A part's weight is its scheduled minutes that have no hours yet. */
const listScheduledMonths = ({period, calendar}: TeamWork, {slots, recorded}: AuditorWork) =>
  slots.flatMap((slot) => {
    const byMonth = personDaysByMonth(slot, calendar)
    return listMonthsInSpan(slot).flatMap((month) => {
      const span = intersectSpans(month, slot)!
      const worked = sumMinutes(recorded.filter(({workedOn}) => isWithin(workedOn, span)))
      const weight = byMonth.get(month.key)! * minutesPerWorkingDay - worked
      return weight > 0 && intersectSpans(span, period) ? {span, weight} : []
    })
  })

/**
 * Spreads person-days over the fieldwork, at most one to a day. Each month first gets its share of the schedule. The
 * rest goes to other scheduled days, then to other free days, and last to days that another engagement has filled.
 */
export function spreadActualDays(work: TeamWork, auditor: AuditorWork, days: number): DayOfWork[] {
  const open = listOpenDays(work, auditor)
  let left = days * minutesPerWorkingDay
  function fill(spans: DateSpan[], limit: 'free' | 'possible', share = left) {
    const candidates = open.filter((it) => it[limit] > it.minutes && spans.some((span) => isWithin(it.day, span)))
    const count = Math.min(candidates.length, Math.ceil(share / minutesPerWorkingDay))
    const evenlySpaced = Array.from({length: count}, (_, at) => Math.floor(((at + 0.5) * candidates.length) / count))
    const target = left - share
    for (const it of [...evenlySpaced.map((at) => candidates[at]!), ...candidates]) {
      const minutes = Math.min(it[limit] - it.minutes, left - target)
      it.minutes += minutes
      left -= minutes
    }
  }
  const months = listScheduledMonths(work, auditor)
  const weights = months.map(({weight}) => weight)
  const shares = apportionByWeight(Math.floor(Math.min(days, sumCounts(weights) / minutesPerWorkingDay)), weights)
  for (const [at, {span}] of months.entries()) fill([span], 'free', shares[at]! * minutesPerWorkingDay)
  for (const limit of ['free', 'possible'] as const) {
    fill(auditor.slots, limit)
    fill([work.period], limit)
  }
  return open.filter(({minutes}) => minutes > 0).map(({day, minutes}) => ({workedOn: day, minutes}))
}
