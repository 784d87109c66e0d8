// Recalculates salary results from the current records, at the percentages that were decided.
import {type Deps, hasChangedFields, type Reader} from '#core'
import {readJson} from '#lib'
import {addDays, type Day} from '#thai'
import type {SalaryIncrease} from '../increase.ts'
import {loadSalaryLaw} from '../law.ts'
import type {SalaryLineWithNames} from '../line/line.store.ts'
import {deriveLineColumns, parseSalaryFactsFromPersonnelFile, type SalaryFactsFromPersonnelFile} from '../line/line.ts'
import {loadOfficialFactsForRound} from '../line/read-records.ts'
import {calculateIncreaseAtPercent, parsePoolRatesAndReserve, rateCellKey, toIncreaseAmounts} from '../pool/pool.ts'
import {loadEligibilityContext} from '../round/changes.ts'
import {listRoundPools} from '../round/round.store.ts'
import {salaryRoundDates} from '../round/round.ts'
import type {SalaryRoundTable} from '../tables.ts'
import {increaseEffectiveDate, type SalaryResult} from './order.ts'
import {loadPayrollStatus, loadSalaryHistoryRows, type PendingAmendedSalaries} from './pay.store.ts'
import {
  buildSalaryTimeline,
  calculateEarlierArrears,
  findRowValidOn,
  isAnnualRetirementDate,
  prorateByMonth,
} from './pay-plan.ts'

/**
 * Adds to each result the official's salary history, and the salaries that are due in each period after the increase.
 */
export async function addSalaryTimelines<Each extends {line: SalaryLineWithNames; increase: SalaryIncrease}>(
  db: Reader,
  round: SalaryRoundTable,
  results: readonly Each[],
): Promise<(Each & SalaryResult)[]> {
  const all = await loadSalaryHistoryRows(
    db,
    results.map(({line}) => line.officialId),
    salaryRoundDates(round).to,
  )
  return results.map((each) => {
    const {line, increase} = each
    const only = {id: '', validFrom: null, salary: line.salary, supersededAt: null, action: null, salaryRoundId: null}
    const rows = all.get(line.officialId) ?? [only]
    return {
      ...each,
      rows,
      ...buildSalaryTimeline(rows, round.id, increaseEffectiveDate(round, line), (line.salary ?? 0) + increase.raised),
    }
  })
}

/**
 * Merges the data stored when an official's increase was calculated with the current data. If a value is no longer
 * available, the stored value is used. For example, appraisals are destroyed after some years, and that must not change
 * an issued increase.
 */
function mergeCurrentRecords(line: SalaryLineWithNames, now: string | undefined, isElsewhere: boolean): string {
  if (now === line.recorded) return now
  const before = parseSalaryFactsFromPersonnelFile(line)
  // When an official transferred elsewhere, older releases amended the salary order to say that the official had left
  // service. Keep that status, so that the order is not amended a second time just to change its wording.
  const isAmended = before.ends === 'left' && line.state === 'ordered'
  if (now === undefined && isElsewhere && !isAmended)
    return JSON.stringify({...before, isHere: false, servedElsewhere: true, payroll: 0})
  if (now === undefined) return JSON.stringify({...before, ends: 'left', payroll: 0})
  if (line.state !== 'ordered' && line.edition === 1) return now
  const after = readJson<SalaryFactsFromPersonnelFile>(now)
  after.score ??= before.score
  after.grade ??= before.grade
  // An agency's leave summary may give the days of leave but not the number of times, or the reverse. Earlier releases
  // filled the gap from leave forms. Keep the number that they stored, as long as the other number is unchanged.
  const pair = ['leaveDays', 'leaveTimes'] as const
  if (!after.leaveContradictions && pair.some((name) => after[name] && after[name] === before[name]))
    for (const name of pair) after[name] ??= before[name]
  for (const name of ['leaveDays', 'leaveTimes', 'lateTimes', 'unexcusedAbsenceDays'] as const)
    if (before[name] === 0 && !after.leaveContradictions) after[name] ??= 0
  return JSON.stringify(after)
}

/**
 * Reloads the personnel data from which these salary increases were calculated. Returns a function that gives the
 * up-to-date value of a salary line's `recorded` column.
 */
export async function loadCurrentSalaryFactsLookup(
  db: Reader,
  round: SalaryRoundTable,
  lines: SalaryLineWithNames[],
  planned?: PendingAmendedSalaries,
) {
  const {people, elsewhere} = await loadOfficialFactsForRound(
    db,
    round,
    lines.map(({officialId}) => officialId),
    planned,
  )
  const records = new Map(people.map(({officialId, recorded}) => [officialId, recorded]))
  return (line: SalaryLineWithNames): string =>
    mergeCurrentRecords(line, records.get(line.officialId), elsewhere.has(line.officialId))
}

/**
 * Recalculates officials' salary increases from their current records. In each result, `was` is the line before
 * recalculation. `lacksRate` means that the budget pool has no increase percentage for the official's current position
 * type and rating.
 */
export async function recalculateSalaryLines(
  deps: Deps,
  db: Reader,
  round: SalaryRoundTable,
  lines: SalaryLineWithNames[],
  planned?: PendingAmendedSalaries,
) {
  if (lines.length === 0) return []
  const currentRecord = await loadCurrentSalaryFactsLookup(db, round, lines, planned)
  const judging = await loadEligibilityContext(deps, db, round)
  const law = await loadSalaryLaw(deps, db, round)
  const rates = new Map(
    (await listRoundPools(db, round.id)).map((pool) => [pool.id, parsePoolRatesAndReserve(pool).rates]),
  )
  const results = lines.map((was) => {
    const recorded = currentRecord(was)
    const now = deriveLineColumns({recorded, answers: was.answers}, judging)
    const line = {...was, recorded, ...now}
    const percent = line.verdict === 'eligible' ? (line.ownPercent ?? rates.get(line.poolId)?.[rateCellKey(line)]) : 0
    const stays = percent === was.percent && !hasChangedFields(was, now)
    const increase = stays ? toIncreaseAmounts(was) : calculateIncreaseAtPercent(line, percent ?? 0, law)
    return {was, line, increase, stays, lacksRate: percent === undefined}
  })
  return addSalaryTimelines(db, round, results)
}

export type RecalculatedResult = Awaited<ReturnType<typeof recalculateSalaryLines>>[number]

/**
 * Returns functions that calculate an amendment's arrears of salary and special pay up to a date. A retiring official
 * gets none, because the last increase counts only for the pension.
 */
export async function loadArrearsCalculator(
  deps: Deps,
  db: Reader,
  round: SalaryRoundTable,
  results: readonly SalaryResult[],
) {
  const {paidShare} = await loadPayrollStatus(
    deps,
    db,
    results.map(({line}) => line.officialId),
    round.effectiveOn,
  )
  const owed = (
    {officialId, retires}: SalaryLineWithNames,
    last: Day,
    until: Day,
    differenceOn: (day: Day) => number,
  ) =>
    prorateByMonth(round.effectiveOn, last < until ? last : until, (day) =>
      retires ? 0 : paidShare(officialId, day) * differenceOn(day),
    )
  return {
    salary: ({line, rows, steps, nextOn}: SalaryResult, until: Day) => ({
      arrears: owed(line, nextOn && !isAnnualRetirementDate(nextOn) ? addDays(nextOn, -1) : until, until, (day) => {
        const {due = 0, paid = 0} = findRowValidOn(steps, day) ?? {}
        return due - paid
      }),
      arrearsBefore: calculateEarlierArrears(rows, round.id, increaseEffectiveDate(round, line)),
    }),
    special: ({line, increase}: SalaryResult, until: Day, paid: number) => ({
      arrears: owed(line, salaryRoundDates(round).paidUntil, until, () => increase.specialPay - paid),
    }),
  }
}
