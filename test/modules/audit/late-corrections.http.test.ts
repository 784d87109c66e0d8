import test from 'ava'
import {onceOf} from '../../support/database.ts'
import {watchForAuditTrailGaps} from '../../support/history/trail-gaps.ts'
import {resubmitForm} from '../../support/modules/audit/audit-corrections.ts'
import {setUpAuditOffice} from '../../support/modules/audit/audit-office.ts'
import {
  acknowledgeDecisionInput,
  idFromPath,
  postAndAssertAccepted,
  readPageJson,
} from '../../support/modules/audit/audit-plans.ts'
import {auditableInput, riskScoreInput} from '../../support/modules/audit/auditables.ts'
import {
  engagementLifecycleStages,
  loadEngagementState,
  setUpEngagementWithUsers,
} from '../../support/modules/audit/engagement-walk.ts'
import {setUpApprovedPlan} from '../../support/modules/audit/engagements.ts'
import {setUpAuditedAgency} from '../../support/modules/audit/follow-up.ts'

onceOf(test)(
  'risk scores, the audit universe and the planning criteria can be corrected after approval without changing the signed plan',
  async (t) => {
    const {chief, auditor, deps, plan, well, agency, propose} = await setUpApprovedPlan(t)
    await deps.db.updateTable('riskAssessment').set({completedOn: '2027-01-04'}).execute()
    const found = await watchForAuditTrailGaps(deps)
    const year = {year: '2571'}
    const page = () => readPageJson(chief, '/audit/risk?year=2571')
    const assessment = () => deps.db.selectFrom('riskAssessment').selectAll().executeTakeFirstOrThrow()
    const weights = {strategy: '0.60', operations: '0.10', finance: '0.10', compliance: '0.10', knowledge: '0.10'}
    const settle = (status: number, more = {}) =>
      resubmitForm(
        t,
        chief,
        '/audit/risk/basis?year=2571',
        {...weights, scale: '3', sources: 'province', ...more},
        status,
      )
    const signed = await readPageJson(chief, `${plan}/print`)
    const {correct} = await page()
    await settle(422)
    await resubmitForm(t, auditor, correct, year, 403)
    await resubmitForm(t, chief, correct, {...year, reason: ''}, 422)
    await resubmitForm(t, chief, correct, year)
    await resubmitForm(t, chief, correct, year, 409)
    t.is((await chief.client.post('/audit/risk/reopening/2571', {})).status, 409)
    await postAndAssertAccepted(t, auditor, `${well}/risk`, {...riskScoreInput('1'), strategy: '2'})
    await settle(422, {scale: '5'})
    await settle(303)
    const row = await deps.db
      .selectFrom('auditable')
      .selectAll()
      .where('id', '=', idFromPath(well))
      .executeTakeFirstOrThrow()
    t.is(row.risk, 230)
    await postAndAssertAccepted(t, auditor, well, auditableInput(agency, {name: 'ชื่อที่ถูก', version: String(row.version)}))
    await resubmitForm(t, chief, (await page()).conclude, year)
    t.like(await assessment(), {completedOn: '2027-01-04', correctingSince: null, summary: 'สองเรื่องเสี่ยงสูง'})
    t.deepEqual(await readPageJson(chief, `${plan}/print`), signed)
    await resubmitForm(t, chief, correct, year)
    await postAndAssertAccepted(t, chief, `${plan}/editions`, {reason: 'คะแนนเปลี่ยน'})
    await propose()
    t.like(await assessment(), {correctingSince: null})
    await resubmitForm(t, chief, correct, year, 409)
    t.deepEqual(found().unread, [])
  },
)

onceOf(test)(
  'a draft report can be withdrawn and reissued, and a working paper can get an addendum after closure',
  async (t) => {
    const office = await setUpEngagementWithUsers(t)
    const {engagement, deps, people} = office
    const {chief, auditor, contact} = people
    for (const {come} of engagementLifecycleStages.slice(0, 6)) await come(t, office)
    const found = await watchForAuditTrailGaps(deps)
    const notice = `/audits/${idFromPath(engagement)}`
    const [finding] = (await readPageJson(contact, notice)).findings
    await resubmitForm(t, auditor, `${engagement}/mistake`, {}, 403)
    await resubmitForm(t, chief, `${engagement}/mistake`)
    t.like(await loadEngagementState(office), {state: 'draft-report'})
    t.is((await contact.client.get(finding.href)).status, 404)
    t.regex((await contact.client.get(notice)).text, /ถอนร่างรายงานที่ส่งผิด/)
    const issue = {onDay: '15/1/2570', letter: 'ฉบับถูก', responseDueOn: '15/2/2570'}
    await resubmitForm(t, chief, `${engagement}/draft-report`, issue)
    t.regex((await chief.client.get(`${engagement}/report/draft-letter`)).text, /ฉบับถูก/)

    const paper = (await readPageJson(chief, `${engagement}/papers`)).items[0].href
    const addendum = {text: 'ยอดที่ถูกคือห้าพันบาท'}
    await resubmitForm(t, chief, `${paper}/addendum`, addendum, 409)
    for (const {come} of engagementLifecycleStages.slice(6)) await come(t, office)
    const {addAddendum, signatures, texts, badge} = await readPageJson(chief, paper)
    await resubmitForm(t, auditor, addAddendum, addendum, 403)
    await resubmitForm(t, chief, addAddendum, {}, 422)
    await resubmitForm(t, chief, addAddendum, addendum)
    t.like(await readPageJson(auditor, paper), {signatures, texts, badge, addenda: [addendum], addAddendum: null})
    t.regex((await auditor.client.get(`${paper}/print`)).text, /ยอดที่ถูกคือห้าพันบาท/)
    t.deepEqual(found().unread, [])
  },
)

test('a draft report cannot be withdrawn once the auditee has responded', async (t) => {
  const {chief, address, issued, answered} = await setUpAuditedAgency(t)
  await answered(await issued())
  t.regex(await resubmitForm(t, chief, `${address}/mistake`, {}, 409), /ข้อตรวจพบแต่ละข้อ/)
})

test('an annual report for the wrong year can be discarded, unless the governor has taken note of it', async (t) => {
  const {chief, governor} = await setUpAuditOffice(t)
  const begin = () => postAndAssertAccepted(t, chief, '/audit/annual-reports', {year: '2570'})
  const wrong = await begin()
  await resubmitForm(t, governor, `${wrong}/removal`, {}, 403)
  await resubmitForm(t, chief, (await readPageJson(chief, wrong)).discard)
  t.is((await chief.client.get(wrong)).status, 404)
  const report = await begin()
  const parts = {significantRisks: 'ก', fraudRisk: 'ก', complaintSystem: 'ก', financialControl: 'ก', lawsuits: 'ก'}
  await resubmitForm(t, chief, `${report}/edit`, {...parts, overview: 'ก'})
  const decision = await postAndAssertAccepted(t, chief, `${report}/proposal`, {route: 'governor', note: ''})
  await postAndAssertAccepted(t, governor, `${decision}/signature`, acknowledgeDecisionInput)
  await resubmitForm(t, chief, `${report}/revision`)
  await resubmitForm(t, chief, `${report}/removal`, {}, 409)
})
