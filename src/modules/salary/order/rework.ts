// Recalculates salary results from the current records, at the percentages that were decided.
import {type Deps, differs, type Reader} from '#core'
import {readJson} from '#lib'
import {addDays, type Day} from '#thai'
import type {Increase} from '../increase.ts'
import {lawOf} from '../law.ts'
import type {NamedLine} from '../line/line.store.ts'
import {judged, type Recorded, recordedOf} from '../line/line.ts'
import {readRecords} from '../line/read-records.ts'
import {cellOf, increaseAt, orderedIncrease, termsOf} from '../pool/pool.ts'
import {judgingOf} from '../round/changes.ts'
import {poolsOf} from '../round/round.store.ts'
import {daysOf} from '../round/round.ts'
import type {SalaryRoundTable} from '../tables.ts'
import {firstDayOf, type Result} from './order.ts'
import {type Planned, paidDays, payRowsOf} from './pay.store.ts'
import {arrearsBefore, byMonth, holdingOn, isRetiringDay, payPlan} from './pay-plan.ts'

/** Adds to each result the official's salary rows and the pay plan that follows from the increase. */
export async function withPay<Each extends {line: NamedLine; increase: Increase}>(
  db: Reader,
  round: SalaryRoundTable,
  results: readonly Each[],
): Promise<(Each & Result)[]> {
  const all = await payRowsOf(
    db,
    results.map(({line}) => line.officialId),
    daysOf(round).to,
  )
  return results.map((each) => {
    const {line, increase} = each
    const only = {id: '', validFrom: null, salary: line.salary, supersededAt: null, action: null, salaryRoundId: null}
    const rows = all.get(line.officialId) ?? [only]
    return {...each, rows, ...payPlan(rows, round.id, firstDayOf(round, line), (line.salary ?? 0) + increase.raised)}
  })
}

/**
 * Merges a line's frozen records with the current records. A figure that has disappeared must not change an order:
 * appraisals, for example, are destroyed after some years.
 */
function recordedNow(line: NamedLine, now: string | undefined, isElsewhere: boolean): string {
  if (now === line.recorded) return now
  const before = recordedOf(line)
  // Older releases amended a transfer as if the official had left service. Such an order is not amended again merely
  // for its wording.
  const isAmended = before.ends === 'left' && line.state === 'ordered'
  if (now === undefined && isElsewhere && !isAmended)
    return JSON.stringify({...before, isHere: false, servedElsewhere: true, payroll: 0})
  if (now === undefined) return JSON.stringify({...before, ends: 'left', payroll: 0})
  if (line.state !== 'ordered' && line.edition === 1) return now
  const after = readJson<Recorded>(now)
  after.score ??= before.score
  after.grade ??= before.grade
  // Older releases took leave days or leave times from the leave forms if an agency's total lacked one of them, so that
  // figure is kept.
  const pair = ['leaveDays', 'leaveTimes'] as const
  if (!after.leaveContradictions && pair.some((name) => after[name] && after[name] === before[name]))
    for (const name of pair) after[name] ??= before[name]
  for (const name of ['leaveDays', 'leaveTimes', 'lateTimes', 'unexcusedAbsenceDays'] as const)
    if (before[name] === 0 && !after.leaveContradictions) after[name] ??= 0
  return JSON.stringify(after)
}

/** Reads the records of these lines again. Returns a function that gives a line's `recorded` as it would be today. */
export async function readCurrentRecords(db: Reader, round: SalaryRoundTable, lines: NamedLine[], planned?: Planned) {
  const {people, elsewhere} = await readRecords(
    db,
    round,
    lines.map(({officialId}) => officialId),
    planned,
  )
  const records = new Map(people.map(({officialId, recorded}) => [officialId, recorded]))
  return (line: NamedLine): string => recordedNow(line, records.get(line.officialId), elsewhere.has(line.officialId))
}

/**
 * Recalculates lines from the current records. In each result, `was` is the input line, and `lacksRate` means that the
 * pool has no percentage for the official's current position type and rating.
 */
export async function rework(deps: Deps, db: Reader, round: SalaryRoundTable, lines: NamedLine[], planned?: Planned) {
  if (lines.length === 0) return []
  const currentRecord = await readCurrentRecords(db, round, lines, planned)
  const judging = await judgingOf(deps, db, round)
  const law = await lawOf(deps, db, round)
  const rates = new Map((await poolsOf(db, round.id)).map((pool) => [pool.id, termsOf(pool).rates]))
  const results = lines.map((was) => {
    const recorded = currentRecord(was)
    const now = judged({recorded, answers: was.answers}, judging)
    const line = {...was, recorded, ...now}
    const percent = line.verdict === 'eligible' ? (line.ownPercent ?? rates.get(line.poolId)?.[cellOf(line)]) : 0
    const stays = percent === was.percent && !differs(was, now)
    const increase = stays ? orderedIncrease(was) : increaseAt(line, percent ?? 0, law)
    return {was, line, increase, stays, lacksRate: percent === undefined}
  })
  return withPay(db, round, results)
}

export type Reworked = Awaited<ReturnType<typeof rework>>[number]

/**
 * Returns functions that calculate an amendment's arrears of salary and special pay up to a date. A retiring official
 * gets none, because the last increase counts only for the pension.
 */
export async function arrearsOf(db: Reader, round: SalaryRoundTable, results: readonly Result[]) {
  const {isPaid} = await paidDays(
    db,
    results.map(({line}) => line.officialId),
  )
  const owed = ({officialId, retires}: NamedLine, last: Day, until: Day, differenceOn: (day: Day) => number) =>
    byMonth(round.effectiveOn, last < until ? last : until, (day) =>
      retires || !isPaid(officialId, day) ? 0 : differenceOn(day),
    )
  return {
    salary: ({line, rows, steps, nextOn}: Result, until: Day) => ({
      arrears: owed(line, nextOn && !isRetiringDay(nextOn) ? addDays(nextOn, -1) : until, until, (day) => {
        const {due = 0, paid = 0} = holdingOn(steps, day) ?? {}
        return due - paid
      }),
      arrearsBefore: arrearsBefore(rows, round.id, firstDayOf(round, line)),
    }),
    special: ({line, increase}: Result, until: Day, paid: number) => ({
      arrears: owed(line, daysOf(round).paidUntil, until, () => increase.specialPay - paid),
    }),
  }
}
