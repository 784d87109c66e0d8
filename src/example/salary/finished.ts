import type {Deps} from '#core'
import {idsOf} from '#lib'
import {answerLine} from '#modules/salary/line/line.actions.ts'
import {linesOfRound, type NamedLine} from '#modules/salary/line/line.store.ts'
import {reasonsOf} from '#modules/salary/line/line.ts'
import {settleRound} from '#modules/salary/order/settle.actions.ts'
import {publishRates, recordLetters, recordSentToPayer} from '#modules/salary/order/telling.actions.ts'
import {proposeForAll} from '#modules/salary/pool/pool.actions.ts'
import {recordScreening} from '#modules/salary/round/round.actions.ts'
import {ordersOfRound, rounds} from '#modules/salary/round/round.store.ts'
import {addDays, type Day} from '#thai'
import {actingOn} from '../acting.ts'
import {finishedRoundOn} from '../personnel/order-history.ts'
import {completeLeave, decidedAndIssued} from '../personnel/salary-orders.ts'
import {begun} from './steps.ts'

/** Whoever has no score, or a salary from a later order, was raised by his department. Students were away throughout. */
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
  const input = {answers: {isHere: false}, remark: 'กรมต้นสังกัดเป็นผู้สั่งเลื่อนในรอบนี้'}
  const away = {answers: {monthsServed: 0, monthsSuspended: 0}, remark: 'ลาศึกษาต่อตลอดครึ่งปี'}
  const isStudent = (line: NamedLine) => reasonsOf(line).includes('monthsServed') && !hasLater(line)
  await actingOn(deps, day)('hr-officer', async (tx, then) => {
    for (const line of lines)
      await answerLine(tx, then, line, {...(isStudent(line) ? away : input), poolId: line.poolId})
  })
}

export async function finishedRound(deps: Deps): Promise<void> {
  const effectiveOn = finishedRoundOn(deps.clock.today())
  const day = (days: number) => addDays(effectiveOn, days)
  const hr = (days: number) => actingOn(deps, day(days)).bind(null, 'hr-head')
  if (effectiveOn.endsWith('04-01')) await completeLeave(deps, day(20))
  const id = await begun(deps, day(25), 'ข้าราชการ')
  await leaveOut(deps, day(26), id, effectiveOn)
  await hr(26)((tx, then) => proposeForAll(tx, then, id, {reservePercent: 5, anew: false}))
  await hr(30)(async (tx, then) => {
    const screening = {screenedOn: day(30), screening: 'เห็นชอบร้อยละการเลื่อนเงินเดือนตามที่ฝ่ายเลขานุการเสนอ'}
    await recordScreening(tx, then, id, screening, (await rounds.locked(tx, id, null)).version)
    await settleRound(tx, then, id, 'กฎ ก.พ. ว่าด้วยการเลื่อนเงินเดือน พ.ศ. 2552')
  })
  await decidedAndIssued(deps, day(33), idsOf(await ordersOfRound(deps.db, id)))
  await hr(36)(async (tx, then) => {
    await publishRates(tx, then, id, tx.today)
    await recordLetters(tx, id, tx.today)
    await recordSentToPayer(tx, id, tx.today)
  })
}
