import test from 'ava'
import {readApprovalPage, setUpApprovalOffice, signRequestOnScreen} from '../../support/services/paper-office.ts'

const labels = async (who: Parameters<typeof readApprovalPage>[0], paper: string) =>
  (await readApprovalPage(who, paper)).steps.map(
    ({post, badge}: {post: string; badge: {label: string}}) => `${post} ${badge.label}`,
  )

test('returning a request to its submitter with a reason closes it and gives the submitter a task to revise it', async (t) => {
  const office = await setUpApprovalOffice(t)
  const paper = await office.proposed()
  const bare = await signRequestOnScreen(office, office.governor, paper, {outcome: 'return', words: 'แก้วันที่'})
  t.is(bare.status, 422, 'to whom must be said')
  t.is(
    (await signRequestOnScreen(office, office.governor, paper, {outcome: 'return', returnTo: '0', words: 'แก้วันที่'}))
      .status,
    303,
  )
  t.like(office.bought.ended, [{state: 'returned', office: null, words: 'แก้วันที่'}])
  t.is((await readApprovalPage(office.clerk, paper)).badge.label, 'ส่งกลับแก้ไข')
  const tiles = await readApprovalPage(office.clerk, '/')
  t.regex(JSON.stringify(tiles), /แก้ไขเรื่องที่ถูกส่งกลับ/)
})

test('a request returned to the deputy starts a new round with the deputy and then the governor', async (t) => {
  const office = await setUpApprovalOffice(t)
  const {governor, staff} = office
  const head = await staff('head-of-office', 'หัวหน้าสำนักงาน', {unitId: office.home})
  const unitHead = await staff('unit-head', 'หัวหน้ากลุ่ม', {unitId: office.home})
  const deputy = await staff('deputy-governor', 'รองผู้ว่า')
  const paper = await office.proposed({route: 'long'})
  await signRequestOnScreen(office, unitHead, paper, {outcome: 'agree'})
  await signRequestOnScreen(office, head, paper, {outcome: 'agree'})
  await signRequestOnScreen(office, deputy, paper, {outcome: 'agree'})
  const page = await readApprovalPage(governor, paper)
  t.deepEqual(
    page.sign.form.fields.returnTo.options.map(({value}: {value: string}) => value),
    ['0', '1', '2', '3'],
  )
  const back = await signRequestOnScreen(office, governor, paper, {
    outcome: 'return',
    returnTo: '3',
    words: 'ขอความเห็นเรื่องราคา',
  })
  t.is(back.status, 303)
  t.is((await readApprovalPage(head, '/decisions')).total, 0, 'who stands before the deputy is not asked again')
  t.is((await readApprovalPage(deputy, '/decisions')).total, 1)
  t.is((await signRequestOnScreen(office, deputy, paper, {outcome: 'agree', words: 'ราคาเหมาะสม'})).status, 303)
  t.is((await signRequestOnScreen(office, governor, paper, {outcome: 'approve'})).status, 303)
  t.deepEqual(await labels(governor, paper), [
    'หัวหน้าหน่วยงาน/กลุ่มงาน เห็นชอบ',
    'หัวหน้าสำนักงานจังหวัด เห็นชอบ',
    'รองผู้ว่าราชการจังหวัด เห็นชอบ',
    'ผู้ว่าราชการจังหวัด ส่งกลับ',
    'รองผู้ว่าราชการจังหวัด เห็นชอบ',
    'ผู้ว่าราชการจังหวัด อนุมัติ',
  ])
  const print = await governor.client.get(`${paper}/print`)
  t.is(print.text.split('ราคาเหมาะสม').length, 2, 'the slip shows the answer that counts')
  t.notRegex(print.text, /ขอความเห็นเรื่องราคา/)
})

test('a request cannot be returned to a later step, the current step or an invalid step', async (t) => {
  const office = await setUpApprovalOffice(t)
  const deputy = await office.staff('deputy-governor', 'รองผู้ว่า')
  const paper = await office.proposed({route: 'deputy'})
  for (const returnTo of ['1', '2', '-1', 'x', '0.5', ''])
    t.is(
      (await signRequestOnScreen(office, deputy, paper, {outcome: 'return', returnTo, words: 'แก้ไข'})).status,
      422,
      returnTo,
    )
})

test('returning a request to a step that no longer has a signer is rejected with an explanation', async (t) => {
  const office = await setUpApprovalOffice(t)
  const deputy = await office.staff('deputy-governor', 'รองผู้ว่า')
  const paper = await office.proposed({route: 'deputy'})
  await signRequestOnScreen(office, deputy, paper, {outcome: 'agree'})
  await office.deps.db.deleteFrom('roleGrant').where('accountId', '=', deputy.accountId).execute()
  const answer = await signRequestOnScreen(office, office.governor, paper, {
    outcome: 'return',
    returnTo: '1',
    words: 'ทบทวน',
  })
  t.is(answer.status, 422)
  t.regex(answer.text, /ไม่มีผู้ใดในตำแหน่งดังกล่าวที่ลงนามได้/)
  t.is((await readApprovalPage(office.governor, '/decisions')).total, 1, 'nothing happened')
})
