import test from 'ava'
import {Refusal} from '#lib'
import type {Staff} from '../../support/audit/audit-office.ts'
import {type PaperOffice, paperOffice, read, sign} from '../../support/services/paper-office.ts'

const leaves = ({deps}: PaperOffice, {accountId}: Staff) =>
  deps.db.updateTable('roleGrant').set({toDay: '2027-01-14'}).where('accountId', '=', accountId).execute()

test('an opinion nobody can give is passed over, and the paper says so', async (t) => {
  const office = await paperOffice(t)
  const deputy = await office.staff('deputy-governor', 'รองผู้ว่า')
  const paper = await office.proposed({route: 'long'})
  const {steps} = await read(office.clerk, paper)
  t.deepEqual(
    steps.map(({post, badge}: {post: string; badge: {label: string}}) => [post, badge.label]),
    [
      ['หัวหน้าหน่วยงาน/กลุ่มงาน', 'ข้ามขั้นตอนนี้ เนื่องจากขณะนั้นไม่มีผู้ที่ลงนามได้'],
      ['หัวหน้าสำนักงานจังหวัด', 'ข้ามขั้นตอนนี้ เนื่องจากขณะนั้นไม่มีผู้ที่ลงนามได้'],
      ['รองผู้ว่าราชการจังหวัด', 'รอพิจารณา'],
      ['ผู้ว่าราชการจังหวัด', 'ยังไม่ถึง'],
    ],
  )
  t.is((await sign(office, deputy, paper, {outcome: 'agree'})).status, 303)
})

test('a paper goes up although nobody is known in the deciding office', async (t) => {
  const office = await paperOffice(t)
  const made = await office.chief.client.post('/audit/charter', {text: 'ข้อ 1 วัตถุประสงค์'})
  await leaves(office, office.governor)
  const sent = await office.chief.client.post(`${made.location}/proposal`, {route: 'governor', note: ''})
  t.is(sent.status, 303)
  t.regex((await read(office.chief, sent.location ?? '')).steps[0].waits, /ยังไม่พบผู้ดำรงตำแหน่ง.*บนกระดาษ/)
})

test('where somebody acts for the vacant post, it is proposed to him', async (t) => {
  const office = await paperOffice(t)
  const acting = await office.staff(null, 'ผู้รักษาราชการแทน')
  await office.mandate(acting, {kind: 'acting-for'})
  await leaves(office, office.governor)
  const paper = await office.proposed()
  t.regex((await read(office.clerk, paper)).steps[0].waits, /ผู้รักษาราชการแทน/)
})

test('a post vacated while the paper is there: its page says what to do, and the proposer can take it back', async (t) => {
  const office = await paperOffice(t)
  const paper = await office.proposed()
  await leaves(office, office.governor)
  const page = await read(office.clerk, paper)
  t.regex(page.steps[0].waits, /ยังไม่พบผู้ดำรงตำแหน่ง/)
  t.is((await sign(office, office.governor, paper, {outcome: 'approve'})).status, 404)
  t.is((await office.clerk.client.post(`${paper}/recall`, {reason: 'รอผู้ว่าคนใหม่', version: '1'})).status, 303)
})

test('a decision is never passed over: vacated before the paper came there, it waits for whoever comes', async (t) => {
  const office = await paperOffice(t)
  const deputy = await office.staff('deputy-governor', 'รองผู้ว่า')
  const paper = await office.proposed({route: 'deputy'})
  await leaves(office, office.governor)
  t.is((await sign(office, deputy, paper, {outcome: 'agree'})).status, 303)
  const page = await read(office.clerk, paper)
  t.regex(page.steps[1].waits, /ยังไม่พบผู้ดำรงตำแหน่ง/)
  const next = await office.staff('governor', 'ผู้ว่าคนใหม่')
  t.is((await sign(office, next, paper, {outcome: 'approve'})).status, 303)
})

test('a way up the kind of paper does not have is refused', async (t) => {
  const office = await paperOffice(t)
  const error = await t.throwsAsync(office.proposed({route: 'straight'}), {instanceOf: Refusal})
  t.is(error.problems[0]?.field, 'route')
})
