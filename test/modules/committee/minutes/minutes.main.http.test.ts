import test from 'ava'
import {findNonStandardTerms} from '#modules/committee/minutes/minutes.ts'
import {
  agendaItemInput,
  extractErrorText,
  postAcceptedForm,
  setUpMeetingForToday,
} from '../../../support/modules/committee/meetings.ts'

/** A meeting that has decided two items; one of its members was recused from the first. */
async function ended(t: Parameters<typeof setUpMeetingForToday>[0]) {
  const items = [agendaItemInput({title: 'เรื่องของนายปิติ', parties: 'ปิติ ยินดี'}), agendaItemInput({title: 'แนวทางการพัฒนา'})]
  const office = await setUpMeetingForToday(t, {items, there: 5})
  const {secretary, meeting} = office
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  for (const item of office.items) {
    await postAcceptedForm(t, secretary, `${item}/opening`)
    await postAcceptedForm(t, secretary, `${item}/resolution`, {way: 'assent', text: 'เห็นชอบตามที่เสนอ', version: '1'})
  }
  return {...office, minutes: `${meeting}/minutes`}
}

test('minutes are generated from the meeting’s record, accept comments, and are locked once a later meeting confirms them', async (t) => {
  const {secretary, members, meeting, minutes, committeeId, items} = await ended(t)
  t.is((await secretary.post(minutes, {})).status, 409, 'the meeting is not over')
  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  const over = (await secretary.getJson(meeting)).json()
  t.is(over.begin.action, minutes, 'what comes next stands on top of the page')
  t.is(over.members[5].answer.label, 'บันทึกเหตุที่ไม่มาประชุม')
  await postAcceptedForm(t, secretary, minutes)
  t.is((await secretary.getJson(meeting)).json().main.href, minutes)
  t.is((await secretary.post(minutes, {})).status, 409, 'once')

  const drawn = (await secretary.getJson(minutes)).json().document
  t.is(drawn.title, 'รายงานการประชุม อ.ก.พ.จังหวัดมุกดาหาร')
  t.is(drawn.present.length, 5)
  t.regex(drawn.absent[0], /^นายมานะ อดทน/)
  t.regex(drawn.begins, /^เริ่มประชุมเวลา \d\d\.\d\d น\.$/)
  t.regex(drawn.parts[3].items[0].paragraphs.join(' '), /นายปิติ ยินดี ออกจากห้องประชุม/)
  t.is(drawn.parts[3].items[1].resolution[0], 'เห็นชอบตามที่เสนอ')

  const chair = members[0]?.client ?? secretary
  const recused = members.find(({name}) => name.includes('ปิติ'))?.client ?? secretary
  t.is((await chair.get(minutes)).status, 404, 'a draft is the secretary’s')
  await postAcceptedForm(t, secretary, `${minutes}/sending`)
  t.is((await recused.getJson(minutes)).json().document.parts[3].items.length, 1)
  const whole = await secretary.get(`${minutes}/print`)
  const less = await recused.get(`${minutes}/print`)
  t.regex(whole.text, /เรื่องของนายปิติ/)
  t.regex(less.text, /แนวทางการพัฒนา/)
  t.notRegex(less.text, /เรื่องของนายปิติ/)
  t.is((await secretary.get(`${minutes}/print?as=word`)).status, 200)
  await postAcceptedForm(t, chair, `${minutes}/remarks`, {text: 'ขอให้เพิ่มเหตุผล'})
  const [remark] = (await secretary.getJson(minutes)).json().remarks
  await postAcceptedForm(t, secretary, remark.reply, {answer: 'เพิ่มแล้ว', version: '1'})

  t.is((await secretary.get(`${minutes}/confirmation`)).status, 409, 'no later meeting yet')
  const next = await postAcceptedForm(t, secretary, '/meetings', {
    committeeId,
    heldOn: '15/1/2570',
    startsAt: '13:30',
    place: 'ห้องเดิม',
  })
  await postAcceptedForm(t, secretary, `${next}/notice`, {letter: 'มห 0017/ว 13', sentOn: '6/1/2570', version: '1'})
  for (const {id} of members.slice(0, 5)) await postAcceptedForm(t, secretary, `${next}/arrivals`, {memberId: id})
  await postAcceptedForm(t, secretary, `${next}/opening`)
  const [confirming] = (await secretary.getJson(next)).json().agenda[1].items
  await postAcceptedForm(t, secretary, `${confirming.href}/opening`)
  const vote = (await secretary.getJson(`${confirming.href}/resolution`)).json().form
  t.is(vote.fields.text.value, 'รับรองรายงานการประชุม ครั้งที่ 1/2570', 'the usual resolution is written already')
  await postAcceptedForm(t, secretary, `${confirming.href}/resolution`, {
    way: 'assent',
    text: 'รับรอง',
    corrected: 'yes',
  })
  const version = String((await secretary.getJson(`${minutes}/confirmation`)).json().form.version)
  const input = {meetingId: next.split('/').at(-1) ?? '', corrections: 'เพิ่มเหตุผลในเรื่องที่ 4.2', version}
  await postAcceptedForm(t, chair, `${minutes}/remarks`, {text: 'ขอให้แก้ชื่อผู้เข้าประชุม'})
  const early = await secretary.post(`${minutes}/confirmation`, input)
  t.is(early.status, 409)
  t.regex(early.text, /ยังมีข้อสังเกตของกรรมการที่ไม่ได้ตอบ/)
  const {reply} = (await secretary.getJson(minutes)).json().remarks.find((each: {reply: string | null}) => each.reply)
  await postAcceptedForm(t, secretary, reply, {answer: 'ชื่อถูกต้องตามคำสั่งแต่งตั้งแล้ว จึงไม่แก้ไข', version: '1'})
  const [item = ''] = items.slice(1).map((each) => each.split('/').at(-1) ?? '')
  const words = (await secretary.getJson(`${minutes}/items/${item}`)).json()
  await postAcceptedForm(t, secretary, `${minutes}/items/${item}`, {
    discussion: 'ตามแผนพัฒนาจังหวัด',
    version: `${words.form.version}`,
  })
  await postAcceptedForm(t, secretary, `${minutes}/confirmation`, input)
  const after = await secretary.post(`${minutes}/items/${item}`, {discussion: 'อื่น', version: '9'})
  t.is(after.status, 409)
  t.regex(extractErrorText(after.text), /รับรองรายงานนี้แล้ว/)
  const noted = await secretary.post(`${items[1]}/discussion`, {discussion: 'อื่น', version: '9'})
  t.regex(extractErrorText(noted.text), /รับรองรายงานนี้แล้ว/, 'nor by the notes of the room')
  const dissent = await secretary.post(`${items[1]}/dissents`, {memberId: members[1]?.id ?? '', reason: 'ไม่เห็นด้วย'})
  t.regex(extractErrorText(dissent.text), /รับรองรายงานนี้แล้ว/, 'nor by a dissent')
  const kept = (await chair.getJson(minutes)).json()
  t.regex(JSON.stringify(kept.document), /ตามแผนพัฒนาจังหวัด/)
  t.is((await recused.getJson(minutes)).json().document.parts[3].items.length, 1, 'also of what was confirmed')
})

/**
 * Opens the committee's next meeting on the same date.
 * @returns the paths of that meeting and of its item for confirming the minutes
 */
async function nextMeeting(
  t: Parameters<typeof setUpMeetingForToday>[0],
  office: Awaited<ReturnType<typeof setUpMeetingForToday>>,
) {
  const {secretary, members, committeeId} = office
  const plan = {committeeId, heldOn: '15/1/2570', startsAt: '13:30', place: 'ห้องเดิม'}
  const next = await postAcceptedForm(t, secretary, '/meetings', plan)
  await postAcceptedForm(t, secretary, `${next}/notice`, {letter: 'มห 0017/ว 13', sentOn: '6/1/2570', version: '1'})
  for (const {id} of members.slice(0, 5)) await postAcceptedForm(t, secretary, `${next}/arrivals`, {memberId: id})
  await postAcceptedForm(t, secretary, `${next}/opening`)
  const confirming: string = (await secretary.getJson(next)).json().agenda[1].items[0].href
  await postAcceptedForm(t, secretary, `${confirming}/opening`)
  return {next, confirming}
}

const assent = {way: 'assent', text: 'รับรองรายงานการประชุม'}

test('passing a resolution to confirm the previous minutes marks those minutes as confirmed', async (t) => {
  const office = await ended(t)
  const {secretary, meeting, minutes} = office
  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  await postAcceptedForm(t, secretary, minutes)
  await postAcceptedForm(t, secretary, `${minutes}/sending`)
  const {next, confirming} = await nextMeeting(t, office)
  t.truthy((await secretary.getJson(`${confirming}/resolution`)).json().form.fields.corrected)
  t.is(await postAcceptedForm(t, secretary, `${confirming}/resolution`, assent), `${next}/room`)
  const {badge, facts} = (await secretary.getJson(minutes)).json()
  t.is(badge.label, 'รับรองแล้ว')
  t.is(facts[1].value, '15 มกราคม พ.ศ. 2570')
  t.is((await secretary.getJson(`${next}/room`)).json().items[0].confirm, null)
})

test('members’ comments on the minutes are answered at the confirming meeting, with a reason if the minutes are left unchanged', async (t) => {
  const office = await setUpMeetingForToday(t, {items: []})
  const {secretary, members, meeting} = office
  const minutes = `${meeting}/minutes`
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  await postAcceptedForm(t, secretary, minutes)
  await postAcceptedForm(t, secretary, `${minutes}/sending`)
  await postAcceptedForm(t, members[0]?.client ?? secretary, `${minutes}/remarks`, {text: 'ขอให้เพิ่มเหตุผล'})
  const {confirming} = await nextMeeting(t, office)
  const {fields} = (await secretary.getJson(`${confirming}/resolution`)).json().form
  const [answer = ''] = Object.keys(fields).filter((name) => name.startsWith('answer-'))
  t.regex(fields[answer].label, /ข้อสังเกตของ.*“ขอให้เพิ่มเหตุผล”/)
  const tooLong = await secretary.post(`${confirming}/resolution`, {...assent, [answer]: 'ก'.repeat(8001)})
  t.is(tooLong.status, 422)
  await postAcceptedForm(t, secretary, `${confirming}/resolution`, {...assent, [answer]: 'ที่ประชุมเห็นว่าเหตุผลครบแล้ว'})
  const {remarks, badge} = (await secretary.getJson(minutes)).json()
  t.regex(JSON.stringify(remarks), /ที่ประชุมเห็นว่าเหตุผลครบแล้ว/)
  t.is(badge.label, 'รับรองแล้ว')
})

test('minutes approved with corrections stay unconfirmed until they are corrected, and the agenda links to them', async (t) => {
  const office = await ended(t)
  const {secretary, members, meeting, minutes} = office
  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  await postAcceptedForm(t, secretary, minutes)
  await postAcceptedForm(t, secretary, `${minutes}/sending`)
  const {next, confirming} = await nextMeeting(t, office)
  await postAcceptedForm(t, secretary, `${confirming}/resolution`, {...assent, corrected: 'yes'})
  t.is((await secretary.getJson(minutes)).json().badge.label, 'ส่งให้กรรมการแล้ว')
  t.is((await secretary.getJson(`${next}/room`)).json().items[0].confirm, minutes)
  t.is((await secretary.getJson(next)).json().agenda[1].items[0].confirm, minutes)
  t.is((await members[0]?.client.getJson(next))?.json().agenda[1].items[0].confirm, null, 'the secretary’s affair')
})

test('sent minutes stay on a member’s Today page until the member comments or agrees', async (t) => {
  const {secretary, members, meeting, minutes} = await ended(t)
  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  await postAcceptedForm(t, secretary, minutes)
  const [chair, vice] = members
  if (!chair || !vice) return t.fail()
  const waits = async ({client}: typeof chair) => (await client.get('/')).text.includes(`href="${minutes}"`)
  t.false(await waits(chair), 'a draft is the secretary’s')
  await postAcceptedForm(t, secretary, `${minutes}/sending`)
  t.true(await waits(chair))
  const {agree} = (await chair.client.getJson(minutes)).json()
  t.is(agree.label, 'ไม่มีข้อแก้ไข')
  await postAcceptedForm(t, chair.client, agree.action, {text: 'ไม่มีข้อแก้ไข'})
  t.false(await waits(chair))
  t.true(await waits(vice))
  t.is((await chair.client.getJson(minutes)).json().agree, null)
  t.is((await secretary.getJson(minutes)).json().remarks[0].reply, null, 'nothing to answer')
  t.false((await secretary.get('/')).text.includes(`href="${minutes}"`))
})

test('a task stays in the list of open tasks until its outcome is recorded, and a recused member sees neither the task nor its resolution', async (t) => {
  const {secretary, members, items} = await ended(t)
  const [secret = ''] = items
  await postAcceptedForm(t, secretary, `${secret}/tasks`, {
    what: 'แจ้งผู้เกี่ยวข้อง',
    who: 'สำนักงานจังหวัด',
    dueOn: '15/1/2570',
  })
  const recused = members.find(({name}) => name.includes('ปิติ'))?.client ?? secretary
  t.is((await recused.getJson('/resolutions')).json().items.length, 1)
  t.is((await recused.getJson('/resolutions/tasks')).json().items.length, 0)
  t.is((await secretary.getJson('/resolutions?q=นายปิติ')).json().items.length, 1)
  const [task] = (await secretary.getJson('/resolutions/tasks')).json().items
  t.is(task.badge, null, 'due today is not overdue')
  t.is((await recused.get(task.done ?? '')).status, 404)
  t.is((await members[0]?.client.get(task.done ?? ''))?.status, 403)
  t.is((await secretary.post(task.done, {doneOn: '16/1/2570', outcome: 'แจ้งแล้ว', version: '1'})).status, 422)
  await postAcceptedForm(t, secretary, task.done, {doneOn: '15/1/2570', outcome: 'แจ้งแล้ว', version: '1'})
  t.is((await secretary.getJson('/resolutions/tasks')).json().items.length, 0)
})

test('findNonStandardTerms reports each term that differs from the official template for minutes, together with the prescribed term', (t) => {
  t.deepEqual(findNonStandardTerms(['ระเบียบวาระการประชุม', 'รายงานการประชุม', null]), [])
  t.deepEqual(findNonStandardTerms(['ปิดประชุมเวลา 12.00 น.', 'ตามวาระการประชุม']), [
    {said: 'ปิดประชุมเวลา', better: 'เลิกประชุมเวลา'},
    {said: 'วาระการประชุม', better: 'ระเบียบวาระการประชุม'},
  ])
})
