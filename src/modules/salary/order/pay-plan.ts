// Calculates how an increase affects the later salaries in a personnel file, and the arrears for past months.
import {appointmentOrderActions, type MonthlyArrearsAmount} from '#modules/personnel'
import {addDays, addMonths, type Day, daysBetween} from '#thai'

/**
 * One row of an official's salary history. Arrays of these rows are sorted by date, then ID. `action` is the type of
 * order line that created the row. `lineId` is set if the row only restates a salary because an order was entered late.
 */
export type SalaryHistoryRow = {
  id: string
  validFrom: Day | null
  salary: number | null
  recordedAt?: string
  supersededAt: string | null
  lineId?: string | null | undefined
  action: string | null
  salaryRoundId: string | null
}

export const findRowValidOn = <Row extends {validFrom: Day | null}>(rows: readonly Row[] | undefined, day: Day) =>
  rows?.findLast(({validFrom}) => validFrom === null || validFrom <= day)

const isIncrease = ({salaryRoundId, lineId}: SalaryHistoryRow) => salaryRoundId !== null && !lineId

/**
 * Whether a salary recorded by an appointment order only repeats an amount that the official already had. Such an order
 * quotes the salary known when it was drafted, which may be out of date. It therefore counts as a change of pay only if
 * the amount is new.
 */
function repeatsEarlierSalary(row: SalaryHistoryRow, all: readonly SalaryHistoryRow[]): boolean {
  if (!appointmentOrderActions.some((action) => action === row.action)) return false
  const isBefore = (other: SalaryHistoryRow) =>
    (other.validFrom ?? '') < (row.validFrom ?? '') || (other.validFrom === row.validFrom && isIncrease(other))
  // Ignore superseded rows of the same action when looking for an earlier, equal salary. Otherwise an appointment that
  // was cancelled and reissued for a later date would seem to repeat its own salary.
  const isReplaced = (other: SalaryHistoryRow) => other.supersededAt !== null && other.action === row.action
  return all.some((other) => other.salary === row.salary && isBefore(other) && !isReplaced(other))
}

/**
 * Whether a date is 30 September. An increase on that date is for retiring officials, and is never paid out (SR-14).
 */
export const isAnnualRetirementDate = (day: Day | null): boolean => day?.endsWith('-09-30') === true

/**
 * Keeps only the salary history rows that change what the official is paid. It drops rows that merely repeat an earlier
 * salary, and a retiring official's increase on 30 September, which is never paid out.
 */
const paidRows = (all: readonly SalaryHistoryRow[]) =>
  all.filter((row) => !repeatsEarlierSalary(row, all) && !(isIncrease(row) && isAnnualRetirementDate(row.validFrom)))

const isValid = ({supersededAt}: SalaryHistoryRow) => supersededAt === null

/**
 * An official's salary from the date `validFrom`. `filed` is the amount in the personnel file, `paid` is the amount
 * ordered to be paid, and `due` is the correct amount. If another order takes effect on that date, `other` is 'decides'
 * if it sets a new salary, or 'repeats' if it only restates the existing one.
 */
type PayStep = {validFrom: Day; filed: number; paid: number; due: number; other: 'decides' | 'repeats' | null}

/**
 * Calculates an official's recorded, paid and correct salary for each period from the date of an increase. The periods
 * end at the returned `nextOn`, the date on which a later round's increase takes effect.
 */
export function buildSalaryTimeline(all: readonly SalaryHistoryRow[], roundId: string, from: Day, salary: number) {
  const rows = all.filter(isValid)
  const paid = paidRows(all).filter(isValid)
  const later = rows.filter(({validFrom}) => (validFrom ?? '') > from)
  const nextOn = later.find((row) => isIncrease(row) && row.salaryRoundId !== roundId)?.validFrom ?? null
  const days = new Set([from, ...later.map(({validFrom}) => validFrom as Day).filter((day) => !nextOn || day < nextOn)])
  let due = salary
  const steps = [...days].map((validFrom): PayStep => {
    const other = rows.findLast((row) => row.validFrom === validFrom && row.salaryRoundId === null)
    // A salary that was set outside a salary round replaces the amount due. A promotion with a lower salary is ignored,
    // because a promotion never lowers pay.
    const decides = other && paid.includes(other) && (other.action !== 'promote' || (other.salary ?? 0) >= due)
    if (decides) due = other.salary ?? 0
    const salaryIn = (some: SalaryHistoryRow[]) => findRowValidOn(some, validFrom)?.salary ?? 0
    return {
      validFrom,
      filed: salaryIn(rows),
      paid: salaryIn(paid),
      due,
      other: decides ? 'decides' : other ? 'repeats' : null,
    }
  })
  return {steps, nextOn}
}

export type SalaryTimeline = ReturnType<typeof buildSalaryTimeline>

/** Sums a difference in monthly pay for each month, prorated by day. Months with no difference are omitted. */
export function prorateByMonth(from: Day, until: Day, differenceOn: (day: Day) => number): MonthlyArrearsAmount[] {
  const months: MonthlyArrearsAmount[] = []
  for (let month = `${from.slice(0, 8)}01`; month <= until; month = addMonths(month, 1)) {
    const next = addMonths(month, 1)
    let sum = 0
    for (let day = from > month ? from : month; day < next && day <= until; day = addDays(day, 1))
      sum += differenceOn(day)
    const amount = Math.sign(sum) * Math.round(Math.abs(sum) / daysBetween(month, next))
    if (amount !== 0) months.push({month, amount})
  }
  return months
}

/**
 * Calculates the monthly back pay for the time before `from`. It arises when a salary change is entered or cancelled
 * after the salary round's increase was recorded. A correction of a copying error is ignored, because the actual pay
 * did not change.
 */
export function calculateEarlierArrears(
  all: readonly SalaryHistoryRow[],
  roundId: string,
  from: Day,
): MonthlyArrearsAmount[] {
  const rows = paidRows(all).filter(isValid)
  const result = all.filter(isValid).findLast((row) => isIncrease(row) && row.salaryRoundId === roundId)
  const since = rows.findLast((row) => isIncrease(row) && (row.validFrom ?? '') < from)?.validFrom ?? ''
  const isLate = ({id, validFrom, salaryRoundId}: SalaryHistoryRow) =>
    result !== undefined &&
    id > result.id &&
    salaryRoundId === null &&
    (validFrom ?? '') > since &&
    !all.some((other) => other.supersededAt !== null && other.validFrom === validFrom && other.id < result.id)
  const isCancelled = ({id, validFrom, salaryRoundId, supersededAt, action}: SalaryHistoryRow) =>
    action !== null &&
    salaryRoundId === null &&
    (validFrom ?? '') > since &&
    id < (result?.id ?? '') &&
    (supersededAt ?? '') > (result?.recordedAt ?? '') &&
    !rows.some((other) => other.validFrom === validFrom)
  const known = paidRows(all).filter((row) => (isValid(row) ? !isLate(row) : isCancelled(row)))
  const first = paidRows(all).find((row) => rows.includes(row) !== known.includes(row))
  const salaryOn = (some: readonly SalaryHistoryRow[], day: Day) => findRowValidOn(some, day)?.salary
  return prorateByMonth(first?.validFrom ?? from, addDays(from, -1), (day) => {
    const now = salaryOn(rows, day) ?? 0
    return now - (salaryOn(known, day) ?? now)
  })
}

/**
 * Returns a function that calculates how much one order line changed an official's monthly pay on a given date. It
 * compares the salary history with and without that line. The history is taken as it stood when the line was applied
 * or, if `atEnd` is set, when it was cancelled.
 */
export function createPayChangeLookup(
  all: readonly SalaryHistoryRow[],
  lineId: string,
  atEnd = false,
): (day: Day) => number {
  const at = all.find(({id}) => id === lineId)?.[atEnd ? 'supersededAt' : 'recordedAt'] ?? ''
  const isOwn = (row: SalaryHistoryRow) => (row.lineId ?? row.id) === lineId
  const wasKnown = ({id, lineId: of, recordedAt = '', supersededAt}: SalaryHistoryRow) =>
    `${recordedAt} ${of ?? id}` < `${at} ${lineId}` && (supersededAt === null || supersededAt > at)
  const after = paidRows(all).filter((row) => isOwn(row) || wasKnown(row))
  const before = after.filter((row) => !isOwn(row))
  return (day) => {
    const salary = findRowValidOn(after, day)?.salary ?? 0
    return salary - (findRowValidOn(before, day)?.salary ?? salary)
  }
}

/**
 * Finds the official's next salary change after a round of salary increases. This is the first valid row that starts
 * after `from` and has an amount other than `salary`.
 */
export const findNextSalary = (all: readonly SalaryHistoryRow[], from: Day, salary: number) =>
  paidRows(all).find(
    (row) =>
      isValid(row) &&
      (row.validFrom ?? '') > from &&
      findRowValidOn(all.filter(isValid), row.validFrom ?? '') === row &&
      row.salary !== salary,
  )

/**
 * Returns the date up to which arrears are counted: the end of the current month, because a month's payroll closes
 * before an order can reach it.
 */
export const arrearsCutoffDate = (today: Day): Day => addDays(addMonths(`${today.slice(0, 8)}01`, 1), -1)
