// The salary rounds of the example province: the last one is finished, and that of the government employees under way.
import type {Deps} from '#core'
import {pluckIds} from '#lib'
import {saveEligibilityAnswers} from '#modules/salary/line/line.actions.ts'
import {linesOfRound, type SalaryLineWithNames} from '#modules/salary/line/line.store.ts'
import {parseEligibilityReasons} from '#modules/salary/line/line.ts'
import {
  publishIncreaseRates,
  recordListSentToPayingOffice,
  recordSalaryLettersSent,
} from '#modules/salary/order/notification.actions.ts'
import {draftSalaryRoundOrders} from '#modules/salary/order/settle.actions.ts'
import {proposeRatesForAllPools} from '#modules/salary/pool/pool.actions.ts'
import {beginSalaryRound, recordScreening, setRoundConditions} from '#modules/salary/round/round.actions.ts'
import {ordersOfRound, requireSalaryProvince, salaryRoundEntity} from '#modules/salary/round/round.store.ts'
import {listStartableSalaryRounds} from '#modules/salary/round/round.ts'
import {salaryTables} from '#modules/salary/table/salary-table.store.ts'
import {defaultSalaryBases, payGroups} from '#modules/salary/table/salary-table.ts'
import {addDays, addMonths, type Day} from '#thai'
import {createBackdatedRunner} from '../acting.ts'
import {lastFinishedSalaryRoundDate} from '../personnel/order-history.ts'
import {approveAndIssueOrders, declareAllLeaveRecordsComplete} from '../personnel/salary-orders.ts'
import {roundsText as text} from './texts/index.ts'

const seedSalaryTable = (deps: Deps) =>
  createBackdatedRunner(deps, addMonths(deps.clock.today(), -9))('hr-head', async (tx) =>
    salaryTables.add(tx, 'edit', {
      unitId: (await requireSalaryProvince(tx.db, tx.ability)).id,
      validFrom: '2017-10-01',
      source: text.tableSource,
      levels: JSON.stringify(defaultSalaryBases.levels),
      groupMaxima: JSON.stringify(Object.fromEntries(payGroups.map((group, at) => [group, (30 + at * 10) * 100_000]))),
    }),
  )

/** Begins the latest possible round for a staff category on `day`, with HR's declarations. Returns the round's ID. */
const beginDemoRound = (deps: Deps, day: Day, staffKind: string): Promise<string> =>
  createBackdatedRunner(deps, day)('hr-head', async (tx, then) => {
    const key = listStartableSalaryRounds(day).find((each) => each.staffKind === staffKind)
    if (!key) throw new Error(`no round of ${staffKind}`)
    const id = await beginSalaryRound(tx, then, (await requireSalaryProvince(tx.db, tx.ability)).id, key)
    const {limitsWrittenOn, leaveTimesLimit, lateTimesLimit, committeeId, version} = await salaryRoundEntity.locked(
      tx,
      id,
      null,
    )
    const limits = {limitsWrittenOn, leaveTimesLimit, lateTimesLimit}
    await setRoundConditions(tx, then, id, {...limits, committeeId, postsDeclared: 1, conductDeclared: 1}, version)
    return id
  })

/**
 * Answers a round's open questions. Officials with no score, or with a salary from a later order, are marked as handled
 * by their parent department. Officials on study leave are marked as absent for the whole period.
 */
async function answerOpenQuestions(deps: Deps, day: Day, roundId: string, effectiveOn: Day): Promise<void> {
  const later = await deps.db
    .selectFrom('officialSalary')
    .select('officialId')
    .where('validFrom', '>=', addDays(effectiveOn, -1))
    .where('supersededAt', 'is', null)
    .execute()
  const hasLater = ({officialId}: SalaryLineWithNames) => later.some((row) => row.officialId === officialId)
  const lines = (await linesOfRound(deps.db, roundId)).filter(
    (line) => line.verdict === 'unanswered' || (line.verdict !== 'elsewhere' && hasLater(line)),
  )
  const input = {answers: {isHere: false}, remark: text.remarks.raisedByDepartment}
  const away = {answers: {monthsServed: 0, monthsSuspended: 0}, remark: text.remarks.onStudyLeave}
  const isStudent = (line: SalaryLineWithNames) =>
    parseEligibilityReasons(line).includes('monthsServed') && !hasLater(line)
  await createBackdatedRunner(deps, day)('hr-officer', async (tx, then) => {
    for (const line of lines)
      await saveEligibilityAnswers(tx, then, line, {...(isStudent(line) ? away : input), poolId: line.poolId})
  })
}

async function seedFinishedRound(deps: Deps): Promise<void> {
  const effectiveOn = lastFinishedSalaryRoundDate(deps.clock.today())
  const day = (days: number) => addDays(effectiveOn, days)
  const hr = (days: number) => createBackdatedRunner(deps, day(days)).bind(null, 'hr-head')
  if (effectiveOn.endsWith('04-01')) await declareAllLeaveRecordsComplete(deps, day(20))
  const id = await beginDemoRound(deps, day(25), 'ข้าราชการ')
  await answerOpenQuestions(deps, day(26), id, effectiveOn)
  await hr(26)((tx, then) => proposeRatesForAllPools(tx, then, id, {reservePercent: 5, anew: false}))
  await hr(30)(async (tx, then) => {
    const screening = {screenedOn: day(30), screening: text.screening}
    await recordScreening(tx, then, id, screening, (await salaryRoundEntity.locked(tx, id, null)).version)
    await draftSalaryRoundOrders(tx, then, id, text.legalBasis)
  })
  await approveAndIssueOrders(deps, day(33), pluckIds(await ordersOfRound(deps.db, id)))
  await hr(36)(async (tx, then) => {
    await publishIncreaseRates(tx, then, id, tx.today)
    await recordSalaryLettersSent(tx, id, tx.today)
    await recordListSentToPayingOffice(tx, id, tx.today)
  })
}

export async function demo(deps: Deps): Promise<void> {
  await seedSalaryTable(deps)
  await seedFinishedRound(deps)
  await beginDemoRound(deps, deps.clock.today(), 'พนักงานราชการ')
}
