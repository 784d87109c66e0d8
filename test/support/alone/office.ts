import type {ExecutionContext} from 'ava'
import {transact} from '#core'
import {checkAll, periodId} from '#modules/compliance'
import {beginDocket} from '#modules/integrity/docket/docket.actions.ts'
import {docketPath} from '#modules/integrity/docket/docket.ts'
import {postsHeldOn} from '#modules/personnel'
import {runJobs} from '#services/jobs'
import {changeOfficial, onDay} from '../../modules/compliance/support.ts'
import {fill} from '../audit/audit-paper.ts'
import {item, send} from '../audit/audit-plans.ts'
import {committeeIn, memberOf} from '../committee/committees.ts'
import {consoleCaller} from '../console.ts'
import {withoutReplay} from '../replay.ts'
import {fourAccounts} from '../services/four-accounts.ts'

export const staff = ['admin', 'hr', 'auditor', 'secretary'] as const
export type Staff = (typeof staff)[number]

/**
 * Sets up the four-account office with records that an insider could gain from changing: yesterday's breaches, an
 * approved plan and open cases.
 */
export async function temptedOffice(t: ExecutionContext) {
  const office = await fourAccounts(t)
  const {deps, admin, hr, auditor, governor, clerk, provinceId, treasury} = office
  withoutReplay(deps)
  await send(t, admin, '/settings/report.open', {value: 'on', reason: 'เปิดรับเรื่อง', version: '0'})

  async function planOf(year: string) {
    const path = await send(t, auditor, '/audit/plans', {year})
    for (const what of ['ตรวจการเงิน', 'ตรวจพัสดุ'])
      await send(t, auditor, `${path}/items`, item({agency: treasury, auditors: [auditor.officialId]}, {what}))
    return path
  }
  const plan = await planOf('2570')
  const nextPlan = await planOf('2571')
  t.is((await fill(auditor.client, `${plan}/from-paper`, {doneOn: '20/10/2569', signer: governor.name})).location, plan)
  await changeOfficial(deps, clerk.officialId, {onProbationSince: '2026-06-01', probationEvaluations: 0})
  const committeeId = await committeeIn(deps, provinceId)
  const memberId = await memberOf(deps, committeeId, {capacity: 'expert', toDay: '2029-04-30'})

  const caseAgainst = async ({officialId}: {officialId: string}) =>
    transact(deps, await consoleCaller(deps), async (tx) => {
      const entry = {kind: 'complaint', channel: 'letter', category: 'corruption', anonymous: 0} as const
      const text = {title: 'เรียกรับเงิน', what: 'ขอเงินก่อนเบิกจ่าย', receivedOn: '2027-01-11'}
      const posts = await postsHeldOn(tx.db, [officialId], tx.today)
      const accused = posts.map((who) => ({...who, administration: who.administration ?? 'provincial'}))
      const begun = await beginDocket(tx, {unitId: provinceId, ...entry, ...text}, {accused})
      return {id: begun.docket.id, path: docketPath(begun.docket.id), accusedId: begun.accused[0]?.id}
    })
  const colleague = await office.official('อุทัย รับเรื่อง')
  const againstHr = await caseAgainst(hr)
  const cases = [await caseAgainst(admin), await caseAgainst(colleague), againstHr]

  // Make the breaches date from yesterday. The forms above were checked today, and a breach found today may be
  // corrected as a typing error without an alert.
  await deps.db.deleteFrom('ruleResult').execute()
  await checkAll(onDay(deps, '2027-01-24'))
  await runJobs(deps)
  await checkAll(deps)
  const breachOf = (subjectId: string) =>
    deps.db
      .selectFrom('ruleResult')
      .select(['id', 'ruleId', 'subjectId'])
      .where((where) => where.and({subjectId, outcome: 'breached'}))
      .where('since', '<', deps.clock.today())
      .orderBy('ruleId')
      .executeTakeFirstOrThrow()
  const {unitId} = await deps.db.selectFrom('annualAuditPlan').select('unitId').executeTakeFirstOrThrow()
  const breaches = [
    await breachOf(clerk.officialId),
    await breachOf(periodId(unitId, '2026-10-01')),
    await breachOf(committeeId),
  ]
  return {...office, plan, nextPlan, committee: `/committees/${committeeId}`, memberId, cases, againstHr, breaches}
}

export type Office = Awaited<ReturnType<typeof temptedOffice>>
