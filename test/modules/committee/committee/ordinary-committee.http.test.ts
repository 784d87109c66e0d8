import test from 'ava'
import {
  agendaItemInput,
  postAcceptedForm,
  seatTestMember,
  setUpCommitteeWithMembers,
} from '../../../support/modules/committee/meetings.ts'
import {createTestPerson} from '../../../support/people.ts'
import {uploadAndPreview} from '../../../support/services/sent-tables.ts'

test('in an ordinary committee the member-secretary signs and votes, and the vice-chair presides for a recused chair', async (t) => {
  const {deps, unitId, committeeId, nobody, members} = await setUpCommitteeWithMembers(t, {
    kind: 'ordinary',
    members: 2,
  })
  const name = 'นางสุดา จดไว'
  const account = await createTestPerson(deps, {roles: ['committee-secretary'], unitId, name})
  const own = await seatTestMember(deps, nobody, {committeeId, unitId, name, capacity: 'member-secretary'}, account)
  await seatTestMember(deps, nobody, {committeeId, unitId, name: 'นายช่วย งานดี', capacity: 'secretary'})
  const {client} = own
  const meeting = await postAcceptedForm(t, client, '/meetings', {
    committeeId,
    heldOn: '15/1/2570',
    startsAt: '09:30',
    place: 'ห้อง 1',
  })
  const item = await postAcceptedForm(
    t,
    client,
    `${meeting}/items`,
    agendaItemInput({kind: '', parties: 'นายสมชาย ใจดี'}),
  )
  await postAcceptedForm(t, client, `${meeting}/notice`, {letter: 'มห 0017/ว 12', sentOn: '5/1/2570', version: '1'})
  t.true((await client.get(`${meeting}/invitation`)).text.includes(`(${name})`))
  for (const {id} of [...members, own]) await postAcceptedForm(t, client, `${meeting}/arrivals`, {memberId: id})
  for (const path of [meeting, item]) await postAcceptedForm(t, client, `${path}/opening`)
  await postAcceptedForm(t, client, `${item}/resolution`, {way: 'show', for: '2', against: '0', text: 'เห็นชอบ'})
  t.like(await deps.db.selectFrom('resolution').selectAll().executeTakeFirst(), {members: 3, present: 2})
  await postAcceptedForm(t, client, `${meeting}/ending`)
  const {text} = await client.get(`${await postAcceptedForm(t, client, `${meeting}/minutes`)}/print`)
  t.regex(text, /นางสุดา จดไว[^<]+กรรมการและเลขานุการ/)
  t.regex(text, /นายวีระ \S+ เป็นประธานในที่ประชุมสำหรับเรื่องนี้/)
  t.notRegex(text, /อนุกรรมการ/)
})

test('the chair, but not an ordinary member, can edit an agenda item that concerns the member who is also the committee’s secretary', async (t) => {
  const {deps, unitId, committeeId, nobody, secretary, members} = await setUpCommitteeWithMembers(t, {
    kind: 'ordinary',
    members: 2,
  })
  const name = 'นางสุดา จดไว'
  await seatTestMember(deps, nobody, {committeeId, unitId, name, capacity: 'member-secretary'})
  const meeting = await postAcceptedForm(t, secretary, '/meetings', {
    committeeId,
    heldOn: '25/1/2570',
    startsAt: '09:30',
    place: 'ห้อง 1',
  })
  const item = await postAcceptedForm(t, secretary, `${meeting}/items`, agendaItemInput({kind: '', parties: name}))
  t.is((await members[0]?.client.get(`${item}/edit`))?.status, 200)
  t.is((await members[1]?.client.get(`${item}/edit`))?.status, 404)
})

test('an ordinary committee’s seats are imported from the seat titles used in an appointment order', async (t) => {
  const {deps, secretary, committeeId} = await setUpCommitteeWithMembers(t, {kind: 'ordinary', members: 0})
  const preview = await uploadAndPreview(secretary, `/committees/${committeeId}/members/import`, [
    'ชื่อ-สกุล,ตำแหน่งในคณะ',
    'นายหนึ่ง ใจดี,รองประธานกรรมการ',
    'นายสอง ใจงาม,รองประธานกรรมการ คนที่ ๒',
    'นายสาม ใจเย็น,กรรมการผู้ทรงคุณวุฒิ',
    'นายสี่ ใจกล้า,กรรมการและเลขานุการ',
  ])
  await preview.confirm()
  const seats = await deps.db.selectFrom('committeeMember').select('capacity').orderBy('id').execute()
  t.deepEqual(
    seats.map(({capacity}) => capacity),
    ['vice-chair', 'vice-chair', 'expert', 'member-secretary'],
  )
  t.notRegex((await secretary.get(`/committees/${committeeId}`)).text, /อนุกรรมการ/)
})
