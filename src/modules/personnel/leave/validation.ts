import type {Problem} from '#lib'
import {fiscalYearOf} from '#thai'
import {buildFieldError} from '#web/fields'
import type {LeaveRequest} from './balance.ts'
import {canCountLeaveDays, countLeaveDays, type Leave} from './days.ts'
import type {LeaveLaw} from './law.ts'
import {leaveWithinService} from './leave.invariants.ts'
import {findLastServiceBreak, type OfficialLeaveProfile, validateLeaveWithinService} from './person.ts'

/**
 * Lists the conflicts of one leave with the first appointment and with the leave in `person`. Those that `stored`
 * already has are left out.
 */
export function listLeaveConflicts(person: OfficialLeaveProfile, leave: Leave, stored?: Leave): Problem[] {
  const including = (own: Leave) => ({...person, leaves: [...person.leaves, {...own, id: ''}]})
  return leaveWithinService.listProblems(leave.fromDay, including(leave), stored ? including(stored) : person)
}

/**
 * Validates the dates of a leave request against other leave, the official's service and the calendar. The legal rules
 * are checked separately.
 */
export function validateLeaveRequest(
  person: OfficialLeaveProfile,
  request: LeaveRequest,
  {calendar}: LeaveLaw,
  stored?: Leave,
): Problem[] {
  const {kind, fromDay, toDay, birthOn, ceremonyOn, returnedFrom} = request
  const problems = [
    ...listLeaveConflicts(person, request, stored),
    ...validateLeaveWithinService(person, request, 'to'),
  ]
  const add = (field: string, key: string) => problems.push(buildFieldError(field, `leave.problem.${key}`))
  if (birthOn !== null && fromDay < birthOn) add('birthOn', 'beforeBirth')
  if (ceremonyOn && (ceremonyOn < fromDay || ceremonyOn > toDay)) add('ceremonyOn', 'ceremonyOutside')
  if (returnedFrom && !findLastServiceBreak(person)) add('returnedFrom', 'noReturn')
  if (!canCountLeaveDays(request, calendar)) add('to', 'noHolidays')
  else if (countLeaveDays(request, calendar) === 0) add('to', 'noWorkingDay')
  if (kind === 'vacation' && fiscalYearOf(fromDay) !== fiscalYearOf(toDay)) add('to', 'twoYears')
  return problems
}
