import test from 'ava'
import {
  disagreeingResponse,
  fetchPageText,
  setUpFindingResponses,
} from '../../../../../support/modules/audit/answers.ts'
import {
  acknowledgeDecisionInput,
  approveInput,
  instructionDecisionInput,
  postAndAssertAccepted,
  readPageJson,
} from '../../../../../support/modules/audit/audit-plans.ts'
import {createPaperSignatureActions} from '../../../../../support/services/pen.ts'

test('a finding withdrawn after the governor’s order is marked beside that order, and the withdrawal letter can be numbered', async (t) => {
  const office = await setUpFindingResponses(t)
  const {auditor, chief, contact, governor, report, agency, engagementId} = office
  const id = await office.issued()
  await office.answers(id)
  await postAndAssertAccepted(t, auditor, `${report}/orders`, {agencyId: agency, what: 'ให้เรียกเงินคืน', byWhen: ''})
  const paper = await office.sendsUp()
  await postAndAssertAccepted(t, governor, `${paper}/signature`, instructionDecisionInput)
  const edition = await office.withdraws(id)
  const notice = `/audits/${engagementId}`
  t.notRegex(await fetchPageText(contact, notice), /ถอนภายหลัง/)
  const asked = await postAndAssertAccepted(t, chief, `${edition}/proposal`, {route: 'governor', note: ''})
  t.regex(await fetchPageText(governor, asked), /ข้อสั่งการที่ให้ไว้.*ให้เรียกเงินคืน.*เฉพาะส่วนที่เกี่ยวกับข้อตรวจพบนี้/)
  const numbered = (who: typeof chief, letter: string, version: number) =>
    who.client.post(`${edition}/letter`, {letter, version: String(version)})
  t.is((await numbered(chief, 'ก', 2)).status, 409, 'not approved yet')
  await postAndAssertAccepted(t, governor, `${asked}/signature`, approveInput)
  t.regex(await fetchPageText(governor, paper), /ข้อตรวจพบที่ 1 ถอนภายหลัง.*ให้เรียกเงินคืน/)
  t.regex(await fetchPageText(governor, `${paper}/print`), /ข้อตรวจพบที่ 1 ถอนภายหลัง/)
  t.regex(await fetchPageText(contact, notice), /ข้อตรวจพบที่ 1 ถอนภายหลัง.*ให้เรียกเงินคืน/)

  const {version} = (await readPageJson(chief, `${edition}/letter`)).form
  t.is((await numbered(governor, 'ก', version)).status, 403)
  t.is((await numbered(chief, '', version)).status, 422)
  t.is((await numbered(chief, 'มห 0017.6/77', version)).status, 303)
  t.is((await numbered(chief, 'มห 0017.6/78', version)).status, 409, 'in a second tab')
  t.regex(await fetchPageText(chief, `${edition}/print`), /มห 0017\.6\/77/)
  t.regex(await fetchPageText(contact, `/audits/findings/${id}`), /มห 0017\.6\/77/)
})

test('the default number of days to respond to an amendment is an office setting, as the form explains', async (t) => {
  const office = await setUpFindingResponses(t)
  const form = `/audit/findings/${await office.issued()}/editions/amendment`
  const offered = async () => (await readPageJson(office.auditor, form)).form.fields.answerDays
  t.is((await offered()).value, '15')
  t.regex((await offered()).help, /ค่าเริ่มต้นเป็นไปตามการตั้งค่าของสำนักงาน/)
  const administrator = await office.staff('administrator', 'ผู้ดูแลระบบ')
  await postAndAssertAccepted(t, administrator, '/settings/audit.answerAnewDays', {value: '7', reason: 'ตามบันทึก'})
  t.is((await offered()).value, '7')
})

test('a printed finding shows the response, the reply, and the reason for its amendment or withdrawal', async (t) => {
  const office = await setUpFindingResponses(t)
  const id = await office.issued()
  const sheet = () => fetchPageText(office.governor, `/audit/findings/${id}/print`)
  await office.issues(await office.amends(id))
  t.regex(await sheet(), /พบใบสำคัญเพิ่ม 3 รายการ.*ยังไม่ได้ชี้แจง/)
  await office.answers(id, disagreeingResponse)
  await office.replies(id)
  await office.issues(await office.withdraws(id))
  t.regex(await sheet(), /ไม่เห็นด้วย.*เก็บไว้ที่อำเภอ.*ตรวจที่อำเภอแล้ว.*ถอนเมื่อวันที่.*ได้รับยกเว้นแล้ว/)
  t.notRegex(await sheet(), /ไม่ได้ชี้แจง/)
  t.is((await readPageJson(office.contact, `/audits/findings/${id}`)).badge.label, 'ถอนแล้ว')
})

test('a paper signature that withdraws a reported finding must be verified by a second person', async (t) => {
  const office = await setUpFindingResponses(t)
  const {chief, governor, staff, rowOf} = office
  const id = await office.issued()
  await office.answers(id)
  await postAndAssertAccepted(t, governor, `${await office.sendsUp()}/signature`, acknowledgeDecisionInput)
  const asked = await postAndAssertAccepted(t, chief, `${await office.withdraws(id)}/proposal`, {
    route: 'governor',
    note: '',
  })
  const second = await staff('hr-head', 'ผู้ตรวจเทียบ')
  await createPaperSignatureActions(t, chief.client, asked, governor.accountId).record(
    'approve',
    '15/1/2570',
    second.client,
  )
  t.like(await rowOf(id), {state: 'withdrawn'})
})
