import test, {type ExecutionContext} from 'ava'
import {meetingRuleSubject} from '#modules/committee/meeting/meeting.rule-subject.ts'
import {postAcceptedForm} from '../../../support/modules/committee/meetings.ts'
import {
  createProceedingsFormActions,
  extractIdFromPathEnd,
  proceedingsRowInput,
  readProceedingsDefaults,
  setUpMinutesToAdopt,
  setUpUnrecordedPastMeeting,
} from '../../../support/modules/committee/proceedings.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'
import {openRenderedForm} from '../../../support/pages/long-form.ts'
import {findTodayTaskLinkingTo} from '../../../support/services/tasks.ts'

type Office = Awaited<ReturnType<typeof setUpMinutesToAdopt>>

function recordNextMeeting(t: ExecutionContext, office: Office, fields: Record<string, string>) {
  const {record, plain} = createProceedingsFormActions(t, {...office, meeting: office.next, items: []})
  return record({...plain, ...proceedingsRowInput(office.confirming, {outcome: 'resolved', ...fields})})
}

const withCorrections = {corrected: 'yes', text: 'รับรอง โดยแก้จำนวนเงินเป็น 60,000 บาท'}
const note = /^แก้ไขตามมติที่ประชุม ครั้งที่ 2\/2570/

test('minutes adopted with a correction are a task and no breach, and saving the correction confirms them', async (t) => {
  const office = await setUpMinutesToAdopt(t)
  const {deps, secretary, meeting, items, read, record} = office
  const sheet = `${meeting}/proceedings`
  t.is(await recordNextMeeting(t, office, withCorrections), sheet)
  const [subject] = await meetingRuleSubject.facts(deps, {ids: [extractIdFromPathEnd(meeting)]}, null)
  t.like(subject?.facts, {minutesConfirmedOn: '2027-01-20', nextMeetingHeldOn: '2027-01-20'})
  const hasTask = async () => (await secretary.get('/')).text.includes(`href="${sheet}"`)
  t.true(await hasTask())
  t.like(await read(sheet), {needsReason: false, notices: [{text: withCorrections.text}]})

  await record({ended: '12.00'})
  t.is((await read(`${meeting}/minutes`)).correct, sheet, 'a save without the parameter does not confirm')
  await record({confirmsMinutes: 'yes', ...proceedingsRowInput(items[0], {discussion: 'งบประมาณ 60,000 บาท'})})
  const {badge, facts, document} = await read(`${meeting}/minutes`)
  t.is(badge.label, 'รับรองแล้ว')
  t.is(facts[1].value, '20 มกราคม พ.ศ. 2570')
  t.regex(facts[1].note, note)
  t.regex(JSON.stringify(document), /12\.00.*60,000|60,000.*12\.00/)
  t.false(await hasTask())
})

test('a comment without a reply is answered on the form that confirms the minutes', async (t) => {
  const office = await setUpMinutesToAdopt(t)
  const {secretary, members, meeting, read, record, submit} = office
  await postAcceptedForm(t, members[0]?.client ?? secretary, `${meeting}/minutes/remarks`, {text: 'ขอให้ตรวจตัวเลข'})
  t.is(await recordNextMeeting(t, office, {}), `${meeting}/proceedings`)
  const refused = await submit({confirmsMinutes: 'yes'})
  t.is(refused.status, 422)
  t.notRegex(refused.text, /type="hidden" name="confirmsMinutes"/)
  const [{name}] = (await read(`${meeting}/proceedings`)).answers
  await record({confirmsMinutes: 'yes', [name]: 'ตัวเลขถูกต้องแล้ว'})
  const {facts, remarks} = await read(`${meeting}/minutes`)
  t.deepEqual([facts[1].note, remarks[0].answer], ['รับรองโดยไม่มีการแก้ไข', 'ตัวเลขถูกต้องแล้ว'])
})

test('minutes that were corrected on another form are not confirmed as uncorrected', async (t) => {
  const office = await setUpMinutesToAdopt(t)
  const {meeting, next, edit, read} = office
  await recordNextMeeting(t, office, withCorrections)
  await edit(`${meeting}/minutes/confirmation`, {meetingId: extractIdFromPathEnd(next)})
  t.regex((await read(`${meeting}/minutes`)).facts[1].note, note)
})

test('the record of a meeting cannot confirm minutes that no meeting has adopted', async (t) => {
  const office = await setUpMinutesToAdopt(t)
  t.is(await recordNextMeeting(t, office, {outcome: 'deferred', corrected: 'yes'}), `${office.next}/minutes`)
  t.is((await office.submit({confirmsMinutes: 'yes', reason: 'พิมพ์ผิด'})).status, 409)
})

test('a resolution that asks for corrections says so, even if its proposed text was left unchanged', async (t) => {
  const office = await setUpMinutesToAdopt(t)
  await recordNextMeeting(t, office, {corrected: 'yes', text: 'รับรองรายงานการประชุม'})
  t.like(await office.read(`${office.meeting}/proceedings`), {notices: [{text: 'รับรองรายงานการประชุม โดยมีการแก้ไข'}]})
})

test('the form that confirms minutes shows and corrects every text that it locks', async (t) => {
  const office = await setUpMinutesToAdopt(t)
  const {deps, secretary, meeting, items, read, record} = office
  await recordNextMeeting(t, office, withCorrections)
  const {text: html} = await secretary.get(`${meeting}/proceedings`)
  t.regex(html, /<textarea[^>]* name="proposal-\w+"[^>]*>\s*เห็นชอบตามที่เสนอ/)
  t.deepEqual(await listHtmlValidationErrors(html), [])
  const texts = {title: 'ชื่อที่แก้', background: 'ที่มาที่แก้', proposal: 'ขออนุมัติ 60,000 บาท'}
  const own = {opening: 'ประธานกล่าวเปิด', closing: 'ประธานกล่าวขอบคุณ', checkedBy: 'นายตรวจ ทาน'}
  await record({confirmsMinutes: 'yes', ...own, ...proceedingsRowInput(items[0], texts)})
  const {badge, document} = await read(`${meeting}/minutes`)
  t.is(badge.label, 'รับรองแล้ว')
  for (const text of Object.values({...texts, ...own})) t.true(JSON.stringify(document).includes(text), text)
  const confirmed = deps.db.selectFrom('minutes').select('completedOn').where('state', '=', 'confirmed')
  t.deepEqual(await confirmed.execute(), [{completedOn: '2027-01-20'}], 'they were entered after their adoption')
})

test('a corrected proposal reaches the item that was carried over, and a resolution that would be dropped is queried', async (t) => {
  const {deps, secretary, meeting, committeeId, items, plain, record, post} = await setUpUnrecordedPastMeeting(t)
  await record({...plain, ...proceedingsRowInput(items[0], {outcome: 'deferred'})})
  await post('/meetings', {committeeId, heldOn: '20/2/2570', startsAt: '09:30', place: 'ห้องเดิม'})
  await record(proceedingsRowInput(items[0], {proposal: 'ขออนุมัติ 60,000 บาท'}))
  const carried = deps.db.selectFrom('agendaItem').select('proposal').where('carriedFrom', 'is not', null)
  t.deepEqual(await carried.execute(), [{proposal: 'ขออนุมัติ 60,000 บาท'}])
  const typed = {...proceedingsRowInput(items[1], {text: 'ให้ทบทวน'}), confirmed: 'none'}
  const shown = await readProceedingsDefaults(secretary, meeting)
  t.regex((await secretary.post(`${meeting}/proceedings`, {...shown, ...typed})).text, /ข้อความนั้นจึงจะไม่ถูกบันทึก/)
})

const readCompletionDate = async ({deps, meeting}: Office) =>
  (
    await deps.db
      .selectFrom('minutes')
      .select('completedOn')
      .where('meetingId', '=', extractIdFromPathEnd(meeting))
      .executeTakeFirstOrThrow()
  ).completedOn

test('a completion date after the adopting meeting is changed only after a question', async (t) => {
  const office = await setUpMinutesToAdopt(t)
  const {secretary, meeting, next} = office
  await (await openRenderedForm(secretary, `${meeting}/minutes/completion`)).submit({completedOn: '21/1/2570'})
  await recordNextMeeting(t, office, withCorrections)
  const path = `${meeting}/minutes/confirmation`
  const {version} = (await secretary.getJson(path)).json().form
  const confirm = (confirmed: string) =>
    secretary.postJson(path, {meetingId: extractIdFromPathEnd(next), version, confirmed})
  const {error} = (await confirm('none')).json()
  t.regex(String(error?.questions), /แล้วเสร็จเมื่อวันที่ 21 .*จะเปลี่ยนเป็นวันที่ 20 /)
  t.is(await readCompletionDate(office), '2027-01-21')
  await confirm(error?.confirmed)
  t.is(await readCompletionDate(office), '2027-01-20')
})

test('sent minutes that change with the record say so, and are a task until the secretary notes it', async (t) => {
  const {secretary, members, meeting, record, post} = await setUpMinutesToAdopt(t)
  const findTask = () => findTodayTaskLinkingTo(secretary, `${meeting}/minutes#updated`)
  const readAsMember = async () => (await members[0]?.client.get(`${meeting}/minutes`))?.text ?? ''
  t.is(await findTask(), '')
  t.notRegex(await readAsMember(), /หลังส่งให้กรรมการแล้ว/)
  await record({ended: '12.00', reason: 'พิมพ์ผิด'})
  t.regex(await findTask(), /เปลี่ยนแปลงหลังส่ง/)
  t.deepEqual(await listHtmlValidationErrors((await secretary.get(`${meeting}/minutes`)).text), [])
  await post(`${meeting}/minutes/update-note`)
  t.is(await findTask(), '')
  t.regex(await readAsMember(), /หลังส่งให้กรรมการแล้ว/)
})
