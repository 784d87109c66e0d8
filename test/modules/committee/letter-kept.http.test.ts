import test from 'ava'
import {agendaItemInput, postAcceptedForm, setUpMeetingForToday} from '../../support/modules/committee/meetings.ts'

const sheetOf = (html: string) => /<main[\s\S]*<\/main>/.exec(html)?.[0] ?? ''

test('a sent invitation keeps the committee’s name at that time, and a postponement creates a new version', async (t) => {
  const {deps, secretary, meeting} = await setUpMeetingForToday(t, {
    there: 0,
    items: [agendaItemInput({secrecy: 'secret'})],
  })
  const letter = `${meeting}/invitation`
  const before = sheetOf((await secretary.get(letter)).text)
  t.notRegex(before, /<strong>ลับ<\/strong>/, 'it does not mention the secret item')
  await deps.db.updateTable('committee').set({name: 'อ.ก.พ.จังหวัด (ชื่อใหม่)'}).execute()
  const page = (await secretary.get(letter)).text
  t.is(sheetOf(page), before)
  t.regex(page, /ปัจจุบันชื่อ อ\.ก\.พ\.จังหวัด \(ชื่อใหม่\)/)
  const put = {heldOn: '1/2/2570', startsAt: '09:30', place: 'ห้องประชุม', reason: 'ประธานติดราชการ'}
  await postAcceptedForm(t, secretary, `${meeting}/postponement`, {
    ...put,
    letter: 'มห 2',
    sentOn: '15/1/2570',
    version: '2',
  })
  const later = (await secretary.get(letter)).text
  t.regex(later, /ขอเลื่อนการประชุม/)
  t.regex(later, /ประธานติดราชการ/)
  t.is(sheetOf((await secretary.get(`${letter}?edition=1`)).text), before)
})

test('the printed agenda reveals nothing of a secret item, whose documents are issued as numbered copies', async (t) => {
  const secret = agendaItemInput({title: 'สอบสวนนายปิติ', background: 'ถูกกล่าวหาว่าทุจริต', secrecy: 'secret'})
  const {secretary, members, meeting, items} = await setUpMeetingForToday(t, {
    there: 0,
    items: [secret, agendaItemInput()],
  })
  const agenda = await secretary.get(`${meeting}/print`)
  const program = await secretary.getJson(`${meeting}/print`)
  for (const {text} of [agenda, program]) {
    t.notRegex(text, /สอบสวนนายปิติ|ทุจริต/)
    t.regex(text, /เรื่องลับ ตามเอกสารแยกชุด/)
  }
  const copies = `${items[0]}/copies`
  t.is((await secretary.get(`${copies}/print`)).status, 409, 'nobody has been given one')
  const [one, other] = members
  t.is((await secretary.post(copies, {memberIds: [one?.id ?? '', other?.id ?? ''], givenOn: '15/1/2570'})).status, 303)
  const enclosure = (await secretary.get(`${copies}/print`)).text
  for (const text of ['ฉบับที่ 1 จาก 2 ฉบับ', one?.name ?? '', other?.name ?? '', 'ทุจริต'])
    t.true(enclosure.includes(text), text)
  t.is(enclosure.match(/<strong>ลับ<\/strong>/g)?.length, 4, 'above and below each copy')
  t.is((await one?.client.get(`${copies}/print`))?.status, 403)
})

test('sent minutes keep their attendance list when member records change afterwards', async (t) => {
  const {deps, secretary, members, meeting, items} = await setUpMeetingForToday(t)
  const [item = ''] = items
  const dissenter = members[2]
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  await postAcceptedForm(t, secretary, `${item}/opening`)
  await postAcceptedForm(t, secretary, `${item}/resolution`, {way: 'assent', text: 'เห็นชอบตามที่เสนอ'})
  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  await postAcceptedForm(t, secretary, `${meeting}/minutes`)
  const minutes = `${meeting}/minutes/print`
  const draft = sheetOf((await secretary.get(minutes)).text)
  const ended = {endedOn: '2027-01-10', name: 'ชื่อใหม่'}
  await deps.db
    .updateTable('committeeMember')
    .set({endedOn: ended.endedOn})
    .where('id', '=', dissenter?.id ?? '')
    .execute()
  t.is(sheetOf((await secretary.get(minutes)).text), draft, 'who came was a member')
  await postAcceptedForm(t, secretary, `${meeting}/minutes/sending`)
  await deps.db.updateTable('committeeMember').set({name: ended.name}).execute()
  await deps.db.updateTable('committee').set({name: ended.name}).execute()
  const sent = sheetOf((await secretary.get(minutes)).text)
  t.true(sent.includes(dissenter?.name ?? '-'))
  t.false(sent.includes(ended.name))
  await postAcceptedForm(t, secretary, `${item}/tasks`, {what: 'ทำคำสั่ง', who: 'สำนักงานจังหวัด', dueOn: ''})
  const later = sheetOf((await secretary.get(minutes)).text)
  t.regex(later, /มอบหมายให้สำนักงานจังหวัด ทำคำสั่ง/, 'what the meeting gave to do is added')
  t.true(later.includes(dissenter?.name ?? '-'))
  t.false(later.includes(ended.name))
})
