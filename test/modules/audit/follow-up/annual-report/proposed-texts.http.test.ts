import test from 'ava'
import {editDocumentWordingPath, signedOriginalPath} from '#services/documents'
import {resubmitForm} from '../../../../support/modules/audit/audit-corrections.ts'
import {pageText} from '../../../../support/modules/audit/audit-figures.ts'
import {submitWithScan} from '../../../../support/modules/audit/audit-paper.ts'
import {
  acknowledgeDecisionInput,
  idFromPath,
  postAndAssertAccepted,
  readPageJson,
  returnForRevisionInput,
} from '../../../../support/modules/audit/audit-plans.ts'
import {setUpApprovedPlan} from '../../../../support/modules/audit/engagements.ts'
import {writeFixtureInTransaction} from '../../../../support/modules/audit/findings.ts'
import {assessorAppointmentInput, assessorInput, assessorsUrl} from '../../../../support/modules/quality/assessors.ts'
import {externalAssessmentInput, externalAssessmentsUrl} from '../../../../support/modules/quality/quality.ts'
import {neededTexts, setUpAnnualReport} from './support.ts'

const treasury = 'สำนักงานคลังจังหวัดมุกดาหาร'
const provincialOffice = 'สำนักงานจังหวัดมุกดาหาร'

test('the main findings are the year’s own severe ones and those with money, and a common finding is stated once', async (t) => {
  const {insertFinding, textOf, id, chief, annual} = await setUpAnnualReport(t)
  await insertFinding({number: 2, severity: 'ต่ำ'})
  await insertFinding({number: 3, severity: 'ต่ำ', toReturn: 100_00, returned: 40_00, category: 'ระบบสารสนเทศ'})
  await insertFinding({number: 4, severity: 'ร้ายแรง'})
  await insertFinding({number: 5, state: 'withdrawn'})
  await insertFinding({number: 6, state: 'draft', issuedOn: null})
  await insertFinding({number: 7, issuedOn: '2026-09-30'})
  await insertFinding({number: 8, source: 'state-audit', engagementId: null})
  await insertFinding({agencyId: id(provincialOffice), toReturn: 500_00, verifiedOn: '2027-01-10'})
  const audit = 'ตรวจสอบการเบิกจ่าย (งานที่ 1/2570)'
  t.deepEqual((await textOf('mainFindings'))?.split('\n'), [
    `- ข้อตรวจพบที่ 4 ${audit} ระดับร้ายแรง สถานะ อยู่ระหว่างติดตาม (หน่วยรับตรวจ: ${treasury})`,
    `- ข้อตรวจพบที่ 1 ${audit} ระดับสูง จ่ายไม่ถูกต้อง 12,500.50 บาท ต้องส่งคืน 13,000.50 บาท สถานะ อยู่ระหว่างติดตาม 1 แห่ง แก้ไขแล้วและยืนยันผล 1 แห่ง (หน่วยรับตรวจ: ${treasury}, ${provincialOffice})`,
    `- ข้อตรวจพบที่ 3 ${audit} หมวดระบบสารสนเทศ ระดับต่ำ ต้องส่งคืน 100 บาท ส่งคืนแล้ว 40 บาท สถานะ อยู่ระหว่างติดตาม (หน่วยรับตรวจ: ${treasury})`,
  ])
  t.regex(await pageText(chief.client, `${annual}/print`), /ตามหมวด .* ระบบสารสนเทศ 1 ไม่ได้ระบุหมวด 4 /)
})

test('a proposed text follows the records until it is edited, and then its difference must be answered', async (t) => {
  const {changeFinding, textOf, edit, submit, chief, annual} = await setUpAnnualReport(t)
  await edit(neededTexts)
  await changeFinding({toReturn: 700_00})
  t.regex((await textOf('mainFindings')) ?? '', /ต้องส่งคืน 700 บาท/)
  await edit({mainFindings: `${await textOf('mainFindings')}\nควรเร่งรัด`})
  await changeFinding({toReturn: 800_00})
  t.regex((await textOf('mainFindings')) ?? '', /ต้องส่งคืน 700 บาท/)
  t.is((await chief.client.get(`${annual}/proposal`)).location, `${annual}/edit`)
  t.is((await chief.client.post(`${annual}/proposal`, {route: 'governor'})).status, 409)
  t.regex(await pageText(chief.client, `${annual}/print`), /ยังไม่ควรลงนาม/)
  await edit({'difference:mainFindings': 'keep'})
  t.is((await readPageJson(chief, await submit())).differences, null)
})

test('a pending report shows a changed proposal, and follows the records again when it is returned', async (t) => {
  const {changeFinding, textOf, edit, submit, chief, governor, annual} = await setUpAnnualReport(t)
  await edit(neededTexts)
  const request = await submit()
  t.is((await readPageJson(chief, request)).differences, null)
  await changeFinding({doneReportedOn: '2027-01-12'})
  t.regex((await readPageJson(chief, request)).differences.items.join(), /แจ้งว่าแก้ไขแล้ว/)
  t.notRegex(await pageText(chief.client, `${annual}/print`), /แจ้งว่าแก้ไขแล้ว/)
  await postAndAssertAccepted(t, governor, `${request}/signature`, returnForRevisionInput)
  t.regex((await textOf('mainFindings')) ?? '', /แจ้งว่าแก้ไขแล้ว/)
})

test('a backdated report proposes its texts as of its date, and an agency’s corrected name is no difference', async (t) => {
  const {deps, changeFinding, textOf, edit, submit, chief, agency} = await setUpAnnualReport(t)
  await changeFinding({verifiedOn: '2027-01-12'})
  await edit(neededTexts)
  t.regex((await textOf('mainFindings')) ?? '', /ยืนยันผล/)
  const request = await submit(undefined, {proposedOn: '8/1/2570'})
  t.regex((await textOf('mainFindings')) ?? '', /อยู่ระหว่างติดตาม/)
  await writeFixtureInTransaction(deps, (db) =>
    db.updateTable('unit').set({name: 'คลังเขต'}).where('id', '=', agency).execute(),
  )
  t.is((await readPageJson(chief, request)).differences, null)
})

test('a pending report of an earlier release gets no main findings, no new tables and no difference', async (t) => {
  const {edit, submit, ageReport, textOf, chief, governor, annual} = await setUpAnnualReport(t)
  await edit(neededTexts)
  const request = await submit()
  await ageReport()
  t.is(await textOf('mainFindings'), undefined)
  t.like(await readPageJson(chief, annual), {comparison: null, categories: null})
  t.is((await readPageJson(chief, request)).differences, null)
  await postAndAssertAccepted(t, governor, `${request}/signature`, acknowledgeDecisionInput)
})

test('only the boxes that say so block the submission, and recorded facts fill some of them', async (t) => {
  const {changeFinding, textOf, edit, submit, chief, annual} = await setUpAnnualReport(t)
  const {list} = (await readPageJson(chief, `${annual}/edit`)).form
  const optional = list.filter(({neededWhen}: {neededWhen: string | null}) => !neededWhen)
  t.like(optional, [{name: 'overview'}, undefined])
  t.is(await textOf('financialControl'), null)
  t.is(await textOf('lawsuits'), null)
  await changeFinding({category: 'การเงินและบัญชี', damage: 9000_00})
  t.regex((await textOf('financialControl')) ?? '', /หมวดการเงินและบัญชี 1 ข้อ แก้ไขแล้วและยืนยันผล 0 ข้อ ยังไม่ยุติ 1 ข้อ/)
  t.regex((await textOf('lawsuits')) ?? '', /คงค้างรวม 9,000 บาท/)
  await edit({significantRisks: 'ก', fraudRisk: 'ข'})
  t.is((await readPageJson(chief, annual)).missing, 'ระบบการรับเรื่องร้องเรียน')
  t.is((await chief.client.post(`${annual}/proposal`, {route: 'governor'})).status, 409)
  await edit({complaintSystem: 'ค'})
  await submit()
  t.regex(await pageText(chief.client, `${annual}/print`), /สรุปคดีความ .*คงค้างรวม 9,000 บาท/)
})

test('the significant risks are proposed from the high scores of the year’s risk assessment', async (t) => {
  const {deps, chief} = await setUpApprovedPlan(t)
  deps.clock.today = () => '2027-10-20'
  const annual = await postAndAssertAccepted(t, chief, '/audit/annual-reports', {year: '2571'})
  async function proposeWithScore(risk: number) {
    await writeFixtureInTransaction(deps, (db) => db.updateTable('auditable').set({risk}).execute())
    return (await readPageJson(chief, `${annual}/edit`)).form.fields.significantRisks.value
  }
  t.regex(await proposeWithScore(300), /พ.ศ. 2571 มีเรื่องที่มีความเสี่ยงสูง \d เรื่อง ได้แก่\n.*ถนน.*\(หน่วยรับตรวจ: /s)
  t.is(await proposeWithScore(100), '')
})

test('an external assessor reads the report in every state, but never its main findings', async (t) => {
  const {deps, edit, submit, staff, chief, governor, annual} = await setUpAnnualReport(t)
  const assessment = await postAndAssertAccepted(t, chief, externalAssessmentsUrl, externalAssessmentInput())
  const {client, accountId} = await staff(null, 'นางสาวพิมพ์ใจ รัตนากร')
  const account = await deps.db
    .selectFrom('account')
    .select('accountName')
    .where('id', '=', accountId)
    .executeTakeFirst()
  const assessor = idFromPath(await postAndAssertAccepted(t, chief, assessorsUrl, assessorInput()))
  await postAndAssertAccepted(t, chief, `${assessment}/assessors`, assessorAppointmentInput(assessor, account))
  await edit({...neededTexts, mainFindings: 'ควายเผือก\nช้างเผือก'})
  async function assertWithheld(...paths: string[]) {
    for (const path of paths) {
      t.regex(await pageText(governor.client, path), /ควายเผือก ช้างเผือก/, path)
      const text = await pageText(client, path)
      t.regex(text, /การแบ่งซื้อ/, path)
      t.notRegex(text + (await client.getJson(path)).text, /เผือก/, path)
    }
  }
  await assertWithheld(annual, `${annual}/print`)
  const editor = editDocumentWordingPath('annual-audit-report', idFromPath(annual))
  const wording = `${(await readPageJson(chief, editor)).form.fields.wording.value}\nด้วยความเคารพ`
  await resubmitForm(t, chief, editor, {wording})
  t.regex(await pageText(client, `${annual}/print`), /ด้วยความเคารพ/)
  await assertWithheld(`${annual}/print`)
  const request = await submit()
  await assertWithheld(annual, `${annual}/print`, request, `${request}/print`)
  await postAndAssertAccepted(t, governor, `${request}/signature`, acknowledgeDecisionInput)
  await assertWithheld(annual, `${annual}/print`, request, `${request}/print`)
  const original = signedOriginalPath('annual-audit-report', idFromPath(annual), 1)
  t.is((await submitWithScan(chief.client, original, {})).status, 303)
  t.is((await governor.client.get(`${annual}/print?as=scan`)).status, 200)
  t.is((await client.get(`${annual}/print?as=scan`)).status, 404)
  const payloads = await deps.db.selectFrom('eventPayload').selectAll().execute()
  t.regex(JSON.stringify(payloads), /การแบ่งซื้อ/)
  t.notRegex(JSON.stringify(payloads), /เผือก/)
})
