import test from 'ava'
import {fixedDateClock} from '#lib'
import {engagements} from '#modules/audit/fieldwork/engagement/engagement.store.ts'
import type {EngagementTable} from '#modules/audit/fieldwork/engagement/tables.ts'
import {annualReports} from '#modules/audit/follow-up/annual-report/annual-report.store.ts'
import {runComplianceCheck} from '#modules/compliance'
import {idFromPath, postAndAssertAccepted, readPageJson} from '../../../support/modules/audit/audit-plans.ts'
import {setUpOpenedEngagement} from '../../../support/modules/audit/engagements.ts'
import {setUpAuditInFieldwork, writeFixtureInTransaction} from '../../../support/modules/audit/findings.ts'
import {evaluateRuleOnDays, readStoredRuleResult} from '../../../support/modules/compliance/rule-outcome.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'

const noted = {kind: 'obstruction', particulars: 'ไม่ส่งเอกสาร', arisesOn: '1/12/2569'}

for (const [kind, name] of Object.entries({
  obstruction: 'obstruction-reported',
  'accepted-risk': 'accepted-risk-taken-up',
}))
  test(`a referral to the governor of type ${kind} is shown as due until it is made, and remains a breach if it is made late`, async (t) => {
    const rule = `comptroller-general/${name}`
    const {deps, chief, address} = await setUpAuditInFieldwork(t)
    t.like(await readStoredRuleResult(deps, chief.client, rule), {outcome: 'not-applicable'})
    const list = await postAndAssertAccepted(t, chief, `${address}/referrals/new`, {...noted, kind})
    const [{edit}] = (await readPageJson(chief, list)).items
    t.like(await readStoredRuleResult(deps, chief.client, rule), {outcome: 'breached', mend: edit})
    await postAndAssertAccepted(t, chief, edit, {...noted, kind, settledOn: '10/1/2570', version: '1'})
    t.is((await chief.client.post(edit, {...noted, version: '1'})).status, 409)
    t.like(await readStoredRuleResult(deps, chief.client, rule), {outcome: 'breached', mend: edit})
    t.deepEqual(await evaluateRuleOnDays(deps, rule, '2026-11-30', '2026-12-05', '2027-01-09', '2027-01-10'), [
      'not-applicable',
      'due',
      'breached',
      'breached',
    ])
  })

test('an outside expert’s terms must be approved by the expert’s start date, and a mistaken entry can be withdrawn', async (t) => {
  const rule = 'comptroller-general/expert-terms-approved'
  const {deps, chief, address} = await setUpAuditInFieldwork(t)
  const list = await postAndAssertAccepted(t, chief, `${address}/referrals/new`, {
    ...noted,
    kind: 'expert',
    arisesOn: '1/2/2570',
  })
  await postAndAssertAccepted(t, chief, `${list}/new`, {...noted, kind: 'expert', settledOn: '2/12/2569'})
  t.deepEqual(await evaluateRuleOnDays(deps, rule, '2027-01-15'), ['breached', 'due'])
  t.deepEqual(await listHtmlValidationErrors((await chief.client.get(list)).text), [])
  await postAndAssertAccepted(t, chief, (await readPageJson(chief, list)).items[0].mistake, {reason: 'ผิดงาน'})
  t.deepEqual(await evaluateRuleOnDays(deps, rule, '2027-02-01', '2027-02-02'), ['due', 'breached'])
})

test('only the chief audit executive records a referral to the governor, its dates are validated, and the auditee cannot see it', async (t) => {
  const {chief, auditor, staff, agency, address, bring} = await setUpAuditInFieldwork(t)
  const add = `${address}/referrals/new`
  const wrong = async (more: object) =>
    Object.keys((await chief.client.postJson(add, {...noted, ...more})).json().error.fields).sort()
  t.deepEqual(await wrong({particulars: '', arisesOn: '16/1/2570', settledOn: '16/1/2570'}), [
    'arisesOn',
    'particulars',
    'settledOn',
  ])
  t.deepEqual(await wrong({settledOn: '30/11/2569'}), ['settledOn'])
  t.deepEqual(await wrong({letter: 'มห 1'}), ['settledOn'])
  t.is((await auditor.client.post(add, noted)).status, 403)
  const head = await staff('unit-head', 'คลังจังหวัด', {unitId: agency})
  t.is((await head.client.get(`${address}/referrals`)).status, 404)
  await bring({destroyedOn: '2027-01-15'})
  t.is((await chief.client.post(add, noted)).status, 404)
})

test('approving an annual plan creates the duties to carry it out and to submit the annual report', async (t) => {
  const carriedOut = 'comptroller-general/annual-plan-carried-out'
  const reported = 'comptroller-general/annual-report-made'
  const {deps, chief, unit, engagement} = await setUpOpenedEngagement(t)
  const put = (changes: Partial<EngagementTable>) =>
    writeFixtureInTransaction(deps, async (_, tx) =>
      engagements.change(tx, await engagements.locked(tx, idFromPath(engagement), null), changes, 'corrected'),
    )
  t.like(await readStoredRuleResult(deps, chief.client, carriedOut), {
    outcome: 'due',
    mend: `${engagement}/preparation`,
  })
  await put({fieldworkEndedOn: deps.clock.today()})
  t.like(await readStoredRuleResult(deps, chief.client, carriedOut), {outcome: 'met'})
  await put({fieldworkEndedOn: '2028-10-05', cancelledOn: '2028-10-09'})
  t.deepEqual(
    await evaluateRuleOnDays(deps, carriedOut, '2026-01-01', '2028-09-30', '2028-10-04', '2028-10-05', '2028-10-09'),
    ['not-applicable', 'due', 'breached', 'breached', 'breached'],
  )

  const note = (fiscalYear: number) =>
    writeFixtureInTransaction(deps, (_, tx) =>
      annualReports.insert(tx, {unitId: unit, fiscalYear, state: 'noted', notedOn: '2028-11-01'}),
    )
  t.like(await readStoredRuleResult(deps, chief.client, reported), {
    outcome: 'due',
    mend: '/audit/annual-reports/new?year=2570',
  })
  await note(2570)
  t.deepEqual(await evaluateRuleOnDays(deps, reported, '2028-12-29'), ['breached', 'due', 'due'])
  await note(2571)
  t.deepEqual(await evaluateRuleOnDays(deps, reported, '2028-12-30'), ['breached', 'met', 'due'])
})

test('a plan’s unfinished audits appear on the chief auditor’s Today page near and after the end of the fiscal year', async (t) => {
  const {deps, chief, governor} = await setUpOpenedEngagement(t)
  const shown = []
  for (const day of ['2028-07-15', '2028-09-15', '2028-10-15']) {
    Object.assign(deps.clock, fixedDateClock(day))
    await runComplianceCheck(deps)
    shown.push((await chief.client.get('/')).text.includes('ปฏิบัติงานตรวจสอบที่เหลือตามแผน'))
  }
  t.deepEqual(shown, [false, true, true])
  t.notRegex((await governor.client.get('/')).text, /ปฏิบัติงานตรวจสอบที่เหลือตามแผน/)
})
