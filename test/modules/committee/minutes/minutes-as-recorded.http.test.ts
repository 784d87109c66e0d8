import test from 'ava'
import {readWordXml} from '../../../support/formats/word.ts'
import {motionText, setUpMeetingWithManualClock} from '../../../support/modules/committee/meeting-room.ts'
import {
  agendaItemInput,
  postAcceptedForm,
  setUpCommitteeWithMembers,
} from '../../../support/modules/committee/meetings.ts'
import {correctVoteInProceedings, submitVoteCorrection} from '../../../support/modules/committee/proceedings.ts'

const decision = 'ไม่อนุมัติให้ย้ายนายดำ และให้ทบทวน'
const lost = {way: 'show', for: '2', against: '4'}
const assent = {way: 'assent', text: 'เห็นชอบ'}
const plan = {heldOn: '15/2/2570', startsAt: '09:30', place: 'ห้อง 1'}

test('a defeated motion and the decision taken instead are separate texts, which the secretary previews as they will print', async (t) => {
  const {deps, secretary, meeting, items, post, read, end, committeeId} = await setUpMeetingWithManualClock(t)
  const [item = ''] = items
  const vote = `${item}/resolution`
  for (const path of [meeting, item]) await post(`${path}/opening`)
  t.is((await read(`${vote}?way=show`)).form.fields.text.label, 'ข้อเสนอที่นำมาลงคะแนน')
  t.regex((await secretary.post(vote, {...lost, text: decision})).text, /มีความหมายตรงกันข้าม/)
  const typed = {...lost, text: `ที่ประชุมพิจารณาแล้ว มีมติ${motionText}`, instead: decision}
  t.regex((await secretary.post(vote, {...typed, for: '4', against: '2'})).text, /ผลคะแนนที่ระบุแสดงว่าข้อเสนอผ่าน/)
  t.regex(
    (await secretary.post(vote, {...assent, text: 'เห็นชอบร่างประกาศ พ.ศ. …', confirmed: 'none'})).text,
    /จะระบุข้อความว่า/,
  )
  const printed = new RegExp(`ไม่เห็นชอบข้อเสนอต่อไปนี้: ${motionText}[^]{1,200}และมีมติว่า ${decision}`)
  const asked = (await secretary.post(vote, {...typed, confirmed: 'none'})).text
  t.regex(asked, printed)
  await post(vote, {...typed, confirmed: /name="confirmed" value="(\w+)"/.exec(asked)?.[1]})
  await post(`${item}/tasks`, {what: 'ทบทวนคำขอ', who: 'สำนักงานจังหวัด'})
  await end()
  const {id} = await deps.db.selectFrom('resolution').select('id').executeTakeFirstOrThrow()
  await post(`/resolutions/${id}/letters`, {
    addressee: 'นายดำ',
    text: 'เพื่อทราบ',
    letter: 'มห 1',
    sentOn: '15/1/2570',
  })
  const row = await deps.db.selectFrom('resolutionLetter').select('id').executeTakeFirstOrThrow()
  const letter = `/resolutions/${id}/letters/${row.id}/print`
  const followUp = (await read(await post('/meetings', {committeeId, ...plan}))).agenda[2].items[0].href
  const extract = `${item.replace('/items', '/minutes/items')}/extract`
  for (const path of [letter, `${meeting}/minutes/print`, extract, item, followUp, '/resolutions?q=ทบทวน'])
    t.regex((await secretary.get(path)).text, printed, path)

  t.regex((await submitVoteCorrection(secretary, item, {text: decision, instead: ''})).text, /มีความหมายตรงกันข้าม/)
  t.notRegex((await secretary.get(letter)).text, /หนังสือนี้ไม่เป็นปัจจุบันแล้ว/)
  await correctVoteInProceedings(t, secretary, item, {instead: 'ให้รอปีหน้า'})
  t.is((await read('/resolutions?q=รอปีหน้า')).items.length, 1)
  const issued = (await secretary.get(letter)).text
  t.regex(issued, printed)
  t.regex(issued, /หนังสือนี้ไม่เป็นปัจจุบันแล้ว/)
})

test('the minutes print a resolution only for items on which the meeting decided something, and state when the quorum was lost', async (t) => {
  const agenda = [
    agendaItemInput(),
    agendaItemInput(),
    agendaItemInput({parties: 'มานะ อดทน'}),
    agendaItemInput(),
    agendaItemInput({part: '1'}),
  ]
  const {secretary, meeting, items, post, member, end} = await setUpMeetingWithManualClock(t, agenda, 3)
  await post(`${items[3]}/withdrawal`, {reason: 'ซ้ำ', version: '1'})
  for (const path of [meeting, items[0]]) await post(`${path}/opening`)
  await post(`${items[0]}/closing`, {as: 'deferred'})
  await post(`${items[1]}/opening`)
  await member('departures', 2)
  await post(`${items[1]}/closing`, {as: 'deferred'})
  const {parts} = await end()
  const [deferred, short, unopened, withdrawn] = parts[3].items
  t.deepEqual(parts[0].items[0].resolution, [])
  t.deepEqual(deferred.resolution, ['ให้นำเรื่องนี้เสนอที่ประชุมครั้งต่อไป'])
  t.regex(short.paragraphs.join(), /2 คน จากผู้มีสิทธิ 6 คน จึงไม่ครบองค์ประชุม.*ไม่ได้มีมติ/)
  t.regex(unopened.paragraphs.join(), /ไม่ได้นำขึ้นพิจารณา/)
  t.notRegex(unopened.paragraphs.join(), /ออกจากห้อง/)
  t.is(withdrawn.title, '4.4 (ถอนเรื่อง)')
  t.is((await secretary.get(`${meeting}/minutes/print`)).text.match(/มติที่ประชุม/g)?.length, 1)
})

test('minutes include proposals, who presided, the order of items, departures, guests and positions, and reflect corrections', async (t) => {
  const office = await setUpMeetingWithManualClock(t, [agendaItemInput({proposal: motionText}), agendaItemInput()])
  const {deps, secretary, meeting, members, items, at, post, member, end, edit, minutes, versionOf} = office
  const came = members.map(({id}) => id)
  await deps.db.updateTable('committeeMember').set({post: 'ปลัดจังหวัด'}).where('capacity', '=', 'chair').execute()
  await post(`${meeting}/opening`)
  at('09:35')
  for (const nth of [0, 1]) await member('departures', nth)
  await member('presider', 2)
  await post(`${items[1]}/opening`)
  await post(`${items[1]}/resolution`, assent)
  await member('presider', 3)
  await post(`${items[0]}/opening`)
  const choices = Object.fromEntries(came.map((id, nth) => [`choice-${id}`, nth === 5 ? 'against' : 'for']))
  await post(`${items[0]}/resolution`, {way: 'by-name', text: motionText, ...choices})
  at('09:45')
  const {present, course, parts} = await end()
  t.regex(present[0], /^นายสมชาย ใจดี – ปลัดจังหวัด – ประธาน.*\(ออกจากห้องประชุมเวลา 09\.35 น\. ไม่ได้ร่วมพิจารณาเรื่องใด\)$/)
  t.notRegex(parts[3].items[0].paragraphs.join(), /สมชาย/, 'an early departure is stated once')
  t.regex(course.join(), /นายสมชาย \S+ เป็นประธานในที่ประชุม.*อยู่ในที่ประชุม 6 คน.*จึงครบองค์ประชุม.*4\.2, 4\.1/)
  t.regex(parts[3].items[0].paragraphs.join(), /ข้อเสนอ อนุมัติให้ย้าย.*นายปิติ \S+ เป็นประธานในที่ประชุมสำหรับเรื่องนี้/)
  t.regex(parts[3].items[0].resolution.join(), /เรียกชื่อ.*ผู้ไม่เห็นชอบ ได้แก่ นายมานะ/)
  t.regex(parts[3].items[1].paragraphs.join(), /นางสาวมาลี[^,"]* เป็นประธานในที่ประชุมสำหรับเรื่องนี้/)
  for (const guests of ['นายผิด', 'นายแขก นิติกร']) await edit(`${meeting}/minutes/edit`, {guests, takenBy: 'เลขา'})
  t.deepEqual((await minutes()).attending, ['นายแขก นิติกร'])
  const word = await fetch(`${secretary.url}${meeting}/minutes/print?as=word`, {
    headers: {cookie: secretary.cookie ?? ''},
  })
  const xml = await readWordXml(await word.bytes())
  t.regex(xml.replace(/<[^>]+>|\u200b/g, ''), /นายแขก.*ประธานในที่ประชุม/)

  const record = `${meeting}/record`
  const hours = {opened: '09:00', ended: '09:40', came, presiderId: came[4] ?? ''}
  const absent = {...hours, came: came.slice(0, 4), reason: 'พิมพ์ผิด', version: await versionOf(record)}
  t.regex((await secretary.post(record, absent)).text, /โปรดเลือกกรรมการที่อยู่ในห้องประชุม/)
  await edit(record, hours)
  t.is((await minutes()).present[0], present[0])
  t.regex(
    JSON.stringify((await minutes()).parts),
    /นางชูใจ[^,"]* เป็นประธานในที่ประชุมสำหรับเรื่องนี้.*นางสาวมาลี[^,"]* เป็นประธานในที่ประชุมสำหรับเรื่องนี้/,
  )
  await edit(record, {opened: '07:00', ended: '08:00', came, stayed: came[1]})
  t.regex((await minutes()).present[0], /\(ออกจากห้องประชุมระหว่างการประชุม [^\d]*\)/, 'no hour is invented')
  t.notRegex((await minutes()).present[1], /ออกจากห้อง/)
})

test('a meeting recorded on a later date does not print the data entry times as its own times', async (t) => {
  const {deps, meeting, members, post, end, edit, minutes} = await setUpMeetingWithManualClock(t)
  deps.clock.today = () => '2027-01-18'
  await post(`${meeting}/opening`)
  t.is((await end()).begins, 'เริ่มประชุมเวลา (ไม่ได้บันทึก)')
  await edit(`${meeting}/record`, {opened: '13:30', ended: '15:00', came: members.map(({id}) => id)})
  t.is((await minutes()).begins, 'เริ่มประชุมเวลา 13.30 น.')
})

test('minutes that were sent with an earlier release’s wording are not reworded when a letter about a resolution is written', async (t) => {
  const {deps, secretary, meeting, items, post, end, minutes} = await setUpMeetingWithManualClock(t)
  for (const path of [meeting, items[0]]) await post(`${path}/opening`)
  await post(`${items[0]}/resolution`, assent)
  const {course: _, ...older} = await end()
  older.parts[3].items[0].paragraphs = ['ถ้อยคำเดิม']
  await deps.db
    .updateTable('minutes')
    .set({document: JSON.stringify(older)})
    .execute()
  const {id} = await deps.db.selectFrom('resolution').select('id').executeTakeFirstOrThrow()
  await post(`/resolutions/${id}/letters`, {addressee: 'นายดำ', text: 'เพื่อทราบ'})
  t.deepEqual(await minutes(), {...older, course: []})
  for (const path of ['minutes', 'minutes/print']) t.regex((await secretary.get(`${meeting}/${path}`)).text, /ถ้อยคำเดิม/)
})

test('a meeting is numbered within the year of its date', async (t) => {
  const {secretary, committeeId} = await setUpCommitteeWithMembers(t, {today: '2026-12-10'})
  const second = await postAcceptedForm(t, secretary, '/meetings', {
    committeeId,
    ...plan,
    heldOn: '20/12/2569',
    number: '2',
  })
  t.falsy((await secretary.getJson('/meetings/new')).json().form.fields.number.value)
  await postAcceptedForm(t, secretary, `${second}/edit`, {...plan, number: '2', version: '1'})
  t.regex((await secretary.getJson(second)).json().title, / 1\/2570/)
})

test('a corrected meeting number appears in the invitation, the minutes and the next agenda, and cannot be changed after the minutes are confirmed', async (t) => {
  const {deps, secretary, meeting, committeeId, post, read, edit, end, minutes, versionOf} =
    await setUpMeetingWithManualClock(t)
  const path = `${meeting}/number`
  await edit(path, {number: '3'})
  t.regex((await read(`${meeting}/invitation`)).title, /3\/2570/)
  t.regex((await read(`${meeting}/invitation?edition=1`)).title, /1\/2570/)
  await post(`${meeting}/opening`)
  await end()
  const next = await post('/meetings', {committeeId, ...plan})
  t.is((await secretary.post(path, {number: '4', reason: 'ผิด', version: await versionOf(path)})).status, 422)
  await edit(path, {number: '2'})
  t.is((await minutes()).number, 'ครั้งที่ 2/2570')
  t.regex((await read(next)).agenda[1].items[0].title, /2\/2570/)
  const version = await versionOf(path)
  await deps.db.updateTable('minutes').set({state: 'confirmed'}).execute()
  t.is((await secretary.post(path, {number: '1', reason: 'ผิด', version})).status, 409)
})

test('the items of a cancelled meeting move to the same sections of the next agenda, and are counted once in the statistics', async (t) => {
  const {meeting, committeeId, post, read, edit} = await setUpMeetingWithManualClock(
    t,
    ['1', '4', '5'].map((part) => agendaItemInput({part})),
    0,
  )
  await edit(`${meeting}/cancellation`, {})
  const {agenda} = await read(await post('/meetings', {committeeId, ...plan}))
  t.deepEqual(
    agenda.map(({items}: {items: unknown[]}) => items.length),
    [1, 0, 0, 1, 1],
  )
  const {tables} = await read(`/committees/${committeeId}/statistics?year=2570`)
  t.is(tables[0].rows[0].cells[3].text, '-', 'not a committee of no members')
  t.is(tables[2].rows[0].cells[0].value, 3)
})

test('an invitation to a reconvened meeting states the reduced quorum only if that quorum will apply', async (t) => {
  const {meeting, committeeId, post, read, edit} = await setUpMeetingWithManualClock(t, [], 1)
  await post(`${meeting}/failure`)
  for (const [heldOn, recallStated, isStated] of [
    ['25/1/2570', 'yes', true],
    ['25/1/2570', '', false],
    ['25/2/2570', 'yes', false],
  ] as const) {
    const next = await post('/meetings', {committeeId, ...plan, heldOn, recallOf: meeting.split('/').at(-1)})
    await edit(`${next}/notice`, {letter: 'มห 2', sentOn: '15/1/2570', ...(recallStated && {recallStated})})
    t.is(JSON.stringify((await read(`${next}/invitation`)).document).includes('หนึ่งในสาม'), isStated)
  }
})
