// The salary rounds of the example province: the last one is finished, and that of the government employees under way.
import type {Deps} from '#core'
import {idsOf} from '#lib'
import {answerLine} from '#modules/salary/line/line.actions.ts'
import {linesOfRound, type NamedLine} from '#modules/salary/line/line.store.ts'
import {reasonsOf} from '#modules/salary/line/line.ts'
import {settleRound} from '#modules/salary/order/settle.actions.ts'
import {publishRates, recordLetters, recordSentToPayer} from '#modules/salary/order/telling.actions.ts'
import {proposeForAll} from '#modules/salary/pool/pool.actions.ts'
import {beginRound, recordScreening, setConditions} from '#modules/salary/round/round.actions.ts'
import {ordersOfRound, ownProvince, rounds} from '#modules/salary/round/round.store.ts'
import {roundsThatCanBegin} from '#modules/salary/round/round.ts'
import {salaryTables} from '#modules/salary/table/salary-table.store.ts'
import {payGroups, shippedBases} from '#modules/salary/table/salary-table.ts'
import {addDays, addMonths, type Day} from '#thai'
import {actingOn} from '../acting.ts'
import {finishedRoundOn} from '../personnel/order-history.ts'
import {completeLeave, decidedAndIssued} from '../personnel/salary-orders.ts'
import {roundsText as text} from './texts/index.ts'

const confirmedTable = (deps: Deps) =>
  actingOn(deps, addMonths(deps.clock.today(), -9))('hr-head', async (tx) =>
    salaryTables.add(tx, 'edit', {
      unitId: (await ownProvince(tx.db, tx.ability)).id,
      validFrom: '2017-10-01',
      source: text.tableSource,
      levels: JSON.stringify(shippedBases.levels),
      groupMaxima: JSON.stringify(Object.fromEntries(payGroups.map((group, at) => [group, (30 + at * 10) * 100_000]))),
    }),
  )

/** Begins the latest possible round for a staff category on `day`, with HR's declarations. Returns the round's ID. */
const begun = (deps: Deps, day: Day, staffKind: string): Promise<string> =>
  actingOn(deps, day)('hr-head', async (tx, then) => {
    const key = roundsThatCanBegin(day).find((each) => each.staffKind === staffKind)
    if (!key) throw new Error(`no round of ${staffKind}`)
    const id = await beginRound(tx, then, (await ownProvince(tx.db, tx.ability)).id, key)
    const {limitsWrittenOn, leaveTimesLimit, lateTimesLimit, committeeId, version} = await rounds.locked(tx, id, null)
    const limits = {limitsWrittenOn, leaveTimesLimit, lateTimesLimit}
    await setConditions(tx, then, id, {...limits, committeeId, postsDeclared: 1, conductDeclared: 1}, version)
    return id
  })

/**
 * Answers a round's open questions. Officials with no score, or with a salary from a later order, are marked as handled
 * by their parent department. Officials on study leave are marked as absent for the whole period.
 */
async function leaveOut(deps: Deps, day: Day, roundId: string, effectiveOn: Day): Promise<void> {
  const later = await deps.db
    .selectFrom('officialSalary')
    .select('officialId')
    .where('validFrom', '>=', addDays(effectiveOn, -1))
    .where('supersededAt', 'is', null)
    .execute()
  const hasLater = ({officialId}: NamedLine) => later.some((row) => row.officialId === officialId)
  const lines = (await linesOfRound(deps.db, roundId)).filter(
    (line) => line.verdict === 'unanswered' || (line.verdict !== 'elsewhere' && hasLater(line)),
  )
  const input = {answers: {isHere: false}, remark: text.remarks.raisedByDepartment}
  const away = {answers: {monthsServed: 0, monthsSuspended: 0}, remark: text.remarks.onStudyLeave}
  const isStudent = (line: NamedLine) => reasonsOf(line).includes('monthsServed') && !hasLater(line)
  await actingOn(deps, day)('hr-officer', async (tx, then) => {
    for (const line of lines)
      await answerLine(tx, then, line, {...(isStudent(line) ? away : input), poolId: line.poolId})
  })
}

async function finishedRound(deps: Deps): Promise<void> {
  const effectiveOn = finishedRoundOn(deps.clock.today())
  const day = (days: number) => addDays(effectiveOn, days)
  const hr = (days: number) => actingOn(deps, day(days)).bind(null, 'hr-head')
  if (effectiveOn.endsWith('04-01')) await completeLeave(deps, day(20))
  const id = await begun(deps, day(25), 'ข้าราชการ')
  await leaveOut(deps, day(26), id, effectiveOn)
  await hr(26)((tx, then) => proposeForAll(tx, then, id, {reservePercent: 5, anew: false}))
  await hr(30)(async (tx, then) => {
    const screening = {screenedOn: day(30), screening: text.screening}
    await recordScreening(tx, then, id, screening, (await rounds.locked(tx, id, null)).version)
    await settleRound(tx, then, id, text.legalBasis)
  })
  await decidedAndIssued(deps, day(33), idsOf(await ordersOfRound(deps.db, id)))
  await hr(36)(async (tx, then) => {
    await publishRates(tx, then, id, tx.today)
    await recordLetters(tx, id, tx.today)
    await recordSentToPayer(tx, id, tx.today)
  })
}

export async function demo(deps: Deps): Promise<void> {
  await confirmedTable(deps)
  await finishedRound(deps)
  await begun(deps, deps.clock.today(), 'พนักงานราชการ')
}
