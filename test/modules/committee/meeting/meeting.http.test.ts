import test from 'ava'
import {
  agendaItemInput,
  extractErrorText,
  postAcceptedForm,
  setUpCommitteeWithMembers,
  setUpMeetingForToday,
} from '../../../support/modules/committee/meetings.ts'
import {listTodayRows} from '../../../support/services/tasks.ts'

const planned = {startsAt: '09.30', place: 'ห้องประชุมแก้วมุกดา', number: ''}

test('a secretary plans a meeting, builds its agenda and invites the members, who reply', async (t) => {
  const {committeeId, secretary, members} = await setUpCommitteeWithMembers(t)
  const wrong = await secretary.post('/meetings', {committeeId, heldOn: '1/1/2570', startsAt: '25:00'})
  t.is(wrong.status, 422)
  t.regex(extractErrorText(wrong.text), /09:30/)
  const meeting = await postAcceptedForm(t, secretary, '/meetings', {...planned, committeeId, heldOn: '25/1/2570'})
  const first = await postAcceptedForm(t, secretary, `${meeting}/items`, agendaItemInput())
  const second = await postAcceptedForm(
    t,
    secretary,
    `${meeting}/items`,
    agendaItemInput({title: 'เรื่องที่สอง', kind: ''}),
  )
  await postAcceptedForm(t, secretary, `${second}/place`, {to: 'up'})
  const page = (await secretary.getJson(meeting)).json()
  t.regex(page.title, /ครั้งที่ 1\/2570/)
  t.deepEqual(
    page.agenda[3].items.map(({place, title}: {place: string; title: string}) => `${place} ${title}`),
    ['4.1 เรื่องที่สอง', '4.2 กำหนดแนวทางการบริหารทรัพยากรบุคคล'],
  )
  const [chair] = members
  t.is((await chair?.client.get(meeting))?.status, 404, 'members know nothing before the notice')
  await postAcceptedForm(t, secretary, `${meeting}/notice`, {letter: 'มห 0017/ว 12', sentOn: '15/1/2570', version: '1'})
  const seen = (await chair?.client.getJson(meeting))?.json()
  t.is(seen.agenda[3].items.length, 2)
  t.regex((await chair?.client.get(meeting))?.text ?? '', /answer(=|&#x3D;)cannot">เข้าประชุมไม่ได้/)
  const declining = (await chair?.client.getJson(`${seen.reply.other}?answer=cannot`))?.json()
  t.like(declining.form.fields, {answer: {value: 'cannot'}})
  t.notRegex((await chair?.client.get(seen.reply.other))?.text ?? '', /ไม่บังคับ/)
  await postAcceptedForm(t, chair?.client ?? secretary, seen.reply.attends.action, {answer: 'attends'})
  const refused = await members[1]?.client.post(`${meeting}/members/${members[1]?.id}/reply`, {answer: 'cannot'})
  t.is(refused?.status, 422, 'without a reason')
  await members[1]?.client.post(`${meeting}/members/${members[1]?.id}/reply`, {answer: 'cannot', reason: 'ติดราชการ'})
  t.deepEqual(await listTodayRows(members[1]!.client), [], 'a declined meeting leaves Today')
  t.is((await members[1]?.client.post(`${meeting}/members/${chair?.id}/reply`, {answer: 'attends'}))?.status, 403)
  t.is((await secretary.getJson(meeting)).json().members[0].badge.label, 'เข้าประชุม')
  t.is((await chair?.client.get(first))?.status, 200)
  for (const path of [meeting, first, `${meeting}/now`, `${meeting}/print`, '/meetings'])
    t.is((await chair?.client.get(path))?.status, 200, path)
  t.is((await chair?.client.get(`${meeting}/room`))?.status, 403)
})

test('a notice sent less than three days before the meeting shows its due date and requires a reason for urgency', async (t) => {
  const {committeeId, secretary} = await setUpCommitteeWithMembers(t)
  const meeting = await postAcceptedForm(t, secretary, '/meetings', {...planned, committeeId, heldOn: '17/1/2570'})
  const notice = {letter: 'มห 0017/ว 12', sentOn: '15/1/2570', version: '1'}
  const late = await secretary.post(`${meeting}/notice`, notice)
  t.is(late.status, 422)
  t.regex(late.text, /14 มกราคม/)
  await postAcceptedForm(t, secretary, `${meeting}/notice`, {...notice, urgentReason: 'ครบกำหนดสั่งการของ ก.พ.'})
})

test('members see agenda changes made after the notice, including an item’s former title', async (t) => {
  const {committeeId, secretary, members} = await setUpCommitteeWithMembers(t)
  const meeting = await postAcceptedForm(t, secretary, '/meetings', {...planned, committeeId, heldOn: '25/1/2570'})
  const item = await postAcceptedForm(t, secretary, `${meeting}/items`, agendaItemInput({title: 'ชื่อเดิม'}))
  await postAcceptedForm(t, secretary, `${meeting}/notice`, {letter: 'มห 0017/ว 12', sentOn: '15/1/2570', version: '1'})
  await postAcceptedForm(t, secretary, `${item}/edit`, agendaItemInput({title: 'ชื่อใหม่', version: '1'}))
  await postAcceptedForm(t, secretary, `${meeting}/items`, agendaItemInput({title: 'เรื่องเร่งด่วน'}))
  const {changes} = (await members[0]?.client.getJson(meeting))?.json() ?? {}
  t.deepEqual(
    changes.map(({what}: {what: string}) => what),
    ['เพิ่มเรื่อง เรื่องเร่งด่วน', 'แก้ไขเรื่อง ชื่อเดิม เป็น ชื่อใหม่'],
  )
  t.is((await secretary.post(`${item}/place`, {to: 'down'})).status, 409, 'numbers that were told stay')
})

test('a member who is a party to an item cannot see the item or its attachments', async (t) => {
  const {committeeId, secretary, members} = await setUpCommitteeWithMembers(t)
  const meeting = await postAcceptedForm(t, secretary, '/meetings', {...planned, committeeId, heldOn: '25/1/2570'})
  const item = await postAcceptedForm(
    t,
    secretary,
    `${meeting}/items`,
    agendaItemInput({title: 'เรื่องลับของปิติ', parties: 'ปิติ ยินดี'}),
  )
  const file = {field: 'files', name: 'หลักฐาน.txt', bytes: Buffer.from('ข้อเท็จจริง')}
  t.is((await secretary.upload(`${item}/papers`, {}, file)).status, 303)
  await postAcceptedForm(t, secretary, `${meeting}/notice`, {letter: 'มห 0017/ว 12', sentOn: '15/1/2570', version: '1'})
  const paper = (await members[0]?.client.getJson(item))?.json().papers[0].href
  t.is((await members[0]?.client.get(paper))?.status, 200)
  const concerned = members[3]?.client
  for (const path of [meeting, `${meeting}/print`, `${meeting}/now`, '/meetings', '/trail'])
    for (const answer of [await concerned?.get(path), await concerned?.getJson(path)]) {
      t.is(answer?.status, 200, path)
      t.notRegex(answer?.text ?? '', /เรื่องลับของปิติ/, path)
    }
  for (const path of [item, paper]) t.is((await concerned?.get(path))?.status, 404, path)
})

test('an item offers only the possible up and down moves, and none when it is alone in its agenda part', async (t) => {
  const {committeeId, secretary} = await setUpCommitteeWithMembers(t)
  const meeting = await postAcceptedForm(t, secretary, '/meetings', {...planned, committeeId, heldOn: '25/1/2570'})
  for (const title of ['หนึ่ง', 'สอง', 'สาม'])
    await postAcceptedForm(t, secretary, `${meeting}/items`, agendaItemInput({title}))
  await postAcceptedForm(t, secretary, `${meeting}/items`, agendaItemInput({part: '5', title: 'อื่น ๆ', kind: ''}))
  const {agenda} = (await secretary.getJson(meeting)).json()
  const moves = (part: number) =>
    agenda[part].items.map((item: {moves: {label: string}[]}) => item.moves.map(({label}) => label))
  t.deepEqual(moves(3), [['เลื่อนลง'], ['เลื่อนขึ้น', 'เลื่อนลง'], ['เลื่อนขึ้น']])
  t.deepEqual(moves(4), [[]])
})

test('postponing a meeting after the invitation issues a new notice, keeps the agenda and clears the members’ replies', async (t) => {
  const {committeeId, secretary, members} = await setUpCommitteeWithMembers(t)
  const meeting = await postAcceptedForm(t, secretary, '/meetings', {...planned, committeeId, heldOn: '25/1/2570'})
  const item = await postAcceptedForm(t, secretary, `${meeting}/items`, agendaItemInput())
  t.is((await secretary.get(`${meeting}/postponement`)).status, 409, 'nobody was called yet')
  await postAcceptedForm(t, secretary, `${meeting}/notice`, {letter: 'มห 0017/ว 12', sentOn: '15/1/2570', version: '1'})
  const member = members[0]?.client ?? secretary
  await postAcceptedForm(t, member, `${meeting}/members/${members[0]?.id}/reply`, {answer: 'attends'})
  const put = {startsAt: '13:30', place: 'ห้องประชุมแก้วมุกดา', reason: 'ประธานติดราชการด่วน', version: '2'}
  const letter = {letter: 'มห 0017/ว 15', sentOn: '15/1/2570'}
  const tooSoon = await secretary.post(`${meeting}/postponement`, {...put, ...letter, heldOn: '17/1/2570'})
  t.is(tooSoon.status, 422)
  t.regex(tooSoon.text, /14 มกราคม/, 'the days of notice count for the new day')
  t.is((await member.post(`${meeting}/postponement`, {...put, ...letter, heldOn: '1/2/2570'})).status, 403)
  await postAcceptedForm(t, secretary, `${meeting}/postponement`, {...put, ...letter, heldOn: '1/2/2570'})
  const seen = (await member.getJson(meeting)).json()
  t.regex(seen.lead, /1 กุมภาพันธ์ .*13:30/)
  t.is(seen.agenda[3].items[0].href, item)
  t.is(seen.reply.title, 'ท่านเข้าประชุมวันที่ 1 กุมภาพันธ์ พ.ศ. 2570 เวลา 13:30 น. ได้หรือไม่')
  t.like(seen.notices, [{title: 'เลื่อนจากวันที่ 25 มกราคม พ.ศ. 2570', text: 'ประธานติดราชการด่วน'}])
  const invitation = (await secretary.get(`${meeting}/invitation`)).text
  t.regex(invitation, /ขอเลื่อนการประชุม[\s\S]*25 มกราคม[\s\S]*เนื่องจากประธานติดราชการด่วน จึงขอเลื่อนการประชุมเป็นวันที่ 1 กุมภาพันธ์/)
  t.regex((await member.get(meeting)).text, /เลื่อนจากวันที่[\s\S]*ประธานติดราชการด่วน/, 'and why')
  t.regex((await member.get('/')).text, /ตอบรับการประชุม(?:(?!href=).)*1 ก\.พ\. 2570/s)
  t.like(
    (await listTodayRows(secretary)).find(({href}) => href === meeting),
    {label: 'เข้าประชุม', when: 'อีก 17 วัน'},
  )
})

test('postponing a meeting to a mistyped year asks for confirmation', async (t) => {
  const {secretary, meeting} = await setUpMeetingForToday(t, {there: 0})
  const {form} = (await secretary.getJson(`${meeting}/postponement`)).json()
  const fields = {startsAt: '09:30', place: 'ห้องประชุม', reason: 'น้ำท่วม', sentOn: '15/1/2570', letter: 'มห 0017/ว 13'}
  const sent = {...fields, heldOn: '25/1/2571', version: String(form.version), confirmed: 'none'}
  const answer = await secretary.post(`${meeting}/postponement`, sent)
  t.is(answer.status, 409)
  t.regex(answer.text, /375 วัน/)
})
