import type {Problem} from '#lib'
import {fiscalYearOf} from '#thai'
import {buildFieldError} from '#web/fields'
import type {LeaveRequest} from './balance.ts'
import {canCountLeaveDays, countLeaveDays, isConflictingLeave, type Leave} from './days.ts'
import type {LeaveLaw} from './law.ts'
import {findLastServiceBreak, type OfficialLeaveProfile, validateLeaveWithinService} from './person.ts'

export function validateLeaveOverlap({leaves}: OfficialLeaveProfile, leave: Leave): Problem[] {
  const there = leaves.find((other) => isConflictingLeave(other, leave))
  return there ? [buildFieldError('from', 'leave.problem.overlap', {from: there.fromDay, to: there.toDay})] : []
}

/**
 * Validates the dates of a leave request against other leave, the official's service and the calendar. The legal rules
 * are checked separately.
 */
export function validateLeaveRequest(
  person: OfficialLeaveProfile,
  request: LeaveRequest,
  {calendar}: LeaveLaw,
): Problem[] {
  const {kind, fromDay, toDay, birthOn, ceremonyOn, returnedFrom} = request
  const problems = [...validateLeaveOverlap(person, request), ...validateLeaveWithinService(person, request, 'to')]
  const add = (field: string, key: string) => problems.push(buildFieldError(field, `leave.problem.${key}`))
  if (fromDay < person.enteredOn) add('from', 'beforeEntry')
  if (birthOn !== null && fromDay < birthOn) add('birthOn', 'beforeBirth')
  if (ceremonyOn && (ceremonyOn < fromDay || ceremonyOn > toDay)) add('ceremonyOn', 'ceremonyOutside')
  if (returnedFrom && !findLastServiceBreak(person)) add('returnedFrom', 'noReturn')
  if (!canCountLeaveDays(request, calendar)) add('to', 'noHolidays')
  else if (countLeaveDays(request, calendar) === 0) add('to', 'noWorkingDay')
  if (kind === 'vacation' && fiscalYearOf(fromDay) !== fiscalYearOf(toDay)) add('to', 'twoYears')
  return problems
}
