// What a result means for the salaries that follow it in a file, and what is owed for the months gone by.
import {appoints, type MonthAmount} from '#modules/personnel'
import {addDays, addMonths, type Day, daysBetween} from '#thai'

/** In order of day and id. `action`: what the order that wrote it did. `lineId`: it only follows from a late order. */
export type PayRow = {
  id: string
  validFrom: Day | null
  salary: number | null
  supersededAt: string | null
  lineId?: string | null | undefined
  action: string | null
  salaryRoundId: string | null
}

export const holdingOn = <Row extends {validFrom: Day | null}>(rows: readonly Row[] | undefined, day: Day) =>
  rows?.findLast(({validFrom}) => validFrom === null || validFrom <= day)

const isIncrease = ({salaryRoundId, lineId}: PayRow) => salaryRoundId !== null && !lineId

/** An appointment names the salary that its writer knew of. It decides pay only if it gives a new one, and a promotion never lowers it. */
function onlyRepeats(row: PayRow, all: readonly PayRow[], due: number): boolean {
  if (!appoints.some((action) => action === row.action)) return false
  if (row.action === 'promote' && (row.salary ?? 0) < due) return true
  const isBefore = (other: PayRow) =>
    (other.validFrom ?? '') < (row.validFrom ?? '') || (other.validFrom === row.validFrom && isIncrease(other))
  return all.some((other) => other.salary === row.salary && isBefore(other))
}

/** `paid`: what the file says from that day. `due`: what it should say. `isSetApart`: another order decides it. */
export type PayStep = {validFrom: Day; paid: number; due: number; isSetApart: boolean}

/** The salaries from the day of an increase until `nextOn`, when that of a later round takes over. */
export function payPlan(all: readonly PayRow[], roundId: string, from: Day, salary: number) {
  const rows = all.filter(({supersededAt}) => supersededAt === null)
  const later = rows.filter(({validFrom}) => (validFrom ?? '') > from)
  const nextOn = later.find((row) => isIncrease(row) && row.salaryRoundId !== roundId)?.validFrom ?? null
  const days = new Set([from, ...later.map(({validFrom}) => validFrom as Day).filter((day) => !nextOn || day < nextOn)])
  let due = salary
  const steps = [...days].map((validFrom): PayStep => {
    const other = rows.findLast((row) => row.validFrom === validFrom && row.salaryRoundId === null)
    const isSetApart = other !== undefined && !onlyRepeats(other, all, due)
    if (isSetApart) due = other.salary ?? 0
    return {validFrom, paid: holdingOn(rows, validFrom)?.salary ?? 0, due, isSetApart}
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

/** What the salaries that were typed after a result changed before its day. One that corrects a copying error changed no pay. */
export function arrearsBefore(all: readonly PayRow[], roundId: string, from: Day): MonthAmount[] {
  const rows = all.filter(({supersededAt}) => supersededAt === null)
  const result = rows.findLast((row) => isIncrease(row) && row.salaryRoundId === roundId)
  const since = rows.findLast((row) => isIncrease(row) && (row.validFrom ?? '') < from)?.validFrom ?? ''
  const isLate = ({id, validFrom, salaryRoundId}: PayRow) =>
    result !== undefined &&
    id > result.id &&
    salaryRoundId === null &&
    (validFrom ?? '') > since &&
    !all.some((other) => other.supersededAt !== null && other.validFrom === validFrom && other.id < result.id)
  const known = rows.filter((row) => !isLate(row))
  const salaryOn = (some: readonly PayRow[], day: Day) => holdingOn(some, day)?.salary
  return byMonth(rows.find(isLate)?.validFrom ?? from, addDays(from, -1), (day) => {
    const now = salaryOn(rows, day) ?? 0
    return now - (salaryOn(known, day) ?? now)
  })
}
