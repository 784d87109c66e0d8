// What a result means for the salaries that follow it in a file, and what is owed for the months gone by.
import {appoints, type MonthAmount} from '#modules/personnel'
import {addDays, addMonths, type Day, daysBetween} from '#thai'

/** In order of day and id. `action`: what the order that wrote it did. `lineId`: it only follows from a late order. */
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

export const holdingOn = <Row extends {validFrom: Day | null}>(rows: readonly Row[] | undefined, day: Day) =>
  rows?.findLast(({validFrom}) => validFrom === null || validFrom <= day)

const isIncrease = ({salaryRoundId, lineId}: PayRow) => salaryRoundId !== null && !lineId

/** An appointment names the salary that its writer knew of. It decides pay only if it gives a new one. */
function onlyRepeats(row: PayRow, all: readonly PayRow[]): boolean {
  if (!appoints.some((action) => action === row.action)) return false
  const isBefore = (other: PayRow) =>
    (other.validFrom ?? '') < (row.validFrom ?? '') || (other.validFrom === row.validFrom && isIncrease(other))
  // An appointment that is cancelled and issued again for a later day gives its salary anew.
  const isReplaced = (other: PayRow) => other.supersededAt !== null && other.action === row.action
  return all.some((other) => other.salary === row.salary && isBefore(other) && !isReplaced(other))
}

/** The increase of 30 September is for those who retire, and is never paid out (SR-14). */
export const isRetiringDay = (day: Day | null): boolean => day?.endsWith('-09-30') === true

/** The salaries that a payer acts on. */
const paidRows = (all: readonly PayRow[]) =>
  all.filter((row) => !onlyRepeats(row, all) && !(isIncrease(row) && isRetiringDay(row.validFrom)))

const isValid = ({supersededAt}: PayRow) => supersededAt === null

/** From that day: `filed` is in the file, `paid` was ordered to be paid, and `due` is right. `other`: what another order of that day does. */
type PayStep = {validFrom: Day; filed: number; paid: number; due: number; other: 'decides' | 'repeats' | null}

/** The salaries from the day of an increase until `nextOn`, when that of a later round takes over. */
export function payPlan(all: readonly PayRow[], roundId: string, from: Day, salary: number) {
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
    const salaryIn = (some: PayRow[]) => holdingOn(some, validFrom)?.salary ?? 0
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

export type PayPlan = ReturnType<typeof payPlan>

/** A monthly difference, added up by the days of each month. Months without one are left out. */
export function byMonth(from: Day, until: Day, differenceOn: (day: Day) => number): MonthAmount[] {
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

/** What the salaries that were typed or cancelled after a result changed before its day. One that corrects a copying error changed no pay. */
export function arrearsBefore(all: readonly PayRow[], roundId: string, from: Day): MonthAmount[] {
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
  const salaryOn = (some: readonly PayRow[], day: Day) => holdingOn(some, day)?.salary
  return byMonth(first?.validFrom ?? from, addDays(from, -1), (day) => {
    const now = salaryOn(rows, day) ?? 0
    return now - (salaryOn(known, day) ?? now)
  })
}

/** By how much the line of an order changed the pay of each day, when it was applied or, with `atEnd`, cancelled. */
export function changeBy(all: readonly PayRow[], lineId: string, atEnd = false): (day: Day) => number {
  const at = all.find(({id}) => id === lineId)?.[atEnd ? 'supersededAt' : 'recordedAt'] ?? ''
  const isOwn = (row: PayRow) => (row.lineId ?? row.id) === lineId
  const wasKnown = ({id, lineId: of, recordedAt = '', supersededAt}: PayRow) =>
    `${recordedAt} ${of ?? id}` < `${at} ${lineId}` && (supersededAt === null || supersededAt > at)
  const after = paidRows(all).filter((row) => isOwn(row) || wasKnown(row))
  const before = after.filter((row) => !isOwn(row))
  return (day) => {
    const salary = holdingOn(after, day)?.salary ?? 0
    return salary - (holdingOn(before, day)?.salary ?? salary)
  }
}

/** The salary that takes over from that of a round. */
export const nextPay = (all: readonly PayRow[], from: Day, salary: number) =>
  paidRows(all).find(
    (row) =>
      isValid(row) &&
      (row.validFrom ?? '') > from &&
      holdingOn(all.filter(isValid), row.validFrom ?? '') === row &&
      row.salary !== salary,
  )

/** The payroll of a month is closed before an order can reach it. */
export const arrearsDay = (today: Day): Day => addDays(addMonths(`${today.slice(0, 8)}01`, 1), -1)
