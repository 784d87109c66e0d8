import test from 'ava'
import {resend} from '../../support/audit/audit-corrections.ts'
import {auditOffice} from '../../support/audit/audit-office.ts'
import {idIn, read, send, takenNote} from '../../support/audit/audit-plans.ts'
import {scores, thing} from '../../support/audit/auditables.ts'
import {engagementOffice, stages, stateOf} from '../../support/audit/engagement-walk.ts'
import {approvedItem} from '../../support/audit/engagements.ts'
import {auditedAgency} from '../../support/audit/follow-up.ts'
import {onceOf} from '../../support/database.ts'
import {watchWrites} from '../../support/written.ts'

onceOf(test)('risk scores, the audit universe and the planning criteria can be corrected after approval without changing the signed plan', async (t) => {
  const {chief, auditor, deps, plan, well, agency, propose} = await approvedItem(t)
  await deps.db.updateTable('riskAssessment').set({completedOn: '2027-01-04'}).execute()
  const found = await watchWrites(deps)
  const year = {year: '2571'}
  const page = () => read(chief, '/audit/risk?year=2571')
  const assessment = () => deps.db.selectFrom('riskAssessment').selectAll().executeTakeFirstOrThrow()
  const weights = {strategy: '0.60', operations: '0.10', finance: '0.10', compliance: '0.10', knowledge: '0.10'}
  const settle = (status: number, more = {}) =>
    resend(t, chief, '/audit/risk/basis?year=2571', {...weights, scale: '3', sources: 'province', ...more}, status)
  const signed = await read(chief, `${plan}/print`)
  const {correct} = await page()
  await settle(422)
  await resend(t, auditor, correct, year, 403)
  await resend(t, chief, correct, {...year, reason: ''}, 422)
  await resend(t, chief, correct, year)
  await resend(t, chief, correct, year, 409)
  t.is((await chief.client.post('/audit/risk/reopening/2571', {})).status, 409)
  await send(t, auditor, `${well}/risk`, {...scores('1'), strategy: '2'})
  await settle(422, {scale: '5'})
  await settle(303)
  const row = await deps.db.selectFrom('auditable').selectAll().where('id', '=', idIn(well)).executeTakeFirstOrThrow()
  t.is(row.risk, 230)
  await send(t, auditor, well, thing(agency, {name: 'ชื่อที่ถูก', version: String(row.version)}))
  await resend(t, chief, (await page()).conclude, year)
  t.like(await assessment(), {completedOn: '2027-01-04', correctingSince: null, summary: 'สองเรื่องเสี่ยงสูง'})
  t.deepEqual(await read(chief, `${plan}/print`), signed)
  await resend(t, chief, correct, year)
  await send(t, chief, `${plan}/editions`, {reason: 'คะแนนเปลี่ยน'})
  await propose()
  t.like(await assessment(), {correctingSince: null})
  await resend(t, chief, correct, year, 409)
  t.deepEqual(found().unread, [])
})

onceOf(test)('a draft report can be withdrawn and reissued, and a working paper can get an addendum after closure', async (t) => {
  const office = await engagementOffice(t)
  const {engagement, deps, people} = office
  const {chief, auditor, contact} = people
  for (const {come} of stages.slice(0, 6)) await come(t, office)
  const found = await watchWrites(deps)
  const notice = `/audits/${idIn(engagement)}`
  const [finding] = (await read(contact, notice)).findings
  await resend(t, auditor, `${engagement}/mistake`, {}, 403)
  await resend(t, chief, `${engagement}/mistake`)
  t.like(await stateOf(office), {state: 'draft-report'})
  t.is((await contact.client.get(finding.href)).status, 404)
  t.regex((await contact.client.get(notice)).text, /ถอนร่างรายงานที่ส่งผิด/)
  const issue = {onDay: '15/1/2570', letter: 'ฉบับถูก', responseDueOn: '15/2/2570'}
  await resend(t, chief, `${engagement}/draft-report`, issue)
  t.regex((await chief.client.get(`${engagement}/report/draft-letter`)).text, /ฉบับถูก/)

  const paper = (await read(chief, `${engagement}/papers`)).items[0].href
  const addendum = {text: 'ยอดที่ถูกคือห้าพันบาท'}
  await resend(t, chief, `${paper}/addendum`, addendum, 409)
  for (const {come} of stages.slice(6)) await come(t, office)
  const {addAddendum, signatures, texts, badge} = await read(chief, paper)
  await resend(t, auditor, addAddendum, addendum, 403)
  await resend(t, chief, addAddendum, {}, 422)
  await resend(t, chief, addAddendum, addendum)
  t.like(await read(auditor, paper), {signatures, texts, badge, addenda: [addendum], addAddendum: null})
  t.regex((await auditor.client.get(`${paper}/print`)).text, /ยอดที่ถูกคือห้าพันบาท/)
  t.deepEqual(found().unread, [])
})

test('a draft report cannot be withdrawn once the auditee has responded', async (t) => {
  const {chief, address, issued, answered} = await auditedAgency(t)
  await answered(await issued())
  t.regex(await resend(t, chief, `${address}/mistake`, {}, 409), /ข้อตรวจพบแต่ละข้อ/)
})

test('an annual report for the wrong year can be discarded, unless the governor has taken note of it', async (t) => {
  const {chief, governor} = await auditOffice(t)
  const begin = () => send(t, chief, '/audit/annual-reports', {year: '2570'})
  const wrong = await begin()
  await resend(t, governor, `${wrong}/removal`, {}, 403)
  await resend(t, chief, (await read(chief, wrong)).discard)
  t.is((await chief.client.get(wrong)).status, 404)
  const report = await begin()
  const parts = {significantRisks: 'ก', fraudRisk: 'ก', complaintSystem: 'ก', financialControl: 'ก', lawsuits: 'ก'}
  await resend(t, chief, `${report}/edit`, {...parts, overview: 'ก'})
  const decision = await send(t, chief, `${report}/proposal`, {route: 'governor', note: ''})
  await send(t, governor, `${decision}/signature`, takenNote)
  await resend(t, chief, `${report}/revision`)
  await resend(t, chief, `${report}/removal`, {}, 409)
})
