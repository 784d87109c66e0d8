import test from 'ava'
import {setUpMeetingWithManualClock} from '../../../support/modules/committee/meeting-room.ts'
import {agendaItemInput, postAcceptedForm} from '../../../support/modules/committee/meetings.ts'
import {
  absentFromItemInput,
  createProceedingsFormActions,
  extractIdFromPathEnd,
  proceedingsRowInput,
  readProceedingsDefaults,
  setUpUnrecordedPastMeeting,
} from '../../../support/modules/committee/proceedings.ts'
import {setUpSubcommitteeOffice} from '../../../support/modules/committee/subcommittee.ts'

const nextMeeting = {heldOn: '15/2/2570', startsAt: '09:30', place: 'ห้อง 1'}
const errorsIn = (html: string) => [...html.matchAll(/<li><a href="#f-([a-zA-Z]+)/g)].map(([, name]) => name)

test('one submission records twelve items and drafts minutes with the entered times, attendance and outcomes', async (t) => {
  const office = await setUpUnrecordedPastMeeting(
    t,
    Array.from({length: 12}, (_, index) => agendaItemInput({title: `เรื่อง ${index + 1}`})),
  )
  const {meeting, members, items, plain, record, minutes, read} = office
  t.is((await read(meeting)).main.href, `${meeting}/proceedings`)
  const location = await record({
    ...plain,
    place: 'ห้องประชุมภูผาเทิบ',
    electronic: 'yes',
    guests: 'นายแขก นิติกร',
    ...proceedingsRowInput(members[3]?.id, {attendance: 'online'}),
    ...proceedingsRowInput(members[4]?.id, {arrived: '10.05'}),
    ...proceedingsRowInput(members[5]?.id, {attendance: 'absent', absence: 'ติดราชการ'}),
    ...absentFromItemInput(items[0], members[4], 'out'),
    ...proceedingsRowInput(items[1], {outcome: 'skipped'}),
    ...proceedingsRowInput(items[2], {
      outcome: 'voted',
      way: 'by-name',
      opponents: [members[2]?.id ?? ''],
      discussion: 'อภิปรายกว้างขวาง',
    }),
    ...proceedingsRowInput(items[3], {outcome: 'resolved'}),
  })
  t.is(location, `${meeting}/minutes`)
  const {where, begins, ends, present, absent, attending, course, parts} = await minutes()
  t.deepEqual([begins, ends], ['เริ่มประชุมเวลา 09.30 น.', 'เลิกประชุมเวลา 11.45 น.'])
  t.is(where, 'ณ ห้องประชุมภูผาเทิบ และผ่านสื่ออิเล็กทรอนิกส์')
  t.deepEqual(
    present.map((line: string) => /\((.*)\)$/.exec(line)?.[1]),
    [undefined, undefined, undefined, 'ผ่านสื่ออิเล็กทรอนิกส์', 'เข้าห้องประชุมเวลา 10.05 น. ตั้งแต่เรื่องที่ 4.3'],
  )
  t.regex(absent.join(), /มานะ.*\(ติดราชการ\)/)
  t.deepEqual(attending, ['นายแขก นิติกร'])
  t.regex(course.join(), /4 คน จากผู้มีสิทธิ 6/)
  t.notRegex(course.join(), /ตามลำดับ/)
  const [first, skipped, voted, resolved] = parts[3].items
  t.notRegex(first.paragraphs.join(), /ชูใจ/, 'a late arrival is stated once')
  t.notRegex([...course, ...voted.paragraphs, ...voted.resolution].join(), /: /, 'minutes have no labels of a screen')
  t.regex(skipped.paragraphs.join(), /ไม่ได้นำขึ้นพิจารณา/)
  t.regex([...voted.paragraphs, ...voted.resolution].join(), /อภิปรายกว้างขวาง.*เห็นชอบ 4.*ผู้ไม่เห็นชอบ ได้แก่ นางสาวมาลี/)
  t.is(resolved.resolution[0], 'เห็นชอบตามที่เสนอ')
})

test('all validation errors in the proceedings form are shown at once at their fields, and nothing is stored', async (t) => {
  const {deps, members, items, plain, submit, record} = await setUpUnrecordedPastMeeting(t)
  const answer = await submit({
    ...plain,
    ended: '9.00',
    ...proceedingsRowInput(members[2]?.id, {attendance: 'online', left: 'เที่ยง'}),
    ...proceedingsRowInput(items[0], {outcome: ''}),
    ...proceedingsRowInput(items[1], {outcome: 'skipped', discussion: 'หารือแล้ว'}),
    ...proceedingsRowInput(items[2], {outcome: 'voted', for: '5', against: '4'}),
  })
  t.is(answer.status, 422)
  t.deepEqual(errorsIn(answer.text), ['ended', 'attendance', 'left', 'outcome', 'outcome', 'for'])
  t.regex(answer.text, /4\.2 ผลการพิจารณา/)
  t.regex(answer.text, /หารือแล้ว/)
  t.deepEqual(await deps.db.selectFrom('attendance').select('id').execute(), [])
  await record(plain)
})

test('proceedings with a lost quorum and a voter who has a conflict of interest are saved as entered after the secretary confirms the warnings', async (t) => {
  const office = await setUpUnrecordedPastMeeting(t, [agendaItemInput(), agendaItemInput({parties: 'มานะ อดทน'})])
  const {deps, meeting, members, items, plain, submit, record, minutes, secretary} = office
  t.like(await readProceedingsDefaults(secretary, meeting), absentFromItemInput(items[1], members[5], 'party'))
  const typed = {
    ...plain,
    ...Object.assign({}, ...members.slice(2).map((member) => absentFromItemInput(items[0], member, 'out'))),
    ...absentFromItemInput(items[1], members[5], ''),
    ...proceedingsRowInput(items[0], {outcome: 'resolved'}),
    ...proceedingsRowInput(items[1], {outcome: 'resolved'}),
  }
  const asked = (await submit({...typed, confirmed: 'none'})).text
  t.regex(asked, /เรื่องที่ 4\.1: ไม่ครบองค์ประชุม[\s\S]*เรื่องที่ 4\.2: นายมานะ อดทน มีส่วนได้เสีย/)
  await record({...typed, confirmed: /name="confirmed" value="(\w+)"/.exec(asked)?.[1]})
  t.regex((await minutes()).parts[3].items[0].paragraphs.join(), /2 คน จาก.*ไม่ครบองค์ประชุม/)
  t.deepEqual(await deps.db.selectFrom('resolution').select(['present', 'conflicted']).orderBy('itemId').execute(), [
    {present: 2, conflicted: 0},
    {present: 6, conflicted: 1},
  ])
})

test('a meeting that had no quorum and considered no item is recorded as failed', async (t) => {
  const {meeting, members, items, plain, record, read} = await setUpUnrecordedPastMeeting(t)
  const absent = members.slice(2).map(({id}) => proceedingsRowInput(id, {attendance: 'absent'}))
  t.is(
    await record(
      Object.assign(plain, ...absent, ...items.map((item) => proceedingsRowInput(item, {outcome: 'skipped'}))),
    ),
    meeting,
  )
  t.regex((await read(meeting)).main.href, /recall=/)
  t.regex((await read(`${meeting}/room`)).quorum.title, /ไม่ครบองค์ประชุมเมื่อเวลา 11:45 น\. โดยมีผู้มาประชุม 2 คน/)
})

test('a correction changes outcomes, the next agenda and sent minutes without reopening the meeting', async (t) => {
  const office = await setUpMeetingWithManualClock(t, [
    agendaItemInput({title: 'หนึ่ง'}),
    agendaItemInput({title: 'สอง'}),
    agendaItemInput({title: 'สาม'}),
  ])
  const {meeting, members, items, committeeId, at, post, read, end, minutes} = office
  const {submit, record} = createProceedingsFormActions(t, office)
  const next = await post('/meetings', {committeeId, ...nextMeeting})
  const carried = async () =>
    (await read(next)).agenda[2].items.flatMap((it: {title: string; badge: {label: string} | null}) =>
      /ถอน/.test(it.badge?.label ?? '') ? [] : it.title,
    )
  await post(`${meeting}/opening`)
  await post(`${items[0]}/resolution`, {way: 'assent', text: 'มติที่พิมพ์ผิดเรื่อง'})
  await post(`${items[1]}/closing`, {as: 'deferred'})
  await post(`${items[2]}/closing`, {as: 'noted'})
  at('11:00')
  await end()
  t.deepEqual(await carried(), ['สอง'])
  t.notRegex(JSON.stringify([(await read(meeting)).menu, (await read(items[1] ?? '')).menu]), /reopening|\/record"/)

  const typed = {
    ...proceedingsRowInput(items[0], {outcome: 'deferred'}),
    ...proceedingsRowInput(items[1], {outcome: 'resolved', text: 'มติที่ถูกต้อง'}),
    ...proceedingsRowInput(items[2], {order: '1'}),
    ...absentFromItemInput(items[1], members[2], 'kin'),
  }
  t.deepEqual(errorsIn((await submit(typed)).text), ['reason'])
  await record({...typed, reason: 'พิมพ์ผิดเรื่อง'})
  const {parts, course} = await minutes()
  t.deepEqual(
    parts[3].items.map(({resolution}: {resolution: string[]}) => resolution[0]),
    ['ให้นำเรื่องนี้เสนอที่ประชุมครั้งต่อไป', 'มติที่ถูกต้อง', 'ที่ประชุมรับทราบ'],
  )
  t.regex(course.join(), /4\.1, 4\.3, 4\.2/)
  t.deepEqual(await carried(), ['หนึ่ง'])
  t.is((await members[2]?.client.get(items[1] ?? ''))?.status, 404)
  t.is((await members[3]?.client.get(items[1] ?? ''))?.status, 200)
})

test('a resolution that a letter has announced cannot be removed, and the error appears at its item', async (t) => {
  const {deps, items, plain, submit, record, post, minutes} = await setUpUnrecordedPastMeeting(t)
  await record({...plain, ...proceedingsRowInput(items[0], {outcome: 'resolved'})})
  const {id} = await deps.db.selectFrom('resolution').select('id').executeTakeFirstOrThrow()
  await post(`/resolutions/${id}/letters`, {addressee: 'นายดำ', text: 'เพื่อทราบ'})
  const answer = await submit({ended: '12.00', ...proceedingsRowInput(items[0], {outcome: 'noted'})})
  t.deepEqual(errorsIn(answer.text), ['outcome'])
  t.is((await minutes()).ends, 'เลิกประชุมเวลา 11.45 น.')
  await record(proceedingsRowInput(items[0], {text: 'เห็นชอบโดยมีเงื่อนไข'}))
  t.is((await minutes()).parts[3].items[0].resolution[0], 'เห็นชอบโดยมีเงื่อนไข')
})

test('a vote corrected from roll call to secret ballot no longer shows how members voted', async (t) => {
  const {deps, members, items, plain, record} = await setUpUnrecordedPastMeeting(t)
  const ballots = () => deps.db.selectFrom('ballot').select('id').execute()
  await record({
    ...plain,
    ...proceedingsRowInput(items[0], {outcome: 'voted', way: 'by-name', opponents: [members[2]?.id ?? '']}),
  })
  t.is((await ballots()).length, 6)
  await record(proceedingsRowInput(items[0], {way: 'secret', for: '5', against: '1'}))
  t.deepEqual(await ballots(), [])
})

test('a saved draft is restored for its author, survives an added item, and does not change the meeting', async (t) => {
  const {deps, secretary, meeting, items, plain, post, read, record, minutes} = await setUpUnrecordedPastMeeting(t)
  const typed = {...plain, ...proceedingsRowInput(items[0], {discussion: 'ข้อความลับในร่าง'})}
  await post(`${meeting}/proceedings/draft`, {...(await readProceedingsDefaults(secretary, meeting)), ...typed})
  t.notRegex(JSON.stringify(await deps.db.selectFrom('proceedingsDraft').selectAll().execute()), /ข้อความลับ/)
  t.is((await read(meeting)).badge.label, 'เชิญประชุมแล้ว')
  t.is(await post(`${meeting}/items`, agendaItemInput({part: '5', from: 'proceedings'})), `${meeting}/proceedings`)
  const added = (await read(meeting)).agenda[4].items[0].href
  await record(proceedingsRowInput(added, {outcome: 'noted'}))
  t.regex((await minutes()).parts[3].items[0].paragraphs.join(), /ข้อความลับในร่าง/)
  t.deepEqual(await deps.db.selectFrom('proceedingsDraft').select('id').execute(), [])
})

test('a draft gets a conflict instead of overwriting a later change, and can be discarded', async (t) => {
  const {secretary, meeting, items, plain, post, edit, submit, record} = await setUpUnrecordedPastMeeting(t)
  await record(plain)
  await post(`${meeting}/proceedings/draft`, {...(await readProceedingsDefaults(secretary, meeting)), ended: '12.00'})
  await edit(`${items[0]}/discussion`, {discussion: 'ข้อความของเพื่อนร่วมงาน'})
  const answer = await submit({})
  t.is(answer.status, 409)
  t.regex(answer.text, /ข้อความของเพื่อนร่วมงาน/)
  await post(`${meeting}/proceedings/draft/discard`)
  t.like(await readProceedingsDefaults(secretary, meeting), {ended: '11:45'})
  await record({})
})

test('a long text field omitted from the submission keeps its value, and a forgotten item can be added after the meeting', async (t) => {
  const {secretary, meeting, items, plain, post, read, record, minutes} = await setUpUnrecordedPastMeeting(t)
  await record({...plain, ...proceedingsRowInput(items[0], {discussion: 'คงไว้'})})
  t.is((await secretary.post(`${meeting}/items`, agendaItemInput({part: '5'}))).status, 409)
  await post(`${meeting}/items`, agendaItemInput({part: '5', from: 'proceedings'}))
  const {[`discussion-${extractIdFromPathEnd(items[0] ?? '')}`]: _, ...shown} = await readProceedingsDefaults(
    secretary,
    meeting,
  )
  await post(`${meeting}/proceedings`, {
    ...shown,
    ...proceedingsRowInput((await read(meeting)).agenda[4].items[0].href, {outcome: 'resolved'}),
  })
  const {parts} = await minutes()
  t.regex(parts[3].items[0].paragraphs.join(), /คงไว้/)
  t.is(parts[4].items[0].resolution[0], 'เห็นชอบตามที่เสนอ')
})

test('an agenda item that concerns the secretary is hidden from the secretary, and the chair records its outcome instead', async (t) => {
  const office = await setUpUnrecordedPastMeeting(t, [
    agendaItemInput(),
    agendaItemInput({title: 'เรื่องของเลขานุการ', parties: 'เลขา ถนัดจด'}),
  ])
  const {deps, secretary, meeting, members, plain, record, submit} = office
  const chair = members[0]?.client ?? secretary
  const hidden = await deps.db
    .selectFrom('agendaItem')
    .select('id')
    .where('title', '=', 'เรื่องของเลขานุการ')
    .executeTakeFirstOrThrow()
  const state = () =>
    deps.db.selectFrom('agendaItem').select(['state', 'discussion']).where('id', '=', hidden.id).execute()
  t.is((await chair.get(`${meeting}/proceedings`)).status, 409)
  const page = (await secretary.get(`${meeting}/proceedings`)).text
  t.regex(page, /ท่านไม่มีสิทธิ์อ่านเรื่องที่ 4\.2/)
  t.notRegex(page, /เรื่องของเลขานุการ/)
  await record({...plain, ...proceedingsRowInput(hidden.id, {outcome: 'noted', discussion: 'แอบพิมพ์'})})
  t.deepEqual(await state(), [{state: 'deferred', discussion: null}])
  await record(
    {ended: '15.00', ...proceedingsRowInput(hidden.id, {outcome: 'resolved', discussion: 'ประธานจด'})},
    chair,
  )
  t.like(await readProceedingsDefaults(secretary, meeting), {ended: '11:45'})
  await record({opened: '13.00', ended: '15.00'})
  t.deepEqual(await state(), [{state: 'decided', discussion: 'ประธานจด'}])
  t.like(await readProceedingsDefaults(chair, meeting), {
    ...proceedingsRowInput(hidden.id, {outcome: 'resolved'}),
    ...absentFromItemInput(hidden.id, members[3], ''),
  })
  t.is((await submit({}, secretary)).status, 303)
})

test('a resolution entered in the proceedings form after the meeting can be used to resolve the disciplinary case on that agenda item', async (t) => {
  const {reported, meeting, secretary} = await setUpSubcommitteeOffice(t)
  const {take, page} = await reported()
  await take('sent-to-committee', {to: 'province', words: 'เห็นควรไล่ออก'})
  const held = await meeting()
  const item = await held.place()
  await held.invite()
  await held.open()
  const path = item.split('/items')[0] ?? ''
  const shown = await readProceedingsDefaults(secretary, path)
  const others = Object.keys(shown).flatMap((name) => (name.startsWith('outcome-') ? [[name, 'noted']] : []))
  const typed = {
    opened: '09.00',
    ended: '23.59',
    ...proceedingsRowInput(item, {outcome: 'resolved', text: 'ให้ลงโทษไล่ออกจากราชการ'}),
  }
  await postAcceptedForm(t, secretary, `${path}/proceedings`, {...shown, ...Object.fromEntries(others), ...typed})
  await take('resolved', {guilt: 'serious', penalty: 'ไล่ออก'})
  t.like(await page(), {state: 'resolved'})
})

test('a past meeting stays on the secretary’s Today page until its proceedings are recorded', async (t) => {
  const {secretary, meeting, members, plain, record} = await setUpUnrecordedPastMeeting(t)
  const link = new RegExp(`href="${meeting}/proceedings"`)
  t.regex((await secretary.get('/')).text, link)
  t.notRegex((await members[0]?.client.get('/'))?.text ?? '', link)
  await record(plain)
  t.notRegex((await secretary.get('/')).text, link)
})

test('using the live meeting page after the meeting date does not put the order of items, arrivals or departures into the minutes', async (t) => {
  const {deps, meeting, items, member, post, minutes} = await setUpUnrecordedPastMeeting(t)
  for (const index of [0, 1, 2, 3]) await member('arrivals', index)
  await post(`${meeting}/opening`)
  await member('departures', 3)
  await post(`${items[2]}/closing`, {as: 'noted'})
  await member('arrivals', 3)
  await post(`${items[0]}/closing`, {as: 'noted'})
  for (const step of ['ending', 'minutes']) await post(`${meeting}/${step}`)
  // Earlier releases let the secretary give a text to an item that was never opened.
  const unopened = extractIdFromPathEnd(items[1] ?? '')
  await deps.db.updateTable('agendaItem').set({discussion: 'หารือแล้ว'}).where('id', '=', unopened).execute()
  const {course, present, parts} = await minutes()
  t.notRegex(course.join(), /ตามลำดับ/)
  t.notRegex(present.join(), /ห้องประชุม/)
  t.regex(parts[3].items[2].paragraphs.join(), /ปิติ.*ไม่อยู่ในห้องประชุม/)
  t.notRegex(parts[3].items[1].paragraphs.join(), /ไม่ได้นำขึ้นพิจารณา/)
})

test('when the presiding vice-chair is recused from an item, another member can be chosen to preside over that item only', async (t) => {
  const office = await setUpMeetingWithManualClock(t, [agendaItemInput({parties: 'วีระ กล้าหาญ'}), agendaItemInput()], 0)
  const {secretary, meeting, members, items, member, post, end} = office
  for (const index of [1, 2, 3, 4]) await member('arrivals', index)
  await post(`${meeting}/opening`)
  t.is((await secretary.post(`${meeting}/presider`, {memberId: members[2]?.id ?? ''})).status, 409)
  await post(`${items[0]}/opening`)
  await member('presider', 2)
  for (const item of items) await post(`${item}/resolution`, {way: 'assent', text: 'เห็นชอบ'})
  const {course, parts} = await end()
  t.regex(course.join(), /นายวีระ \S+ เป็นประธานในที่ประชุม/)
  t.regex(parts[3].items[0].paragraphs.join(), /นางสาวมาลี รักไทย เป็นประธานในที่ประชุมสำหรับเรื่องนี้/)
  t.notRegex(parts[3].items[1].paragraphs.join(), /สำหรับเรื่องนี้/)
})

test('an agenda item that was only acknowledged keeps that outcome when it gets a task, and keeps the task when the proceedings are corrected', async (t) => {
  const {secretary, meeting, items, plain, post, record, minutes} = await setUpUnrecordedPastMeeting(t)
  await record(plain)
  await post(`${items[0]}/tasks`, {what: 'รายงานผล', who: 'สำนักงานจังหวัด'})
  t.like(await readProceedingsDefaults(secretary, meeting), proceedingsRowInput(items[0], {outcome: 'noted'}))
  await record({ended: '12.00', ...proceedingsRowInput(items[0], {text: 'ข้อความที่ซ่อนอยู่'})})
  t.deepEqual((await minutes()).parts[3].items[0].resolution, ['ที่ประชุมรับทราบ', 'มอบหมายให้สำนักงานจังหวัด รายงานผล'])
})

test('the secretary is asked to confirm if a member left early but is not marked absent from any item, or if a change would delete a dissent', async (t) => {
  const {members, items, plain, post, record, submit} = await setUpUnrecordedPastMeeting(t)
  await record({...plain, ...proceedingsRowInput(items[2], {outcome: 'voted', for: '4', against: '1'})})
  await post(`${items[2]}/dissents`, {memberId: members[3]?.id, reason: 'ข้อมูลไม่พอ'})
  const leftEarly = {confirmed: 'none', ...proceedingsRowInput(members[3]?.id, {left: '11.00'})}
  t.regex((await submit(leftEarly)).text, /นายปิติ ยินดี มาสายหรือกลับก่อน แต่ระบบยังนับ/)
  const missedVote = {
    ...absentFromItemInput(items[2], members[3], 'out'),
    ...proceedingsRowInput(items[2], {abstained: '0'}),
  }
  const asked = (await submit({...leftEarly, ...missedVote})).text
  t.regex(asked, /ความเห็นแย้งของ นายปิติ ยินดี/)
  t.notRegex(asked, /แต่ระบบยังนับ/)
  await record({...leftEarly, ...absentFromItemInput(items[1], members[3], 'out')})
})
