import test from 'ava'
import {rowText} from '../../support/pages/list-rows.ts'
import {
  postPaperSignature,
  readApprovalPage,
  setUpApprovalOffice,
  signRequestOnScreen,
} from '../../support/services/paper-office.ts'

test('a deputy cannot sign their own request, either as deputy or when acting for the governor', async (t) => {
  const office = await setUpApprovalOffice(t)
  const deputy = await office.staff('deputy-governor', 'รองผู้ว่า')
  await office.mandate(deputy, {kind: 'acting-for'})
  const paper = await office.proposed({by: deputy, route: 'deputy'})
  const page = await readApprovalPage(deputy, paper)
  t.is(page.sign, null)
  t.is(page.steps[0].badge.label, 'ข้ามขั้นตอนนี้ เนื่องจากขณะนั้นไม่มีผู้ที่ลงนามได้', 'no other deputy could give an opinion')
  t.is((await readApprovalPage(deputy, '/decisions')).total, 0)
  const answer = await signRequestOnScreen(office, deputy, paper, {outcome: 'approve'})
  t.is(answer.status, 403)
  t.regex(answer.text, /เรื่องของตนเองไม่ได้/)
  t.is((await signRequestOnScreen(office, office.governor, paper, {outcome: 'approve'})).status, 303)
})

test('a request cannot be submitted if its submitter is the only possible approver', async (t) => {
  const office = await setUpApprovalOffice(t)
  const error = await t.throwsAsync(office.proposed({by: office.governor}))
  t.regex(String(error), /invalid/)
  t.is((await office.deps.db.selectFrom('decision').select('id').execute()).length, 0)
})

test('a submitter needs a scan to record the decision on their own request, and cannot be recorded as its signer', async (t) => {
  const office = await setUpApprovalOffice(t)
  const front = await office.staff('front-office', 'หน้าห้อง')
  const signedOn = '15/1/2570'
  const own = await office.proposed({by: front})
  t.like((await readApprovalPage(front, '/decisions/paper')).items, [{href: own, request: {isOwn: true}}])
  const pen = {outcome: 'approve', signer: office.governor, signedOn}
  t.regex((await postPaperSignature(office, front, own, pen, null)).text, /โปรดแนบภาพสแกน/)
  t.is((await postPaperSignature(office, front, own, pen)).status, 303)
  const [listed] = (await readApprovalPage(office.governor, '/decisions/signed')).items
  t.is(listed.href, own)
  t.regex(rowText(listed), /ผู้อื่นบันทึกแทน/)

  const acting = await office.staff(null, 'ผู้รักษาราชการแทน')
  await office.mandate(acting, {kind: 'acting-for'})
  const theirs = await office.proposed({by: acting})
  const penned = await postPaperSignature(office, front, theirs, {outcome: 'approve', signer: acting, signedOn})
  t.is(penned.status, 422)
  t.regex(penned.text, /ไม่มีอำนาจลงนามเอกสารนี้ในวันดังกล่าว/)
})
