import test from 'ava'
import {setUpMeetingWithResolutions} from '../../../support/modules/committee/decided-meeting.ts'
import {extractErrorText, postAcceptedForm} from '../../../support/modules/committee/meetings.ts'

test('minutes are generated from the meeting’s record, accept comments, and are locked once a later meeting confirms them', async (t) => {
  const {secretary, members, meeting, minutes, committeeId, items} = await setUpMeetingWithResolutions(t)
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
  const notes = `${items[1]}/discussion`
  const {form} = (await secretary.getJson(notes)).json()
  await postAcceptedForm(t, secretary, notes, {discussion: 'ตามแผนพัฒนาจังหวัด', version: `${form.version}`})
  await postAcceptedForm(t, secretary, `${minutes}/confirmation`, input)
  const after = await secretary.post(notes, {discussion: 'อื่น', version: '9'})
  t.is(after.status, 409)
  t.regex(extractErrorText(after.text), /รับรองรายงานนี้แล้ว/)
  const dissent = await secretary.post(`${items[1]}/dissents`, {memberId: members[1]?.id ?? '', reason: 'ไม่เห็นด้วย'})
  t.regex(extractErrorText(dissent.text), /รับรองรายงานนี้แล้ว/, 'nor by a dissent')
  const kept = (await chair.getJson(minutes)).json()
  t.regex(JSON.stringify(kept.document), /ตามแผนพัฒนาจังหวัด/)
  t.is((await recused.getJson(minutes)).json().document.parts[3].items.length, 1, 'also of what was confirmed')
})
