// A quick test that spares most finished leave the reading of its official's whole record.
import {addMonths, type Day, fiscalYearOf} from '#thai'
import {limitOf} from './balance.ts'
import {daysCounted, daysInARow, firstHalf, type Leave, lastHalf, runsOf} from './days.ts'
import type {LeaveLaw} from './law.ts'
import {isIllness} from './leave.ts'

/** `latestStartOn` is not before the first day of the official's unbroken service. */
type Service = {personnelType: string; latestStartOn: Day}

/**
 * Selects the leave of one official that may exceed a limit. The test uses the lowest limits that can apply, so it may
 * select lawful leave, but must never omit a breach. `leaves` are in order of time.
 */
export function selectNearLimit<L extends Leave>(
  leaves: readonly L[],
  service: Service,
  {number, calendar}: LeaveLaw,
): L[] {
  const isEmployee = service.personnelType === 'พนักงานราชการ'
  return leaves.filter((leave, index) => {
    const {kind, fromDay} = leave
    if (kind !== 'vacation' && kind !== 'sick' && kind !== 'personal') return true
    const alike = leaves.filter(
      (other, at) => at <= index && (kind === 'sick' ? isIllness(other.kind) : other.kind === kind),
    )
    function exceedsInYear(limit: number): boolean {
      const year = fiscalYearOf(fromDay)
      const inYear = alike.filter((other) => limitOf(other.kind) === kind && fiscalYearOf(other.toDay) >= year)
      const exceeds = (count: (leave: Leave) => number) => inYear.reduce((sum, other) => sum + count(other), 0) > limit
      return exceeds(daysInARow) && exceeds((other) => daysCounted(other, calendar))
    }
    if (kind === 'vacation')
      return (
        fromDay < addMonths(service.latestStartOn, number('sixMonths', 'months', fromDay)) ||
        exceedsInYear(number(isEmployee ? 'employeeVacation' : 'vacation', 'days', fromDay))
      )
    const inARow = (lastHalf(leave) - firstHalf(runsOf(alike, calendar).at(-1)?.[0] ?? leave) + 1) / 2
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
  })
}
