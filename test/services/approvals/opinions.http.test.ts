import test from 'ava'
import {verifyTrail} from '#services/seals'
import {readApprovalPage, setUpApprovalOffice, signRequestOnScreen} from '../../support/services/paper-office.ts'

test('a deputy gives an opinion and then the governor decides, each seeing the request in their inbox in turn', async (t) => {
  const office = await setUpApprovalOffice(t)
  const {governor, staff, bought} = office
  const deputy = await staff('deputy-governor', 'รองผู้ว่า')
  const paper = await office.proposed({route: 'deputy'})
  t.is((await readApprovalPage(deputy, '/decisions')).total, 1)
  t.is((await readApprovalPage(governor, '/decisions')).total, 0)
  t.is((await readApprovalPage(governor, paper)).sign, null, 'it has not come to her yet')
  t.is((await signRequestOnScreen(office, governor, paper, {outcome: 'approve'})).status, 403)
  t.is(
    (await signRequestOnScreen(office, deputy, paper, {outcome: 'approve'})).status,
    422,
    'an opinion is not a decision',
  )
  t.is((await signRequestOnScreen(office, deputy, paper, {outcome: 'agree', words: 'เห็นควรอนุมัติ'})).status, 303)
  t.is((await readApprovalPage(deputy, '/decisions')).total, 0)
  t.is((await readApprovalPage(governor, '/decisions')).total, 1)
  const page = await readApprovalPage(governor, paper)
  t.is(page.steps[0].words, 'เห็นควรอนุมัติ')
  t.is(page.steps[0].who, 'รองผู้ว่า')
  t.is((await signRequestOnScreen(office, governor, paper, {outcome: 'approve'})).status, 303)
  t.like(bought.ended, [{state: 'approved', on: '2027-01-15', office: 'governor'}])
  t.is((await readApprovalPage(office.clerk, paper)).badge.label, 'อนุมัติแล้ว')
})

test('a deputy who disagrees must give a reason, and the request still goes on to the governor', async (t) => {
  const office = await setUpApprovalOffice(t)
  const deputy = await office.staff('deputy-governor', 'รองผู้ว่า')
  const paper = await office.proposed({route: 'deputy'})
  const silent = await signRequestOnScreen(office, deputy, paper, {outcome: 'disagree'})
  t.is(silent.status, 422)
  t.regex(silent.text, /โปรดระบุเหตุผล/)
  t.is((await signRequestOnScreen(office, deputy, paper, {outcome: 'disagree', words: 'ราคาสูงไป'})).status, 303)
  const page = await readApprovalPage(office.governor, paper)
  t.is(page.steps[0].badge.label, 'ไม่เห็นชอบ')
  t.is(page.steps[0].words, 'ราคาสูงไป')
  t.is((await signRequestOnScreen(office, office.governor, paper, {outcome: 'approve'})).status, 303)
})

test('a rejection requires a reason and closes the request to further signatures', async (t) => {
  const office = await setUpApprovalOffice(t)
  const paper = await office.proposed()
  t.is((await signRequestOnScreen(office, office.governor, paper, {outcome: 'reject'})).status, 422)
  t.is((await signRequestOnScreen(office, office.governor, paper, {outcome: 'reject', words: 'ไม่จำเป็น'})).status, 303)
  t.like(office.bought.ended, [{state: 'rejected', office: 'governor', words: 'ไม่จำเป็น'}])
  t.is((await signRequestOnScreen(office, office.governor, paper, {outcome: 'approve'})).status, 409)
  t.is(office.bought.ended.length, 1)
})

test('submitting the signature form twice records one signature', async (t) => {
  const office = await setUpApprovalOffice(t)
  const deputy = await office.staff('deputy-governor', 'รองผู้ว่า')
  await office.mandate(deputy, {kind: 'acting-for', position: 'รองผู้ว่าราชการจังหวัด'})
  const paper = await office.proposed({route: 'deputy'})
  const {submission} = (await readApprovalPage(deputy, paper)).sign.form
  const sent = [
    await signRequestOnScreen(office, deputy, paper, {outcome: 'agree', submission}),
    await signRequestOnScreen(office, deputy, paper, {outcome: 'agree', submission}),
  ]
  t.deepEqual(
    sent.map(({status, location}) => [status, location]),
    [
      [303, paper],
      [303, paper],
    ],
  )
  const steps = (await readApprovalPage(deputy, paper)).steps.map((step: {badge: {label: string}}) => step.badge.label)
  t.deepEqual(steps, ['เห็นชอบ', 'รอพิจารณา'])
})

test('the JSON signature endpoint returns field errors on failure and the updated request on success', async (t) => {
  const office = await setUpApprovalOffice(t)
  const {client} = office.governor
  const paper = await office.proposed()
  const refused = await client.postJson(`${paper}/signature`, {outcome: 'return', version: 1})
  t.is(refused.status, 422)
  t.deepEqual(Object.keys(refused.json().error.fields), ['words', 'returnTo'])
  const done = await client.postJson(`${paper}/signature`, {outcome: 'approve', version: 1})
  t.is(done.status, 200)
  t.is(done.json().badge.label, 'อนุมัติแล้ว')
  const again = await client.postJson(`${paper}/signature`, {outcome: 'approve', version: 1})
  t.is(again.status, 409)
})

test('only the submitter can recall a request, with a reason, after which it cannot be signed', async (t) => {
  const office = await setUpApprovalOffice(t)
  const {clerk, governor, chief} = office
  const paper = await office.proposed()
  const back = (who: typeof clerk, reason: string, version = '1') =>
    who.client.post(`${paper}/recall`, {reason, version})
  t.is((await back(chief, 'ไม่เกี่ยว')).status, 404)
  t.is((await back(governor, 'ไม่เกี่ยว')).status, 403)
  t.is((await back(clerk, '')).status, 422)
  t.is((await clerk.client.get(`${paper}/recall`)).status, 200)
  t.is((await back(clerk, 'แนบเอกสารผิด')).status, 303)
  t.like(office.bought.ended, [{state: 'recalled', words: 'แนบเอกสารผิด', office: null}])
  const late = await signRequestOnScreen(office, governor, paper, {outcome: 'reject', words: 'ยังไม่ควรซื้อ', version: '1'})
  t.is(late.status, 409)
  t.regex(late.text, /ยังไม่ควรซื้อ/, 'what she typed is still there')
  t.is((await back(clerk, 'อีกครั้ง', '2')).status, 409)
  t.is((await readApprovalPage(governor, '/decisions')).total, 0)
})

test('the trail records each approval action with its actor and on whose behalf, and passes verification', async (t) => {
  const office = await setUpApprovalOffice(t)
  const deputy = await office.staff('deputy-governor', 'รองผู้ว่า')
  await office.mandate(deputy, {kind: 'acting-for', position: 'รองผู้ว่าราชการจังหวัดมุกดาหาร'})
  const paper = await office.proposed({route: 'deputy'})
  await deputy.client.get(paper)
  await signRequestOnScreen(office, deputy, paper, {outcome: 'agree'})
  await signRequestOnScreen(office, deputy, paper, {outcome: 'approve'})
  const events = await office.deps.db
    .selectFrom('event')
    .select(['type', 'actor', 'actingFor'])
    .where('subject', '=', 'Decision')
    .orderBy('id')
    .execute()
  t.deepEqual(
    events.map(({type, actor, actingFor}) => [type.split('.').at(-1), actor, actingFor]),
    [
      ['proposed', 'เสมียนตรา', null],
      ['read', 'รองผู้ว่า', null],
      ['signed', 'รองผู้ว่า', null],
      ['signed', 'รองผู้ว่า', 'ผู้ว่าราชการจังหวัดมุกดาหาร'],
    ],
  )
  t.true((await verifyTrail(office.deps)).ok)
})
