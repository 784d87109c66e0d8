import test from 'ava'
import {Refusal} from '#lib'
import type {TestPersonWithClient} from '../../support/modules/audit/audit-office.ts'
import {
  type ApprovalOffice,
  readApprovalPage,
  setUpApprovalOffice,
  signRequestOnScreen,
} from '../../support/services/paper-office.ts'

const leaves = ({deps}: ApprovalOffice, {accountId}: TestPersonWithClient) =>
  deps.db.updateTable('roleGrant').set({toDay: '2027-01-14'}).where('accountId', '=', accountId).execute()

test('an opinion step whose position is vacant is skipped, and the request shows it as skipped', async (t) => {
  const office = await setUpApprovalOffice(t)
  const deputy = await office.staff('deputy-governor', 'รองผู้ว่า')
  const paper = await office.proposed({route: 'long'})
  const {steps} = await readApprovalPage(office.clerk, paper)
  t.deepEqual(
    steps.map(({post, badge}: {post: string; badge: {label: string}}) => [post, badge.label]),
    [
      ['หัวหน้าหน่วยงาน/กลุ่มงาน', 'ข้ามขั้นตอนนี้ เนื่องจากขณะนั้นไม่มีผู้ที่ลงนามได้'],
      ['หัวหน้าสำนักงานจังหวัด', 'ข้ามขั้นตอนนี้ เนื่องจากขณะนั้นไม่มีผู้ที่ลงนามได้'],
      ['รองผู้ว่าราชการจังหวัด', 'รอพิจารณา'],
      ['ผู้ว่าราชการจังหวัด', 'ยังไม่ถึงขั้นตอนนี้'],
    ],
  )
  t.is((await signRequestOnScreen(office, deputy, paper, {outcome: 'agree'})).status, 303)
})

test('a document can be submitted even if the final approver’s position is vacant', async (t) => {
  const office = await setUpApprovalOffice(t)
  const made = await office.chief.client.post('/audit/charter', {text: 'ข้อ 1 วัตถุประสงค์'})
  await leaves(office, office.governor)
  const sent = await office.chief.client.post(`${made.location}/proposal`, {route: 'governor', note: ''})
  t.is(sent.status, 303)
  t.regex((await readApprovalPage(office.chief, sent.location ?? '')).steps[0].waits, /ยังไม่พบผู้ดำรงตำแหน่ง.*บนกระดาษ/)
})

test('a request for a vacant position goes to the person who acts in that position', async (t) => {
  const office = await setUpApprovalOffice(t)
  const acting = await office.staff(null, 'ผู้รักษาราชการแทน')
  await office.mandate(acting, {kind: 'acting-for'})
  await leaves(office, office.governor)
  const paper = await office.proposed()
  t.regex((await readApprovalPage(office.clerk, paper)).steps[0].waits, /ผู้รักษาราชการแทน/)
})

test('if the current approver’s position falls vacant, the request’s page says what to do and the submitter can recall it', async (t) => {
  const office = await setUpApprovalOffice(t)
  const paper = await office.proposed()
  await leaves(office, office.governor)
  const page = await readApprovalPage(office.clerk, paper)
  t.regex(page.steps[0].waits, /ยังไม่พบผู้ดำรงตำแหน่ง/)
  t.is((await signRequestOnScreen(office, office.governor, paper, {outcome: 'approve'})).status, 404)
  t.is((await office.clerk.client.post(`${paper}/recall`, {reason: 'รอผู้ว่าคนใหม่', version: '1'})).status, 303)
})

test('a decision step whose position falls vacant is not skipped, and waits for the next post holder', async (t) => {
  const office = await setUpApprovalOffice(t)
  const deputy = await office.staff('deputy-governor', 'รองผู้ว่า')
  const paper = await office.proposed({route: 'deputy'})
  await leaves(office, office.governor)
  t.is((await signRequestOnScreen(office, deputy, paper, {outcome: 'agree'})).status, 303)
  const page = await readApprovalPage(office.clerk, paper)
  t.regex(page.steps[1].waits, /ยังไม่พบผู้ดำรงตำแหน่ง/)
  const next = await office.staff('governor', 'ผู้ว่าคนใหม่')
  t.is((await signRequestOnScreen(office, next, paper, {outcome: 'approve'})).status, 303)
})

test('an approval route that the document type does not offer is rejected', async (t) => {
  const office = await setUpApprovalOffice(t)
  const error = await t.throwsAsync(office.proposed({route: 'straight'}), {instanceOf: Refusal})
  t.is(error.problems[0]?.field, 'route')
})
