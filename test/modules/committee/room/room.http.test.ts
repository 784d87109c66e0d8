import test from 'ava'
import {
  agendaItemInput,
  extractErrorText,
  postAcceptedForm,
  setUpCommitteeWithMembers,
  setUpMeetingForToday,
} from '../../../support/modules/committee/meetings.ts'

test('a recusal changes the quorum only for its item, and a lost quorum blocks the vote', async (t) => {
  const items = [agendaItemInput({parties: 'ปิติ ยินดี'}), agendaItemInput({title: 'เรื่องอื่น'})]
  const {
    meeting,
    secretary,
    members,
    items: [first = '', second = ''],
  } = await setUpMeetingForToday(t, {items, there: 4})
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  await postAcceptedForm(t, secretary, `${first}/opening`)
  const room = async () => (await secretary.getJson(`${meeting}/room`)).json()
  t.regex((await room()).quorum.title, /^ครบองค์ประชุม: อยู่ 3 จากผู้มีสิทธิ 5 คน \(ต้องมีอย่างน้อย 3\)/)
  await postAcceptedForm(t, secretary, `${meeting}/departures`, {memberId: members[2]?.id ?? ''})
  const vote = {way: 'assent', text: 'เห็นชอบ', version: '1'}
  const stopped = await secretary.post(`${first}/resolution`, vote)
  t.is(stopped.status, 409)
  t.regex(extractErrorText(stopped.text), /ผู้มีสิทธิอยู่ในห้อง 2 คน แต่ต้องมีอย่างน้อย 3 คน/)
  t.regex(stopped.text, /<textarea[^>]*>\s*เห็นชอบ/, 'what was typed stays')
  await postAcceptedForm(t, secretary, `${meeting}/arrivals`, {memberId: members[2]?.id ?? ''})
  await postAcceptedForm(t, secretary, `${first}/resolution`, vote)
  t.is((await secretary.post(`${first}/resolution`, vote)).status, 409, 'a vote after closing')
  await postAcceptedForm(t, secretary, `${second}/opening`)
  t.regex((await room()).quorum.title, /อยู่ 4 จากผู้มีสิทธิ 6 คน/)
})

test('a tie is decided by the casting vote, and a dissenter’s reason is recorded', async (t) => {
  const {
    meeting,
    secretary,
    members,
    items: [item = ''],
  } = await setUpMeetingForToday(t)
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  await postAcceptedForm(t, secretary, `${item}/opening`)
  const votes = {way: 'show', for: '3', against: '3', text: 'เห็นชอบตามที่เสนอ'}
  const tied = await secretary.post(`${item}/resolution`, votes)
  t.is(tied.status, 422)
  t.regex(extractErrorText(tied.text), /ประธานจึงต้องออกเสียงชี้ขาด/)
  t.is((await secretary.post(`${item}/resolution`, {...votes, for: '4'})).status, 422, 'more votes than members')
  t.is((await secretary.post(`${item}/resolution`, {...votes, for: '2', casting: 'for'})).status, 422, 'no tie')
  await postAcceptedForm(t, secretary, `${item}/resolution`, {...votes, casting: 'for'})
  const reason = 'ยังไม่มีข้อมูลเพียงพอ'
  await postAcceptedForm(t, secretary, `${item}/dissents`, {memberId: members[4]?.id ?? '', reason})
  await postAcceptedForm(t, secretary, `${item}/tasks`, {what: 'แจ้งส่วนราชการ', who: 'สำนักงานจังหวัด', dueOn: '31/1/2570'})
  const {decision} = (await members[0]?.client.getJson(item))?.json() ?? {}
  t.regex(decision.how, /ชี้ขาดเห็นชอบ: ผ่าน/)
  t.is(decision.ballots[0].reason, reason)
  t.is(decision.tasks[0].dueOn, '2027-01-31')
})

test('a roll-call vote requires a choice from every participating member', async (t) => {
  const {
    meeting,
    secretary,
    members,
    items: [item = ''],
  } = await setUpMeetingForToday(t, {members: 3})
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  await postAcceptedForm(t, secretary, `${item}/opening`)
  const [a, b, c] = members.map(({id}) => `choice-${id}`)
  const vote = {way: 'by-name', text: 'ให้ย้าย', [`${a}`]: 'for', [`${b}`]: 'against'}
  t.is((await secretary.post(`${item}/resolution`, vote)).status, 422)
  await postAcceptedForm(t, secretary, `${item}/resolution`, {...vote, [`${c}`]: 'against'})
  t.regex((await secretary.getJson(item)).json().decision.how, /ไม่ผ่าน/)
  const notHe = await secretary.post(`${item}/dissents`, {memberId: members[1]?.id ?? '', reason: 'x'})
  t.is(notHe.status, 422, 'he voted with the majority')
})

test('a challenged member stays if two thirds of the others agree in a secret ballot, and otherwise loses access to the item', async (t) => {
  const {
    meeting,
    secretary,
    members,
    items: [item = ''],
  } = await setUpMeetingForToday(t)
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  await postAcceptedForm(t, secretary, `${item}/opening`)
  const challenged = (at: number, keepVotesFor: string) => ({
    memberId: members[at]?.id ?? '',
    way: 'challenged',
    ground: 'creditor-debtor-employer',
    keepVotesFor,
  })
  await postAcceptedForm(t, secretary, `${item}/recusals`, challenged(2, '4'))
  t.is((await members[2]?.client.get(item))?.status, 200, '4 of 5')
  await postAcceptedForm(t, secretary, `${item}/recusals`, challenged(3, '3'))
  t.is((await members[3]?.client.get(item))?.status, 404, '3 of 5')
  t.is((await members[3]?.client.get(meeting))?.status, 200)
  await postAcceptedForm(t, secretary, `${item}/recusals`, {
    memberId: members[4]?.id ?? '',
    way: 'declared',
    ground: 'kin',
  })
  const {concerned} = (await secretary.getJson(item)).json()
  t.is(concerned.recusals.length, 3)
  await postAcceptedForm(t, secretary, concerned.recusals[2].lift.action)
  t.is((await members[4]?.client.get(item))?.status, 200)
})

test('recording a second arrival or a substitute is rejected for a member who is already present', async (t) => {
  const {meeting, secretary, members} = await setUpMeetingForToday(t, {kind: 'working-group', items: [], there: 1})
  const [here, away] = members.map(({id}) => id)
  const both = await Promise.all([1, 2].map(() => secretary.post(`${meeting}/arrivals`, {memberId: away ?? ''})))
  t.deepEqual(both.map(({status}) => status).sort(), [303, 409], 'two secretaries at once')
  const twice = await secretary.post(`${meeting}/arrivals`, {memberId: here ?? ''})
  t.regex(extractErrorText(twice.text), /อยู่ในห้องแล้วตั้งแต่/)
  const instead = {memberId: here ?? '', substitute: 'นายแทน ขยัน'}
  t.regex(extractErrorText((await secretary.post(`${meeting}/substitutes`, instead)).text), /จึงบันทึกผู้เข้าประชุมแทนไม่ได้/)
  await postAcceptedForm(t, secretary, `${meeting}/substitutes`, {...instead, memberId: members[2]?.id ?? ''})
})

test('a substitute is rejected if the committee type allows none', async (t) => {
  const {meeting, secretary, members} = await setUpMeetingForToday(t, {items: [], there: 0})
  const instead = {memberId: members[0]?.id ?? '', substitute: 'นายแทน ขยัน'}
  const refused = await secretary.post(`${meeting}/substitutes`, instead)
  t.is(refused.status, 409)
  t.regex(extractErrorText(refused.text), /ไม่สามารถมอบหมายผู้อื่นเข้าประชุมแทนได้/)
})

test('an undecided item moves to the next agenda and stays hidden from its parties', async (t) => {
  const items = [agendaItemInput({title: 'เรื่องค้าง', parties: 'ปิติ ยินดี'})]
  const {
    committeeId,
    meeting,
    secretary,
    members,
    items: [item = ''],
  } = await setUpMeetingForToday(t, {items})
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  await postAcceptedForm(t, secretary, `${item}/opening`)
  await postAcceptedForm(t, secretary, `${item}/discussion`, {discussion: 'ขอข้อมูลเพิ่ม', version: '2'})
  const late = await secretary.post(`${item}/discussion`, {discussion: 'อีกคนพิมพ์', version: '2'})
  t.is(late.status, 409)
  t.regex(late.text, /ขอข้อมูลเพิ่ม/)
  t.regex(await postAcceptedForm(t, secretary, `${meeting}/ending`), /^\/meetings\/\w+$/)
  const next = await postAcceptedForm(t, secretary, '/meetings', {
    committeeId,
    heldOn: '26/2/2570',
    startsAt: '09:30',
    place: 'ที่เดิม',
  })
  const {agenda, title} = (await secretary.getJson(next)).json()
  t.regex(title, /2\/2570/)
  t.is(agenda[1].items[0].title, 'รับรองรายงานการประชุม ครั้งที่ 1/2570')
  t.is(agenda[2].items[0].title, 'เรื่องค้าง')
  await postAcceptedForm(t, secretary, `${next}/notice`, {letter: 'มห 0017/ว 20', sentOn: '15/1/2570', version: '1'})
  t.regex((await members[0]?.client.get(next))?.text ?? '', /เรื่องค้าง/)
  t.notRegex((await members[3]?.client.get(next))?.text ?? '', /เรื่องค้าง/)
})

test('a meeting without a quorum fails and is reconvened with a quorum of one third', async (t) => {
  const {committeeId, meeting, secretary, members} = await setUpMeetingForToday(t, {there: 2})
  t.is((await secretary.post(`${meeting}/opening`)).status, 409)
  await postAcceptedForm(t, secretary, `${meeting}/failure`)
  const recallOf = meeting.split('/').at(-1) ?? ''
  const again = {committeeId, recallOf, startsAt: '09:30', place: 'ที่เดิม'}
  t.is((await secretary.post('/meetings', {...again, heldOn: '15/1/2570'})).status, 422, 'the same day')
  const next = await postAcceptedForm(t, secretary, '/meetings', {...again, heldOn: '29/1/2570'})
  t.is((await secretary.getJson(next)).json().agenda[3].items.length, 1, 'the same agenda')
  const letters = [await secretary.getJson(`${meeting}/invitation`), await secretary.getJson(`${next}/invitation`)]
  t.deepEqual(
    letters.map((letter) => JSON.stringify(letter.json().document).includes('หนึ่งในสาม')),
    [false, true],
    'a third is enough only where the letter says so',
  )
  const notice = {letter: 'มห 0017/ว 20', sentOn: '15/1/2570', version: '1', recallStated: 'yes'}
  await postAcceptedForm(t, secretary, `${next}/notice`, notice)
  t.regex((await secretary.getJson(`${next}/room`)).json().quorum.title, /ต้องมีอย่างน้อย 2\)/)
  t.is((await secretary.post(`${next}/arrivals`, {memberId: members[0]?.id ?? ''})).status, 409, 'not today')
})

test('attachments of a meeting cancelled before its invitation become readable once the next meeting’s invitation is sent, except to members whom the item concerns', async (t) => {
  const {committeeId, secretary, members} = await setUpCommitteeWithMembers(t)
  const plan = {committeeId, startsAt: '09:30', place: 'ที่เดิม'}
  const draft = await postAcceptedForm(t, secretary, '/meetings', {...plan, heldOn: '1/2/2570'})
  const item = await postAcceptedForm(t, secretary, `${draft}/items`, agendaItemInput({parties: 'ปิติ ยินดี'}))
  const file = {field: 'files', name: 'บัญชี.txt', bytes: Buffer.from('รายชื่อ')}
  t.is((await secretary.upload(`${item}/papers`, {}, file)).status, 303)
  await postAcceptedForm(t, secretary, `${draft}/cancellation`, {reason: 'ประธานติดราชการ', version: '1'})
  t.is((await members[0]?.client.get(item))?.status, 404)
  const next = await postAcceptedForm(t, secretary, '/meetings', {...plan, heldOn: '8/2/2570'})
  await postAcceptedForm(t, secretary, `${next}/notice`, {letter: 'มห 0017/ว 21', sentOn: '15/1/2570', version: '1'})
  t.is((await members[0]?.client.getJson(item))?.json().papers.length, 1)
  t.is((await members[3]?.client.get(item))?.status, 404)
})

test('an item can be added from the room page during the meeting and considered there', async (t) => {
  const {meeting, secretary} = await setUpMeetingForToday(t, {items: []})
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  const {add} = (await secretary.getJson(`${meeting}/room`)).json()
  const {form, back} = (await secretary.getJson(add)).json()
  t.is(form.fields.part.value, '5')
  t.is(back, `${meeting}/room`)
  const other = {part: '5', title: 'กำหนดการประชุมครั้งต่อไป', secrecy: 'open', from: 'room'}
  t.is(await postAcceptedForm(t, secretary, `${meeting}/items`, other), `${meeting}/room`)
  const [item] = (await secretary.getJson(`${meeting}/room`)).json().items
  t.is(item.title, 'กำหนดการประชุมครั้งต่อไป')
  t.truthy(item.open)
  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  t.is((await secretary.getJson(`${meeting}/room`)).json().add, null)
})

test('a member is chosen to preside once the chair and the vice-chair have left', async (t) => {
  const {meeting, secretary, members} = await setUpMeetingForToday(t)
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  for (const {id} of members.slice(0, 2)) await postAcceptedForm(t, secretary, `${meeting}/departures`, {memberId: id})
  await postAcceptedForm(t, secretary, `${meeting}/presider`, {memberId: members[2]?.id ?? ''})
  t.regex((await secretary.getJson(`${meeting}/room`)).json().quorum.text, /มาลี รักไทย/)
})

test('an arrival is rejected after the meeting has ended, and minutes cannot be sent before they are drafted', async (t) => {
  const {meeting, secretary, members} = await setUpMeetingForToday(t)
  const member = {memberId: members[2]?.id ?? ''}
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  for (const step of ['departures', 'arrivals', 'departures'])
    await postAcceptedForm(t, secretary, `${meeting}/${step}`, member)
  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  t.is((await secretary.post(`${meeting}/arrivals`, member)).status, 409)
  t.is((await secretary.post(`${meeting}/minutes/sending`, {version: '1'})).status, 404)
  await postAcceptedForm(t, secretary, `${meeting}/minutes`)
  await postAcceptedForm(t, secretary, `${meeting}/minutes/sending`, {version: '1'})
})
