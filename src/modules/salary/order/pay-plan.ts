// Calculates how an increase affects the later salaries in a personnel file, and the arrears for past months.
import {appointmentOrderActions, type MonthAmount} from '#modules/personnel'
import {addDays, addMonths, type Day, daysBetween} from '#thai'

/**
 * A salary row of a personnel file; lists of rows are sorted by date and ID. `action` is the action of the order that
 * wrote the row. `lineId` is set if the row only restates a salary as the consequence of a late order.
 */
export type PayRow = {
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

const isIncrease = ({salaryRoundId, lineId}: PayRow) => salaryRoundId !== null && !lineId

/**
 * Whether a salary row written by an appointment order merely repeats an earlier salary. Such an order quotes the
 * salary known when it was drafted, which may be outdated. The row therefore changes pay only if it states a new
 * amount.
 */
function repeatsEarlierSalary(row: PayRow, all: readonly PayRow[]): boolean {
  if (!appointmentOrderActions.some((action) => action === row.action)) return false
  const isBefore = (other: PayRow) =>
    (other.validFrom ?? '') < (row.validFrom ?? '') || (other.validFrom === row.validFrom && isIncrease(other))
  // If an appointment was cancelled and reissued for a later date, the reissued order's salary is not treated as a
  // repeat of the cancelled order's salary.
  const isReplaced = (other: PayRow) => other.supersededAt !== null && other.action === row.action
  return all.some((other) => other.salary === row.salary && isBefore(other) && !isReplaced(other))
}

/**
 * Whether a date is 30 September. An increase on that date is for retiring officials, and is never paid out (SR-14).
 */
export const isAnnualRetirementDate = (day: Day | null): boolean => day?.endsWith('-09-30') === true

/** Filters the salary rows to those that the paying office actually pays. */
const paidRows = (all: readonly PayRow[]) =>
  all.filter((row) => !repeatsEarlierSalary(row, all) && !(isIncrease(row) && isAnnualRetirementDate(row.validFrom)))

const isValid = ({supersededAt}: PayRow) => supersededAt === null

/**
 * The salary from `validFrom` on: `filed` is the amount in the personnel file, `paid` the amount ordered to be paid,
 * and `due` the correct amount. `other` says whether another order of that date sets the salary or only repeats it.
 */
type PayStep = {validFrom: Day; filed: number; paid: number; due: number; other: 'decides' | 'repeats' | null}

/**
 * Calculates an official's recorded, paid and correct salary for each period from the date of an increase. The periods
 * end at the returned `nextOn`, the date on which a later round's increase takes effect.
 */
export function buildSalaryTimeline(all: readonly PayRow[], roundId: string, from: Day, salary: number) {
  const rows = all.filter(isValid)
  const paid = paidRows(all).filter(isValid)
  const later = rows.filter(({validFrom}) => (validFrom ?? '') > from)
  const nextOn = later.find((row) => isIncrease(row) && row.salaryRoundId !== roundId)?.validFrom ?? null
  const days = new Set([from, ...later.map(({validFrom}) => validFrom as Day).filter((day) => !nextOn || day < nextOn)])
  let due = salary
  const steps = [...days].map((validFrom): PayStep => {
    const other = rows.findLast((row) => row.validFrom === validFrom && row.salaryRoundId === null)
    // a promotion never lowers pay
    const decides = other && paid.includes(other) && (other.action !== 'promote' || (other.salary ?? 0) >= due)
    if (decides) due = other.salary ?? 0
    const salaryIn = (some: PayRow[]) => findRowValidOn(some, validFrom)?.salary ?? 0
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
export function prorateByMonth(from: Day, until: Day, differenceOn: (day: Day) => number): MonthAmount[] {
  const months: MonthAmount[] = []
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
 * Calculates the arrears for the time before `from`, caused by salaries that were entered or cancelled after the
 * round's result. The correction of a copying error is ignored, because it changed no pay.
 */
export function calculateEarlierArrears(all: readonly PayRow[], roundId: string, from: Day): MonthAmount[] {
  const rows = paidRows(all).filter(isValid)
  const result = all.filter(isValid).findLast((row) => isIncrease(row) && row.salaryRoundId === roundId)
  const since = rows.findLast((row) => isIncrease(row) && (row.validFrom ?? '') < from)?.validFrom ?? ''
  const isLate = ({id, validFrom, salaryRoundId}: PayRow) =>
    result !== undefined &&
    id > result.id &&
    salaryRoundId === null &&
    (validFrom ?? '') > since &&
    !all.some((other) => other.supersededAt !== null && other.validFrom === validFrom && other.id < result.id)
  const isCancelled = ({id, validFrom, salaryRoundId, supersededAt, action}: PayRow) =>
    action !== null &&
    salaryRoundId === null &&
    (validFrom ?? '') > since &&
    id < (result?.id ?? '') &&
    (supersededAt ?? '') > (result?.recordedAt ?? '') &&
    !rows.some((other) => other.validFrom === validFrom)
  const known = paidRows(all).filter((row) => (isValid(row) ? !isLate(row) : isCancelled(row)))
  const first = paidRows(all).find((row) => rows.includes(row) !== known.includes(row))
  const salaryOn = (some: readonly PayRow[], day: Day) => findRowValidOn(some, day)?.salary
  return prorateByMonth(first?.validFrom ?? from, addDays(from, -1), (day) => {
    const now = salaryOn(rows, day) ?? 0
    return now - (salaryOn(known, day) ?? now)
  })
}

/**
 * Returns a function that gives, for any date, how much an order entry changed the monthly pay. It uses the rows known
 * when the entry was applied or, with `atEnd`, when it was cancelled.
 */
export function createPayChangeLookup(all: readonly PayRow[], lineId: string, atEnd = false): (day: Day) => number {
  const at = all.find(({id}) => id === lineId)?.[atEnd ? 'supersededAt' : 'recordedAt'] ?? ''
  const isOwn = (row: PayRow) => (row.lineId ?? row.id) === lineId
  const wasKnown = ({id, lineId: of, recordedAt = '', supersededAt}: PayRow) =>
    `${recordedAt} ${of ?? id}` < `${at} ${lineId}` && (supersededAt === null || supersededAt > at)
  const after = paidRows(all).filter((row) => isOwn(row) || wasKnown(row))
  const before = after.filter((row) => !isOwn(row))
  return (day) => {
    const salary = findRowValidOn(after, day)?.salary ?? 0
    return salary - (findRowValidOn(before, day)?.salary ?? salary)
  }
}

/** Finds the first salary row after `from` that replaces a round's salary with a different amount. */
export const findNextSalary = (all: readonly PayRow[], from: Day, salary: number) =>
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
