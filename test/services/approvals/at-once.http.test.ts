import test from 'ava'
import {sampleFileBytes} from '../../support/services/files.ts'
import {
  postPaperSignature,
  readApprovalPage,
  setUpApprovalOffice,
  signRequestOnScreen,
} from '../../support/services/paper-office.ts'

test('when two approvers decide concurrently, one succeeds, and the other sees who signed first and keeps their input', async (t) => {
  const office = await setUpApprovalOffice(t)
  const acting = await office.staff(null, 'ผู้รักษาราชการแทน')
  await office.mandate(acting, {kind: 'acting-for'})
  const paper = await office.proposed()
  const both = [
    {who: office.governor, name: 'ผู้ว่า', words: 'เหตุผลของผู้ว่า'},
    {who: acting, name: 'ผู้รักษาราชการแทน', words: 'เหตุผลของผู้รักษาการ'},
  ]
  const answers = await Promise.all(
    both.map(async ({who, ...rest}) => ({
      ...rest,
      ...(await signRequestOnScreen(office, who, paper, {outcome: 'reject', words: rest.words, version: '1'})),
    })),
  )
  const won = answers.find(({status}) => status === 303)
  const lost = answers.find(({status}) => status === 409)
  if (!won || !lost) return t.fail(answers.map(({status}) => status).join(' '))
  t.regex(lost.text, new RegExp(`ผู้ลงนามคนล่าสุดคือ ${won.name}`))
  t.regex(lost.text, new RegExp(lost.words))
  t.is(office.bought.ended.length, 1)
  t.is(office.bought.ended[0]?.words, won.words)
})

test('the JSON conflict response to a late signature names the first signer', async (t) => {
  const office = await setUpApprovalOffice(t)
  const acting = await office.staff(null, 'ผู้รักษาราชการแทน')
  await office.mandate(acting, {kind: 'acting-for'})
  const paper = await office.proposed()
  await signRequestOnScreen(office, acting, paper, {outcome: 'approve'})
  const late = await office.governor.client.postJson(`${paper}/signature`, {outcome: 'approve', version: 1})
  t.is(late.status, 409)
  t.is(late.json().error.kind, 'conflict')
  t.regex(late.text, /ผู้รักษาราชการแทน/)
})

test('recording a paper signature after an on-screen signature gives a conflict that keeps the front office’s input', async (t) => {
  const office = await setUpApprovalOffice(t)
  const front = await office.staff('front-office', 'หน้าห้อง')
  const paper = await office.proposed()
  await signRequestOnScreen(office, office.governor, paper, {outcome: 'approve'})
  const pen = {
    signer: office.governor,
    outcome: 'reject',
    words: 'ตามที่เขียนในใบสั่งการ',
    signedOn: '15/1/2570',
    version: '1',
  }
  const late = await postPaperSignature(office, front, paper, pen, {name: 'slip.pdf', bytes: sampleFileBytes.pdf})
  t.is(late.status, 409)
  t.regex(late.text, /ผู้ลงนามคนล่าสุดคือ ผู้ว่า/)
  t.regex(late.text, /ตามที่เขียนในใบสั่งการ/)
  t.is((await office.clerk.client.post(`${paper}/recall`, {reason: 'ขอคืน', version: '1'})).status, 409)
  t.deepEqual(await office.deps.db.selectFrom('file').select('id').execute(), [])
  t.like(office.bought.ended, [{state: 'approved'}])
  t.is(office.bought.ended.length, 1)
})

test('if someone else signs an approval step first, the late approver’s comment is carried into the form for the next step that they may sign', async (t) => {
  const office = await setUpApprovalOffice(t)
  const deputy = await office.staff('deputy-governor', 'รองผู้ว่า')
  const other = await office.staff('deputy-governor', 'รองผู้ว่าอีกคน')
  await office.mandate(deputy, {kind: 'acting-for'})
  const paper = await office.proposed({route: 'deputy'})
  await signRequestOnScreen(office, other, paper, {outcome: 'agree'})
  const late = await signRequestOnScreen(office, deputy, paper, {outcome: 'disagree', words: 'ราคาสูงไป', version: '1'})
  t.is(late.status, 409)
  t.regex(late.text, /<textarea[^>]*>\s*ราคาสูงไป/)
  t.is((await readApprovalPage(deputy, paper)).steps[1].current, true, 'nothing was signed')
})

test('a request whose source record changed after submission cannot be approved, but can be returned', async (t) => {
  const office = await setUpApprovalOffice(t)
  const paper = await office.proposed({amount: 50_000_00})
  const [row] = await office.deps.db.selectFrom('decision').select('subjectId').execute()
  office.bought.change(row?.subjectId ?? '', {amount: 90_000_00})
  const answer = await signRequestOnScreen(office, office.governor, paper, {outcome: 'approve'})
  t.is(answer.status, 409)
  t.regex(answer.text, /ข้อมูลต้นเรื่องเปลี่ยนไปจากที่เสนอ/)
  t.deepEqual(office.bought.ended, [])
  t.is(
    (await signRequestOnScreen(office, office.governor, paper, {outcome: 'return', returnTo: '0', words: 'เสนอใหม่'}))
      .status,
    303,
  )
  t.like(office.bought.ended, [{state: 'returned'}])
})
