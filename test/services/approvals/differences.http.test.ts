import test, {type ExecutionContext} from 'ava'
import {transact} from '#core'
import {loadApprovalKinds, submitForApproval} from '#services/approvals'
import type {TestResponse} from '../../support/app.ts'
import type {TestPersonWithClient} from '../../support/modules/audit/audit-office.ts'
import {planItemInput, postAndAssertAccepted, setUpAuditPlanning} from '../../support/modules/audit/audit-plans.ts'
import {confirmAsSecondPerson} from '../../support/modules/personnel/comparison.ts'
import {readOpenAlertTexts} from '../../support/services/alerts.ts'
import {
  loadCurrentCaller,
  postPaperSignature,
  readApprovalPage,
  setUpApprovalOffice,
  signRequestOnScreen,
} from '../../support/services/paper-office.ts'
import {createPaperSignatureActions} from '../../support/services/pen.ts'
import {requestIdFromPath, sampleScanUpload} from '../../support/services/pen-office.ts'

const approve = {outcome: 'approve'}
const hasTask = async ({client}: TestPersonWithClient) => (await client.get('/')).text.includes('แก้ไขเอกสารที่ลงนามแล้ว')

const flashOf = async ({client, cookie}: TestPersonWithClient, {headers}: TestResponse) =>
  (
    await client.get('/decisions/proposed', {
      cookie: [cookie, ...headers.getSetCookie().map((each) => each.split(';')[0])].join('; '),
    })
  ).text

async function changing(t: ExecutionContext) {
  const office = await setUpApprovalOffice(t)
  const {deps, bought, clerk, governor} = office
  async function change(paper: string) {
    const {subjectId} = await deps.db
      .selectFrom('decision')
      .select('subjectId')
      .where('id', '=', requestIdFromPath(paper))
      .executeTakeFirstOrThrow()
    bought.change(subjectId, {document: {opening: 'ขอซื้อรถสองคัน', blocks: [], closing: ''}})
    return subjectId
  }
  const inInk = (paper: string) =>
    postPaperSignature(office, clerk, paper, {...approve, signer: governor, signedOn: '15/1/2570'})
  return {...office, change, inInk}
}

test('an approval request whose record has since changed cannot be approved on screen, and can be resubmitted to the same approvers', async (t) => {
  const office = await changing(t)
  const {clerk, governor, staff, proposed, change} = office
  const deputy = await staff('deputy-governor', 'รองผู้ว่า')
  const paper = await proposed({route: 'deputy'})
  await signRequestOnScreen(office, deputy, paper, {outcome: 'agree'})
  t.is((await clerk.client.post(`${paper}/update`)).status, 409)
  await change(paper)
  const refused = await signRequestOnScreen(office, governor, paper, approve)
  t.is(refused.status, 409)
  t.regex(refused.text, /คำขอ: ขออนุมัติจัดซื้อ → ขอซื้อรถสองคัน/)
  t.regex((await clerk.client.get(`${paper}/print`)).text, /อย่าเพิ่งเสนอลงนาม/)
  t.like((await readApprovalPage(await staff('front-office', 'หน้าห้อง'), paper)).differences, {items: [], update: null})
  t.is((await governor.client.post(`${paper}/update`)).status, 403)
  const again = await postAndAssertAccepted(t, clerk, `${paper}/update`)
  t.is((await clerk.client.post(`${paper}/update`)).status, 409)
  t.is((await signRequestOnScreen(office, deputy, again, {outcome: 'agree'})).status, 303)
  t.is((await signRequestOnScreen(office, governor, again, approve)).status, 303)
})

test('a request that differs from its current record can still be rejected', async (t) => {
  const office = await changing(t)
  const paper = await office.proposed()
  await office.change(paper)
  t.is((await signRequestOnScreen(office, office.governor, paper, {outcome: 'reject', words: 'ไม่จำเป็น'})).status, 303)
})

test('a colleague cannot resubmit an outdated approval request if that would let the original submitter approve their own work', async (t) => {
  const office = await changing(t)
  const {bought, staff, mandate, proposed, change} = office
  const author = await staff(null, 'ปลัด')
  const colleague = await staff('hr-officer', 'เพื่อนร่วมงาน')
  bought.colleagues.push(colleague.accountId)
  const papers = [await proposed({by: author}), await proposed({by: author})]
  for (const paper of papers) await change(paper)
  await postAndAssertAccepted(t, colleague, `${papers[0]}/update`)
  await mandate(author)
  t.regex((await colleague.client.post(`${papers[1]}/update`)).text, /ต้องเป็นผู้ปรับเอกสารให้ตรงกับข้อมูลล่าสุดด้วยตนเอง/)
  t.is(
    (await signRequestOnScreen(office, author, await postAndAssertAccepted(t, author, `${papers[1]}/update`), approve))
      .status,
    403,
  )
})

test('a paper signature is valid even if the record changed after submission, and the submitter has a task to amend it until a later request is signed', async (t) => {
  const office = await changing(t)
  const {deps, clerk, governor, proposed, change, inInk} = office
  await inInk(await proposed())
  t.false(await hasTask(clerk))
  const paper = await proposed()
  const subjectId = await change(paper)
  t.like((await readApprovalPage(clerk, `${paper}/paper`)).differences, {update: null})
  await inInk(paper)
  t.deepEqual([await hasTask(clerk), await hasTask(governor)], [true, false])
  const later = await transact(deps, await loadCurrentCaller(deps, clerk), (tx) =>
    submitForApproval(tx, deps, {matter: 'purchase', subjectId, route: null, note: null}),
  )
  t.true(await hasTask(clerk))
  await signRequestOnScreen(office, governor, `/decisions/${later}`, approve)
  t.false(await hasTask(clerk))
})

for (const isSecret of [false, true])
  test(`explaining why a signed document differs from its record closes the amendment task, ${isSecret ? 'and a secret document shows no title in the task and raises no alert' : 'and raises an alert'}`, async (t) => {
    const {deps, clerk, governor, proposed, change, inInk} = await changing(t)
    Object.assign((await loadApprovalKinds(deps.modules)).get('purchase') ?? {}, {isSecret: async () => isSecret})
    const paper = await proposed()
    await change(paper)
    await inInk(paper)
    t.is((await clerk.client.get('/')).text.includes('ขออนุมัติจัดซื้อ'), !isSecret)
    const {amend} = await readApprovalPage(clerk, paper)
    const reason = {reason: 'แก้ไขตามบันทึกที่ 5'}
    t.is((await clerk.client.get(amend)).status, 200)
    t.is((await governor.client.post(amend, reason)).status, 403)
    await postAndAssertAccepted(t, clerk, amend, reason)
    t.false(await hasTask(clerk))
    t.is(String(await readOpenAlertTexts(governor.client)).includes('ปิดงานแก้ไขเอกสาร'), !isSecret)
  })

test('batch signing and the signing folder report requests that differ from their current records', async (t) => {
  const {clerk, governor, proposed, change} = await changing(t)
  const [paper, other] = [await proposed(), await proposed()]
  for (const each of [paper, other]) await readApprovalPage(governor, each)
  await change(paper)
  const batch = await governor.client.post('/decisions/signatures', {ids: [paper, other].map(requestIdFromPath)})
  t.regex(await flashOf(governor, batch), /ลงนามแล้ว 1 เรื่อง.*มี 1 เรื่องที่ข้อมูลเปลี่ยนไปจากที่เสนอ/)
  const ids = [paper, await proposed()].map(requestIdFromPath)
  const {differences} = await readApprovalPage(clerk, `/decisions/folder?papers=${ids.join('&papers=')}`)
  t.deepEqual(differences.items, [(await readApprovalPage(clerk, paper)).title])
  const signed = {
    papers: ids.map((id) => `${id}.1`),
    'signer-governor': governor.accountId,
    'signedOn-governor': '15/1/2570',
  }
  const folder = await clerk.client.upload('/decisions/folder', signed, sampleScanUpload)
  t.regex(await flashOf(clerk, folder), /2 เรื่อง.*ไม่ตรงกับข้อมูลปัจจุบัน 1 เรื่อง/)
})

test('a plan’s paper approval can be withdrawn after holidays change, but a paper decision to return the plan cannot be withdrawn after the plan is edited', async (t) => {
  const office = await setUpAuditPlanning(t)
  const {auditor, chief, governor, plan} = office
  await postAndAssertAccepted(t, auditor, `${plan}/items`, planItemInput(office))
  const returned = await office.propose()
  const sendBack = () =>
    postPaperSignature(office, chief, returned, {
      outcome: 'return',
      returnTo: '0',
      words: 'เพิ่มงาน',
      signer: governor,
      signedOn: '15/1/2570',
    })
  const {takeBack} = createPaperSignatureActions(t, chief.client, returned, governor.accountId)
  await sendBack()
  t.is(await takeBack(), 303)
  await confirmAsSecondPerson(governor.client, await sendBack())
  await postAndAssertAccepted(t, auditor, `${plan}/items`, planItemInput(office, {what: 'ตรวจยานพาหนะ'}))
  t.is(await takeBack(), 409)
  const pen = createPaperSignatureActions(t, chief.client, await office.propose(), governor.accountId)
  await pen.record('approve', '15/1/2570', governor.client)
  await postAndAssertAccepted(t, await office.staff('hr-head', 'บุคคล'), '/settings/holidays', {
    day: '10/11/2570',
    name: 'วันหยุดพิเศษ',
    reason: 'มติ',
  })
  t.is(await pen.takeBack(), 303)
})
