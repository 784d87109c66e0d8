// Quickly picks out the leave that might exceed a legal limit. The compliance check can then skip most past leave
// without loading the official's whole record.
import {addMonths, type Day, fiscalYearOf, fiscalYearStart} from '#thai'
import {
  countLeaveCalendarDays,
  firstHalfDayIndex,
  groupAdjoiningLeave,
  type Leave,
  lastHalfDayIndex,
  sumLeaveDays,
} from './days.ts'
import type {LeaveLaw} from './law.ts'
import {isMedicalLeaveKind} from './leave.ts'

/**
 * The details of an official's employment that `filterLeaveNearLimit` needs. The official's continuous service began on
 * or before `latestStartOn`.
 */
type Service = {personnelType: string; latestStartOn: Day}

/**
 * Selects the leave of one official that may exceed a limit. The test uses the lowest limits that can apply, so it may
 * select lawful leave, but must never omit a breach.
 */
export function filterLeaveNearLimit<L extends Leave>(leaves: readonly L[], service: Service, law: LeaveLaw): L[] {
  const inOrder = leaves.toSorted((one, other) =>
    one.fromDay === other.fromDay ? one.startsAtNoon - other.startsAtNoon : one.fromDay < other.fromDay ? -1 : 1,
  )
  const earlier = new Map<string, Leave[]>()
  return inOrder.filter((leave) => {
    const alike = earlier.getOrInsertComputed(isMedicalLeaveKind(leave.kind) ? 'sick' : leave.kind, () => [])
    alike.push(leave)
    return isNearLimit(leave, alike, service, law)
  })
}

/**
 * Whether a leave may exceed a limit. `alike` is the official's leave of the same type, up to and including `leave`.
 */
function isNearLimit(leave: Leave, alike: Leave[], service: Service, {number, calendar}: LeaveLaw): boolean {
  const {kind, fromDay} = leave
  const isEmployee = service.personnelType === 'พนักงานราชการ'
  function exceedsInYear(limit: number): boolean {
    const yearStart = fiscalYearStart(fiscalYearOf(fromDay))
    const inYear = alike.filter(({toDay}) => toDay >= yearStart)
    return (
      inYear.reduce((sum, other) => sum + countLeaveCalendarDays(other), 0) > limit &&
      sumLeaveDays(inYear, calendar) > limit
    )
  }
  if (kind === 'vacation')
    return (
      fromDay < addMonths(service.latestStartOn, number('sixMonths', 'months', fromDay)) ||
      exceedsInYear(number(isEmployee ? 'employeeVacation' : 'vacation', 'days', fromDay))
    )
  if (kind !== 'sick' && kind !== 'personal') return true
  const runStart = alike.findLast(
    (_, index) => index === 0 || groupAdjoiningLeave(alike.slice(index - 1, index + 1), calendar).length > 1,
  )
  const inARow = (lastHalfDayIndex(leave) - firstHalfDayIndex(runStart ?? leave) + 1) / 2
  const paid = number(isEmployee ? 'employeePaid' : kind, `${kind}Days`, fromDay)
  if (kind === 'personal')
    return (
      inARow > number('approver', 'governorPersonalDays', fromDay) ||
      exceedsInYear(Math.min(paid, number('personal', 'entryYearDays', fromDay)))
    )
  return (
    inARow >= number('certificate', 'days', fromDay) ||
    (isEmployee && inARow >= number('certificate', 'employeeDays', fromDay)) ||
    inARow > number('approver', 'governorSickDays', fromDay) ||
    exceedsInYear(paid)
  )
}
