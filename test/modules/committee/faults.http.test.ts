import test from 'ava'
import {
  agendaItemInput,
  extractErrorText,
  postAcceptedForm,
  setUpCommitteeWithMembers,
  setUpMeetingForToday,
} from '../../support/modules/committee/meetings.ts'

test('if the quorum is lost while an agenda item is being discussed, the item can be deferred but not decided', async (t) => {
  const {
    meeting,
    secretary,
    members,
    items: [item = ''],
  } = await setUpMeetingForToday(t, {there: 3})
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  await postAcceptedForm(t, secretary, `${item}/opening`)
  await postAcceptedForm(t, secretary, `${item}/discussion`, {discussion: 'อภิปรายไปแล้ว', version: '2'})
  await postAcceptedForm(t, secretary, `${meeting}/departures`, {memberId: members[2]?.id ?? ''})
  t.regex((await secretary.get(`${meeting}/room`)).text, /ไม่ครบองค์ประชุม/)
  const noted = await secretary.post(`${item}/closing`, {as: 'noted'})
  t.is(noted.status, 409)
  t.regex(extractErrorText(noted.text), /ผู้มีสิทธิอยู่ในห้อง 2 คน แต่ต้องมีอย่างน้อย 3 คน/)
  await postAcceptedForm(t, secretary, `${item}/closing`, {as: 'deferred'})
  t.regex((await secretary.get(`${item}/discussion`)).text, /อภิปรายไปแล้ว/, 'what was said is kept')
})

test('when a vote is recorded twice at once, one request succeeds and the other gets a conflict that keeps its input', async (t) => {
  const {
    deps,
    meeting,
    secretary,
    items: [item = ''],
  } = await setUpMeetingForToday(t)
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  await postAcceptedForm(t, secretary, `${item}/opening`)
  const before = (await secretary.getJson(`${meeting}/room`)).json()
  t.is(before.current.title, agendaItemInput().title)
  const votes = await Promise.all(
    ['5', '4'].map((count) =>
      secretary.post(`${item}/resolution`, {way: 'show', for: count, against: '1', text: `ได้ ${count} เสียง`}),
    ),
  )
  t.deepEqual(votes.map(({status}) => status).sort(), [303, 409])
  const late = votes.find(({status}) => status === 409)
  t.regex(late?.text ?? '', /<textarea[^>]*>\s*ได้ \d เสียง/, 'what was typed stays')
  t.is((await deps.db.selectFrom('resolution').select('id').execute()).length, 1)
  t.is((await secretary.getJson(`${meeting}/room`)).json().members.length, before.members.length)
})

test('a member’s arrival is rejected until their substitute has left', async (t) => {
  const {meeting, secretary, members} = await setUpMeetingForToday(t, {kind: 'working-group', items: [], there: 0})
  const memberId = members[1]?.id ?? ''
  await postAcceptedForm(t, secretary, `${meeting}/substitutes`, {memberId, substitute: 'นายแทน ขยัน'})
  const himself = await secretary.post(`${meeting}/arrivals`, {memberId})
  t.is(himself.status, 409)
  t.regex(extractErrorText(himself.text), /นายแทน ขยัน เข้าประชุมแทน นายวีระ กล้าหาญ โปรดบันทึกว่าผู้แทนออกจากห้องประชุมก่อน/)
  await postAcceptedForm(t, secretary, `${meeting}/departures`, {memberId})
  await postAcceptedForm(t, secretary, `${meeting}/arrivals`, {memberId})
})

test('when an agenda changes after the notice, members see the changes, both versions and which document was withdrawn', async (t) => {
  const {committeeId, secretary, members} = await setUpCommitteeWithMembers(t)
  const plan = {committeeId, heldOn: '25/1/2570', startsAt: '09:30', place: 'ห้องประชุมแก้วมุกดา'}
  const meeting = await postAcceptedForm(t, secretary, '/meetings', plan)
  const item = await postAcceptedForm(
    t,
    secretary,
    `${meeting}/items`,
    agendaItemInput({title: 'แผนพัฒนา', proposal: 'ข้อเสนอเดิม'}),
  )
  const file = {field: 'files', name: 'บัญชีเก่า.txt', bytes: Buffer.from('รายชื่อ')}
  t.is((await secretary.upload(`${item}/papers`, {}, file)).status, 303)
  await postAcceptedForm(t, secretary, `${meeting}/notice`, {letter: 'มห 0017/ว 12', sentOn: '15/1/2570', version: '1'})
  const member = members[0]?.client ?? secretary
  const [paper] = (await member.getJson(item)).json().papers
  await postAcceptedForm(t, secretary, `${item}/papers/${paper.id}/removal`)
  await postAcceptedForm(
    t,
    secretary,
    `${item}/edit`,
    agendaItemInput({title: 'แผนพัฒนา', proposal: 'ข้อเสนอใหม่', version: '1'}),
  )
  const {changes} = (await member.getJson(meeting)).json()
  t.deepEqual(
    changes.map(({what}: {what: string}) => what),
    ['แก้ไขรายละเอียดของเรื่อง แผนพัฒนา', 'ถอนเอกสาร บัญชีเก่า.txt ของเรื่อง แผนพัฒนา'],
  )
  t.is((await member.get(paper.href)).status, 404)
  t.regex((await member.get(item)).text, /ข้อเสนอใหม่/)
  const [told] = (await member.getJson(`/trail?subject=AgendaItem&id=${item.split('/').at(-1)}`)).json().items
  t.regex((await member.get(told.href)).text, /ข้อเสนอเดิม/, 'as the notice had it')
})
