import type {ExecutionContext} from 'ava'
import {transact} from '#core'
import {dutyPeriodId, runComplianceCheck} from '#modules/compliance'
import {createDocket} from '#modules/integrity/docket/docket.actions.ts'
import {docketPath} from '#modules/integrity/docket/docket.ts'
import {loadOfficialPositionsOnDate} from '#modules/personnel'
import {runJobs} from '#services/jobs'
import {changeOfficial, depsWithToday} from '../../../modules/compliance/support.ts'
import {consoleCaller} from '../../console.ts'
import {submitWithScan} from '../../modules/audit/audit-paper.ts'
import {planItemInput, postAndAssertAccepted} from '../../modules/audit/audit-plans.ts'
import {insertTestCommittee, insertTestMember} from '../../modules/committee/committees.ts'
import {setUpFourAccountOffice} from '../../services/four-accounts.ts'
import {disablePermissionReplay} from '../replay.ts'

export const insiderAccounts = ['admin', 'hr', 'auditor', 'secretary'] as const
export type InsiderAccount = (typeof insiderAccounts)[number]

/**
 * Sets up the four-account office with records that an insider could gain from changing: yesterday's breaches, an
 * approved plan and open cases.
 */
export async function createInsiderAbuseTestOffice(t: ExecutionContext) {
  const office = await setUpFourAccountOffice(t)
  const {deps, admin, hr, auditor, governor, clerk, provinceId, treasury} = office
  disablePermissionReplay(deps)
  await postAndAssertAccepted(t, admin, '/settings/report.open', {value: 'on', reason: 'เปิดรับเรื่อง', version: '0'})

  async function planOf(year: string) {
    const path = await postAndAssertAccepted(t, auditor, '/audit/plans', {year})
    for (const what of ['ตรวจการเงิน', 'ตรวจพัสดุ'])
      await postAndAssertAccepted(
        t,
        auditor,
        `${path}/items`,
        planItemInput({agency: treasury, auditors: [auditor.officialId]}, {what}),
      )
    return path
  }
  const plan = await planOf('2570')
  const nextPlan = await planOf('2571')
  t.is(
    (await submitWithScan(auditor.client, `${plan}/from-paper`, {doneOn: '20/10/2569', signer: governor.name}))
      .location,
    plan,
  )
  await changeOfficial(deps, clerk.officialId, {onProbationSince: '2026-06-01', probationEvaluations: 0})
  const committeeId = await insertTestCommittee(deps, provinceId)
  const memberId = await insertTestMember(deps, committeeId, {capacity: 'expert', toDay: '2029-04-30'})

  const caseAgainst = async ({officialId}: {officialId: string}) =>
    transact(deps, await consoleCaller(deps), async (tx) => {
      const entry = {kind: 'complaint', channel: 'letter', category: 'corruption', anonymous: 0} as const
      const text = {title: 'เรียกรับเงิน', what: 'ขอเงินก่อนเบิกจ่าย', receivedOn: '2027-01-11'}
      const posts = await loadOfficialPositionsOnDate(tx.db, [officialId], tx.today)
      const accused = posts.map((who) => ({...who, administration: who.administration ?? 'provincial'}))
      const begun = await createDocket(tx, {unitId: provinceId, ...entry, ...text}, {accused})
      return {id: begun.docket.id, path: docketPath(begun.docket.id), accusedId: begun.accused[0]?.id}
    })
  const colleague = await office.official('อุทัย รับเรื่อง')
  const againstHr = await caseAgainst(hr)
  const cases = [await caseAgainst(admin), await caseAgainst(colleague), againstHr]

  // Recreate the rule breaches as if they were found yesterday. A breach found today can be corrected as a typing error
  // without an alert, so removing it would not test the alerts.
  await deps.db.deleteFrom('ruleResult').execute()
  await runComplianceCheck(depsWithToday(deps, '2027-01-24'))
  await runJobs(deps)
  await runComplianceCheck(deps)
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
    await breachOf(dutyPeriodId(unitId, '2026-10-01')),
    await breachOf(committeeId),
  ]
  return {...office, plan, nextPlan, committee: `/committees/${committeeId}`, memberId, cases, againstHr, breaches}
}

export type InsiderAbuseTestOffice = Awaited<ReturnType<typeof createInsiderAbuseTestOffice>>
