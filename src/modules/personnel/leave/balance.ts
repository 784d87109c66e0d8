// Calculates the leave that an official has used and has left in a fiscal year, and the facts on which the rules check
// a request.

import type {Facts} from '#core/rules'
import {addDays, addMonths, addYears, type Day, fiscalYearOf} from '#thai'
import {
  countLeaveCalendarDays,
  countLeaveDays,
  filterLeaveForSameBirth,
  firstHalfDayIndex,
  groupAdjoiningLeave,
  type Leave,
  lastHalfDayIndex,
  sumLeaveDays,
  withLeaveInterruptions,
} from './days.ts'
import {halfDaysToDays} from './half-year.store.ts'
import type {LeaveLaw} from './law.ts'
import {
  findFiscalHalfYear,
  getFiscalYearDateRange,
  isMedicalLeaveKind,
  isVacationWaitingPeriodExemption,
  type LeaveKind,
} from './leave.ts'
import {
  countLeaveDaysOnlyInAgencyTotal,
  countVacationDaysOnlyInAgencyTotal,
  filterLeaveInProfile,
  findHalfYearTotal,
  findLastServiceBreak,
  isLeaveYearFullyRecorded,
  isVacationFullyRecorded,
  listLeaveInFiscalYear,
  type OfficialLeaveProfile,
  servedElsewhereDuring,
} from './person.ts'
import {findSpouseLeaveCountingStart} from './spouse-leave.ts'
import type {LeaveTable} from './tables.ts'

/** The fields of a leave request that the rules need. The request may not have been stored yet. */
export type LeaveRequest = Leave &
  Pick<LeaveTable, 'birthOn' | 'ceremonyOn' | 'spousePostedOn' | 'returnedFrom' | 'hasCertificate' | 'askedOn'>

/** The leave types that have a yearly limit. */
export const limitedLeaveKinds = ['vacation', 'sick', 'personal'] as const
export type LimitedLeaveKind = (typeof limitedLeaveKinds)[number]

/**
 * Returns the leave type against whose limit `kind` counts. Long-term treatment uses up the paid days of sick leave; an
 * injury on duty does not.
 */
export const toLeaveLimitKind = (kind: LeaveKind): LeaveKind => (kind === 'long-illness' ? 'sick' : kind)

export const isSickOrPersonalLeave = (kind: LeaveKind) => kind === 'sick' || kind === 'personal'

const isEmployee = ({personnelType}: {personnelType: string}) => personnelType === 'พนักงานราชการ'

export function sumDaysOfLeaveRequests(
  {leaves}: OfficialLeaveProfile,
  kind: LeaveKind,
  year: number,
  {calendar}: LeaveLaw,
): number {
  const alike = leaves.filter((leave) => toLeaveLimitKind(leave.kind) === toLeaveLimitKind(kind))
  return sumLeaveDays(alike, calendar, getFiscalYearDateRange(year))
}

/**
 * Returns true if it is known how many days of a leave type an official took in a fiscal year. Having no leave forms in
 * Mukda does not prove zero days, because the forms may exist only on paper. Zero is assumed only if the agency has
 * declared that year's leave records complete.
 */
export const isLeaveUsageKnown = (
  person: OfficialLeaveProfile,
  kind: LeaveKind,
  year: number,
  {calendar}: LeaveLaw,
): boolean =>
  listLeaveInFiscalYear(person, year).some((leave) => toLeaveLimitKind(leave.kind) === kind) ||
  (kind === 'vacation'
    ? isVacationFullyRecorded(person, year)
    : isLeaveYearFullyRecorded(person, year) &&
      (!isSickOrPersonalLeave(kind) || countLeaveDaysOnlyInAgencyTotal(person, year, calendar) === 0))

const countLeaveDaysUsed = (person: OfficialLeaveProfile, kind: LeaveKind, year: number, law: LeaveLaw): number =>
  sumDaysOfLeaveRequests(person, kind, year, law) +
  (kind === 'vacation' ? countVacationDaysOnlyInAgencyTotal(person, year, law.calendar) : 0)

type Bounds = {min: number; max: number}

/**
 * Calculates an official's vacation days for a fiscal year: those newly granted (`fresh`) and those `carried` over from
 * earlier years. If the records cannot give the exact carry-over, `carried` is null and `min` and `max` give its
 * possible range.
 */
export function calculateVacationEntitlement(
  person: OfficialLeaveProfile,
  year: number,
  law: LeaveLaw,
): Bounds & {fresh: number; carried: number | null} {
  const {from, to} = getFiscalYearDateRange(year)
  const rule = isEmployee(person) ? 'employeeVacation' : 'vacation'
  const number = (name: string) => law.number(rule, name, from)
  const hasServed = (years: string) => addYears(person.servingSince, number(years)) <= from
  const waitEnds = addMonths(person.servingSince, law.number('sixMonths', 'months', from))
  const isExempt = person.leaves.some(
    ({returnedFrom, fromDay}) =>
      isVacationWaitingPeriodExemption(returnedFrom) && person.servingSince <= fromDay && fromDay < waitEnds,
  )
  const rightFrom = isExempt ? person.servingSince : waitEnds
  const fresh = rightFrom <= to ? number('days') : 0
  if (rightFrom >= from || (isEmployee(person) && !hasServed('carriedAfterYears')))
    return {fresh, carried: 0, min: 0, max: 0}
  const maxDays = number(!isEmployee(person) && hasServed('longYears') ? 'mostDaysLong' : 'mostDays')
  const left = calculateYearEndVacationLeft(person, year - 1, law)
  const min = Math.max(0, Math.min(left.min, maxDays - fresh))
  const max = Math.max(0, Math.min(left.max, maxDays - fresh))
  return {fresh, carried: min === max ? min : null, min, max}
}

/**
 * Calculates the vacation days left on 30 September. Records may be incomplete, so the result is a range from `min` to
 * `max`. If the agency reported a balance (`sent`), it is used, unless the leave recorded in Mukda gives a lower one.
 */
export function calculateYearEndVacationLeft(
  person: OfficialLeaveProfile,
  year: number,
  law: LeaveLaw,
): Bounds & {sent: number | null} {
  const sent = halfDaysToDays(
    findHalfYearTotal(person, findFiscalHalfYear(getFiscalYearDateRange(year).to))?.vacationLeftHalves,
  )
  const used = countLeaveDaysUsed(person, 'vacation', year, law)
  if (sent !== null && used === 0) return {sent, min: sent, max: sent}
  const isKnown = servedElsewhereDuring(person, getFiscalYearDateRange(year))
    ? isVacationFullyRecorded(person, year)
    : isLeaveUsageKnown(person, 'vacation', year, law)
  if (sent === null && !isKnown) return {sent, min: 0, max: Infinity}
  const before = calculateVacationEntitlement(person, year, law)
  const left = (carried: number) => Math.max(0, before.fresh + carried - used)
  const max = Math.min(sent ?? Infinity, left(before.max))
  return {sent, min: sent === null ? left(before.min) : max, max}
}

/**
 * Calculates a person's allowed, used and remaining days of vacation, paid sick leave or paid personal leave in a
 * fiscal year. `isWhole` is false if the vacation days carried over from earlier years are unknown, so the real balance
 * may be higher.
 */
export function calculateLeaveBalance(
  person: OfficialLeaveProfile,
  kind: LimitedLeaveKind,
  year: number,
  law: LeaveLaw,
) {
  const used = countLeaveDaysUsed(person, kind, year, law)
  const balance = (days: number, isWhole = true) => ({days, used, left: Math.max(0, days - used), isWhole})
  if (kind === 'vacation') {
    const {fresh, carried, min} = calculateVacationEntitlement(person, year, law)
    return balance(fresh + min, carried !== null)
  }
  return balance(getPaidLeaveDays(person, kind, year, law))
}

/** Lists an official's balance of each leave type that has a yearly limit. */
export const listLeaveBalances = (person: OfficialLeaveProfile, year: number, law: LeaveLaw) =>
  limitedLeaveKinds.map((kind) => ({
    kind,
    ...calculateLeaveBalance(person, kind, year, law),
    isRecorded: isLeaveUsageKnown(person, kind, year, law),
  }))

/** Returns the working days of sick or personal leave for which an official is paid in a fiscal year. */
export function getPaidLeaveDays(
  person: Pick<OfficialLeaveProfile, 'personnelType' | 'enteredOn'>,
  kind: 'sick' | 'personal',
  year: number,
  law: LeaveLaw,
): number {
  const {from} = getFiscalYearDateRange(year)
  if (isEmployee(person)) return law.number('employeePaid', `${kind}Days`, from)
  const isYearOfEntry = kind === 'personal' && fiscalYearOf(person.enteredOn) === year
  return law.number(kind, isYearOfEntry ? 'entryYearDays' : `${kind}Days`, from)
}

/**
 * Returns `leave` with all adjoining leave of the same type, so that a limit cannot be avoided by splitting a long
 * leave.
 */
function findAdjoiningLeave({leaves}: OfficialLeaveProfile, leave: Leave, {calendar}: LeaveLaw): Leave[] {
  const alike = leaves.filter(
    ({kind}) => kind === leave.kind || (isMedicalLeaveKind(kind) && isMedicalLeaveKind(leave.kind)),
  )
  return groupAdjoiningLeave<Leave>([...alike, leave], calendar).find((each) => each.includes(leave)) ?? []
}

export function countConsecutiveLeaveDays(person: OfficialLeaveProfile, leave: Leave, law: LeaveLaw): number {
  const run = findAdjoiningLeave(person, leave, law)
  return run.length > 1
    ? (Math.max(...run.map(lastHalfDayIndex)) - Math.min(...run.map(firstHalfDayIndex)) + 1) / 2
    : countLeaveCalendarDays(leave)
}

/**
 * Lists the request together with the other leave that counts towards the same maximum length. For maternity and
 * paternity leave, that is the leave for the same birth. For child-care leave, it is the adjoining leave.
 */
function listLeaveSharingLimit(person: OfficialLeaveProfile, request: LeaveRequest, law: LeaveLaw): Leave[] {
  if (request.kind === 'child-care') return findAdjoiningLeave(person, request, law)
  return ['paternity', 'maternity'].includes(request.kind)
    ? [...filterLeaveForSameBirth(person.leaves, request), request]
    : [request]
}

/**
 * Builds the facts about an official's return to the service. The reason for the break may be on any leave form of the
 * waiting period. If no form states it, `returnedFromDuty` is left out.
 */
function buildReturnFacts(person: OfficialLeaveProfile, request: LeaveRequest, law: LeaveLaw): Facts {
  const serviceBreak = findLastServiceBreak(person)
  const waitEnds = addMonths(person.servingSince, law.number('sixMonths', 'months', request.fromDay))
  const whileWaiting = person.leaves.filter(({fromDay}) => person.servingSince <= fromDay && fromDay < waitEnds)
  const reason = request.returnedFrom ?? whileWaiting.findLast(({returnedFrom}) => returnedFrom)?.returnedFrom ?? null
  return {
    ...(serviceBreak?.from && {leftOn: serviceBreak.from}),
    returnedFrom: isVacationWaitingPeriodExemption(reason) ? reason : null,
    ...((reason !== null || !serviceBreak) && {returnedFromDuty: reason === 'military' || reason === 'assignment'}),
  }
}

/**
 * Builds the data that compliance rules need to check a leave request. `earlier` is a copy of `person` that holds only
 * the leave counted before this request. The yearly limits are those of the fiscal year in which the leave starts.
 */
export function buildLeaveRequestFacts(
  person: OfficialLeaveProfile,
  leave: LeaveRequest,
  law: LeaveLaw,
  earlier = person,
): Facts {
  const request = withLeaveInterruptions(leave, person.leaves)
  const {kind, fromDay, toDay, askedOn, birthOn, ceremonyOn, hasCertificate} = request
  const countedFrom = kind === 'spouse' ? findSpouseLeaveCountingStart(person.leaves, request, law) : fromDay
  const year = fiscalYearOf(fromDay)
  const vacation = calculateLeaveBalance(person, 'vacation', year, law)
  const days = sumLeaveDays(listLeaveSharingLimit(earlier, request, law), law.calendar)
  const daysInYear =
    sumDaysOfLeaveRequests(earlier, kind, year, law) +
    countLeaveDays(request, law.calendar, getFiscalYearDateRange(year))
  const limit = toLeaveLimitKind(kind)
  // `spare` is the leave allowance that remains according to the individual leave records. The agency's reported totals
  // may include further days that have no such record. If those days exceed `spare`, it is uncertain whether any
  // allowance remains.
  const spare =
    isSickOrPersonalLeave(limit) || limit === 'vacation'
      ? calculateLeaveBalance(person, limit, year, law).days - daysInYear
      : -1
  const withoutForms = limit === 'vacation' ? countVacationDaysOnlyInAgencyTotal : countLeaveDaysOnlyInAgencyTotal
  const isUncertain = spare >= 0 && withoutForms(person, year, law.calendar) > spare
  return {
    ...{kind, fromDay, toDay, askedOn, personnelType: person.personnelType, servingSince: person.servingSince},
    ...(birthOn !== null && {birthOn}),
    ...(ceremonyOn && {ceremonyOn}),
    ...(countedFrom && {countedFrom}),
    ...buildReturnFacts(person, request, law),
    ...((vacation.isWhole || (vacation.days >= daysInYear && kind === 'vacation')) && {entitled: vacation.days}),
    ...(hasCertificate !== null && {hasCertificate: hasCertificate === 1}),
    isYearOfEntry: fiscalYearOf(person.enteredOn) === year,
    days,
    daysInARow: Math.max(countConsecutiveLeaveDays(earlier, request, law), kind === 'maternity' ? days : 0),
    ...(!isUncertain && {daysInYear}),
  }
}

/**
 * Builds the values that compliance rules check for a saved leave record. Other leave counts as already taken if it
 * starts earlier, even if it was entered later.
 */
export function buildStoredLeaveFacts(person: OfficialLeaveProfile, leave: LeaveTable, law: LeaveLaw): Facts {
  const earlier = filterLeaveInProfile(person, (other) => firstHalfDayIndex(other) < firstHalfDayIndex(leave))
  // If the official left the service and returned after this leave, use the start date of the earlier period of
  // service, in which the leave was taken.
  const returned = person.breaks.findLast(({backOn}) => backOn !== null && backOn <= leave.fromDay)
  const servingSince =
    leave.fromDay < person.servingSince ? (returned?.backOn ?? person.enteredOn) : person.servingSince
  return {
    ...buildLeaveRequestFacts({...person, servingSince}, leave, law, earlier),
    ...(leave.signedAs && {signedAs: leave.signedAs}),
    approver: leave.approver,
    approvedOn: leave.state === 'approved' ? leave.decidedOn : null,
  }
}

/**
 * Returns the first unpaid date of a leave, or null. Covers only the leave types whose pay does not depend on a yearly
 * total.
 */
export function findFirstUnpaidDate(person: OfficialLeaveProfile, request: LeaveRequest, law: LeaveLaw): Day | null {
  const {kind, fromDay, toDay, birthOn} = request
  const within = (day: Day) => (day > toDay ? null : day < fromDay ? fromDay : day)
  if (kind === 'child-care') return fromDay
  if (kind === 'maternity' && isEmployee(person)) {
    const used = Math.floor(sumLeaveDays(filterLeaveForSameBirth(person.leaves, request), law.calendar))
    return within(addDays(fromDay, law.number('employeePaid', 'maternityDays', fromDay) - used))
  }
  if (kind === 'paternity' && birthOn)
    return within(addDays(birthOn, law.number('paternity', 'paidWithinDays', fromDay) + 1))
  if (kind !== 'ordination') return null
  const months = law.number('ordination', isEmployee(person) ? 'employeePaidAfterMonths' : 'paidAfterMonths', fromDay)
  const isFirst = !person.leaves.some((leave) => leave.kind === kind && leave.fromDay < fromDay)
  const isPaid = isFirst && addMonths(person.enteredOn, months) <= fromDay
  return within(isPaid ? addDays(fromDay, law.number('ordination', 'paidDays', fromDay)) : fromDay)
}
