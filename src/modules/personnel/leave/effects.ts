// Describes how a leave request affects the official's pay, their other leave and their agency's totals.
import type {Message} from '#lib'
import {daysBetween, fiscalYearOf, type Lang} from '#thai'
import {
  buildLeaveRequestFacts,
  calculateLeaveBalance,
  findFirstUnpaidDate,
  isSickOrPersonalLeave,
  type LeaveRequest,
  toLeaveLimitKind,
} from './balance.ts'
import {countLeaveDays, firstHalfDayIndex, withLeaveInterruptions} from './days.ts'
import type {LeaveLaw} from './law.ts'
import {getFiscalYearDateRange, isMedicalLeaveKind, listFiscalHalfYears} from './leave.ts'
import {calculatePersonHalfYearLeave, type OfficialLeaveProfile} from './person.ts'
import type {LeaveTable} from './tables.ts'

const yearsOf = ({fromDay, toDay}: LeaveRequest) => [...new Set([fromDay, toDay].map(fiscalYearOf))]

export function listUnpaidLeaveWarnings(person: OfficialLeaveProfile, request: LeaveRequest, law: LeaveLaw): Message[] {
  const from = findFirstUnpaidDate(person, request, law)
  if (from)
    return [
      {
        key: 'leave.count.unpaidFrom',
        values: {from, days: countLeaveDays(request, law.calendar, {from, to: request.toDay})},
      },
    ]
  const kind = toLeaveLimitKind(request.kind)
  if (!isSickOrPersonalLeave(kind)) return []
  return yearsOf(request).flatMap((year) => {
    const days =
      countLeaveDays(request, law.calendar, getFiscalYearDateRange(year)) -
      calculateLeaveBalance(person, kind, year, law).left
    return days > 0 ? {key: 'leave.count.unpaid', values: {days, year}} : []
  })
}

export const listLeaveTotalContradictions = (person: OfficialLeaveProfile, year: number, {calendar}: LeaveLaw) =>
  listFiscalHalfYears(year).flatMap((half) =>
    (calculatePersonHalfYearLeave(person, half, calendar).contradictions ?? []).map((each) => ({
      key: 'leaveTotal.contradiction',
      values: {...half, ...each},
    })),
  )

/** Returns the profile as it will be once the request is approved and stored under `id`. */
export function withApprovedLeave(
  person: OfficialLeaveProfile,
  request: LeaveRequest,
  law: LeaveLaw,
  id: string,
): OfficialLeaveProfile {
  const added = {...request, id, state: 'approved', unpaidFrom: findFirstUnpaidDate(person, request, law)} as LeaveTable
  const all = [...person.leaves, added].sort((one, other) => firstHalfDayIndex(one) - firstHalfDayIndex(other))
  return {...person, leaves: all.map((leave) => withLeaveInterruptions(leave, all))}
}

/**
 * Lists warnings about what approving a request would cause: a split vacation, an overdrawn balance or a contradiction
 * with the agency's totals. `person` must not include the request yet.
 */
export function listLeaveApprovalWarnings(
  person: OfficialLeaveProfile,
  request: LeaveRequest,
  law: LeaveLaw,
): Message[] {
  const after = withApprovedLeave(person, request, law, '')
  const all = after.leaves
  const added = all.filter(({id}) => id === '')
  const vacations = all.filter(({kind}) => kind === 'vacation')
  const splits = vacations
    .filter((leave) => withLeaveInterruptions(leave, leave.id === '' ? all : added).gaps.length > 0)
    .map(({fromDay, toDay}) => ({key: 'leave.count.splits', values: {from: fromDay, to: toDay}}))
  const overdrawn = [...new Set(vacations.map(({fromDay}) => fiscalYearOf(fromDay)))].flatMap((year) => {
    const {used, days} = calculateLeaveBalance(after, 'vacation', year, law)
    const isWorse = used > days && days < calculateLeaveBalance(person, 'vacation', year, law).days
    return isWorse ? {key: 'leave.count.overdraws', values: {year, used, days}} : []
  })
  const contradictions = yearsOf(request).flatMap((year) => {
    const known = listLeaveTotalContradictions(person, year, law).map((each) => JSON.stringify(each))
    return listLeaveTotalContradictions(after, year, law).filter((each) => !known.includes(JSON.stringify(each)))
  })
  return [...splits, ...overdrawn, ...contradictions]
}

/** Not a legal limit. A date whose day and month were swapped is about a month or more from the right one. */
const maxDaysOfIllnessForeseen = 14

function listForeseenIllnessQuestions({kind, fromDay, askedOn}: LeaveRequest): Message[] {
  const isForeseen = isMedicalLeaveKind(kind) && daysBetween(askedOn, fromDay) > maxDaysOfIllnessForeseen
  return isForeseen ? [{key: 'leave.count.foreseen', values: {from: fromDay, day: askedOn}}] : []
}

/** Lists what the user must confirm before leave is saved. Only approved leave can be saved with a breach. */
export function listLeaveQuestions(
  person: OfficialLeaveProfile,
  request: LeaveRequest,
  law: LeaveLaw,
  {lang, isApproved}: {lang: Lang; isApproved: boolean},
): Message[] {
  const breaches = isApproved
    ? law.results(buildLeaveRequestFacts(person, request, law), lang).filter(({refuses}) => refuses)
    : []
  return [
    ...listForeseenIllnessQuestions(request),
    ...breaches.map(({sentence}) => ({key: 'leave.count.breach', values: {sentence}})),
    ...listLeaveApprovalWarnings(person, request, law),
  ]
}
