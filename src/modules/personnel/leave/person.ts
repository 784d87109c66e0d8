// An official's recorded leave, and checks of how completely the records cover a year.

import type {Database} from '#core'
import type {Problem} from '#lib'
import {addMonths, type Calendar, type Day, fiscalYearOf} from '#thai'
import {buildFieldError} from '#web/fields'
import {overlapsServiceBreak, type ServiceBreak} from '../official/tenure/index.ts'
import {type Leave, type LeaveDateRange, type LeaveSpan, sumLeaveDays, withLeaveInterruptions} from './days.ts'
import {calculateHalfYearLeave, countHalfYearLeave} from './half-year.store.ts'
import {listFiscalHalfYears} from './leave.ts'
import type {LeaveTable, LeaveTotalTable} from './tables.ts'

type PostingOfLeave = Pick<
  Database['officialPosting'],
  'validFrom' | 'unitId' | 'positionTitle' | 'positionType' | 'positionLevel'
>

export type OfficialLeaveProfile = {
  id: string
  unitId: string
  name: string
  personnelType: string
  enteredOn: Day
  /** The start date of the official's current unbroken service. */
  servingSince: Day
  hasLeft: boolean
  /** The official's periods out of service, including future periods. */
  breaks: readonly {from: Day | null; backOn: Day | null}[]
  /** The periods served outside the province. They count as service, but leave taken then is known only from totals. */
  elsewhere?: readonly ServiceBreak[]
  /**
   * The official's postings in date order. An agency can declare that all its leave for a half-year has been entered.
   * `complete` holds the start dates of those half-years for the posting's agency.
   */
  postings: readonly (PostingOfLeave & {complete: readonly Day[]})[]
  /** The approved and pending leave of all years, sorted by start date. */
  leaves: readonly (LeaveTable & Leave)[]
  totals: readonly LeaveTotalTable[]
}

/** Finds the break in service that came just before the official's current service. */
export const findLastServiceBreak = ({breaks, servingSince}: OfficialLeaveProfile) =>
  breaks.find(({backOn}) => backOn === servingSince)

export const filterLeaveInProfile = (
  person: OfficialLeaveProfile,
  keeps: (leave: LeaveTable) => boolean,
): OfficialLeaveProfile => ({
  ...person,
  leaves: person.leaves.filter(keeps),
})

/**
 * Returns a copy of a person's leave data without the leave `id`, which is being edited. If that leave interrupted a
 * vacation, the interruption is removed too.
 */
export function omitLeaveFromProfile(person: OfficialLeaveProfile, id: string | undefined): OfficialLeaveProfile {
  const others = person.leaves.filter((leave) => leave.id !== id)
  return {...person, leaves: others.map((leave) => withLeaveInterruptions(leave, others))}
}

export const listLeaveInFiscalYear = ({leaves}: OfficialLeaveProfile, year: number) =>
  leaves.filter(({fromDay, toDay}) => fiscalYearOf(fromDay) <= year && year <= fiscalYearOf(toDay))

export const findLeavePostingOnDate = ({postings}: OfficialLeaveProfile, day: Day) =>
  postings.findLast(({validFrom}) => (validFrom ?? '') <= day) ?? postings[0]

/**
 * Returns the unit that a leave form belongs to: the official's unit on the decision date, or the current unit if the
 * request is pending.
 */
export const findUnitAtLeaveDecision = (person: OfficialLeaveProfile, decidedOn: Day | null): string =>
  (decidedOn && findLeavePostingOnDate(person, decidedOn)?.unitId) || person.unitId

export const servedElsewhereDuring = (
  {elsewhere = []}: Pick<OfficialLeaveProfile, 'elsewhere'>,
  period: LeaveDateRange,
) => overlapsServiceBreak(elsewhere, period)

export function validateLeaveWithinService(
  person: Pick<OfficialLeaveProfile, 'breaks' | 'elsewhere'>,
  {fromDay, toDay}: LeaveSpan,
  field: string,
): Problem[] {
  if (servedElsewhereDuring(person, {from: fromDay, to: toDay}))
    return [buildFieldError(field, 'leave.problem.elsewhere')]
  const out = person.breaks.find(({from, backOn}) =>
    from === null ? !backOn : from <= toDay && (!backOn || fromDay < backOn),
  )
  if (!out) return []
  return [
    out.from
      ? buildFieldError(field, 'leave.problem.afterLeaving', {day: out.from})
      : buildFieldError(field, 'leave.problem.leftUndated'),
  ]
}

/**
 * Returns the date whose posting counts for a half-year: the start of its last month, when the salary round freezes its
 * payroll.
 */
export const getHalfYearPostingDate = ({from}: LeaveDateRange): Day => addMonths(from, 5)

export const findHalfYearPosting = (person: OfficialLeaveProfile, half: LeaveDateRange) =>
  findLeavePostingOnDate(person, getHalfYearPostingDate(half))

/** Lists a year's halves, or only those whose totals were due from the office in which the days `within` were served. */
export const listReportedHalves = (year: number, within?: LeaveDateRange) =>
  listFiscalHalfYears(year).filter((half) => {
    const day = getHalfYearPostingDate(half)
    return !within || (within.from <= day && day <= within.to)
  })

export const isHalfYearComplete = (person: OfficialLeaveProfile, half: LeaveDateRange) =>
  !servedElsewhereDuring(person, half) && (findHalfYearPosting(person, half)?.complete.includes(half.from) ?? false)

export const isLeaveYearFullyRecorded = (person: OfficialLeaveProfile, year: number) =>
  fiscalYearOf(person.enteredOn) <= year &&
  listFiscalHalfYears(year).every((half) => half.to < person.enteredOn || isHalfYearComplete(person, half))

export const findHalfYearTotal = ({totals}: OfficialLeaveProfile, {from}: LeaveDateRange) =>
  totals.find(({halfYearFrom}) => halfYearFrom === from)

export function calculatePersonHalfYearLeave(person: OfficialLeaveProfile, half: LeaveDateRange, calendar: Calendar) {
  const leaves = person.leaves.filter(({state}) => state === 'approved')
  return calculateHalfYearLeave(
    {leaves, total: findHalfYearTotal(person, half), isComplete: isHalfYearComplete(person, half)},
    calendar,
    half,
  )
}

/**
 * Returns true if all of an official's vacation in a half-year is recorded. If an agency reports half-year totals
 * instead of entering leave forms, the totals must include a vacation figure, even if the agency has declared its
 * records complete.
 */
export function isHalfYearVacationRecorded(person: OfficialLeaveProfile, half: LeaveDateRange): boolean {
  const total = findHalfYearTotal(person, half)
  if (half.to < person.enteredOn || (total && total.vacationHalves !== null)) return true
  const hasFigures =
    total && (total.leaveHalves || total.leaveTimes || total.lateTimes || total.unexcusedHalves || total.daysAway)
  return !hasFigures && isHalfYearComplete(person, half)
}

export const isVacationFullyRecorded = (person: OfficialLeaveProfile, year: number) =>
  fiscalYearOf(person.enteredOn) <= year &&
  listFiscalHalfYears(year).every((half) => isHalfYearVacationRecorded(person, half))

export const countVacationDaysOnlyInAgencyTotal = (
  person: OfficialLeaveProfile,
  year: number,
  calendar: Calendar,
  within?: LeaveDateRange,
): number =>
  listReportedHalves(year, within).reduce((sum, half) => {
    const sent = (findHalfYearTotal(person, half)?.vacationHalves ?? 0) / 2
    const forms = person.leaves.filter(({kind}) => kind === 'vacation')
    return sum + (sent && Math.max(0, sent - sumLeaveDays(forms, calendar, half)))
  }, 0)

/**
 * Counts the leave days that an agency reported for a person beyond their recorded leave requests in a year. For
 * example, a reported total of 10 days with 7 days of requests gives 3. It is unknown whether those days were sick or
 * personal leave.
 */
export const countLeaveDaysOnlyInAgencyTotal = (
  person: OfficialLeaveProfile,
  year: number,
  calendar: Calendar,
  within?: LeaveDateRange,
): number =>
  listReportedHalves(year, within).reduce((sum, half) => {
    const sent = (findHalfYearTotal(person, half)?.leaveHalves ?? 0) / 2
    return sum + Math.max(0, sent - countHalfYearLeave(person.leaves, calendar, half).days)
  }, 0)
