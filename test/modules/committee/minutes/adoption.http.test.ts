import test, {type ExecutionContext} from 'ava'
import {meetingRuleSubject} from '#modules/committee/meeting/meeting.rule-subject.ts'
import {postAcceptedForm} from '../../../support/modules/committee/meetings.ts'
import {
  createProceedingsFormActions,
  extractIdFromPathEnd,
  proceedingsRowInput,
  setUpMinutesToAdopt,
} from '../../../support/modules/committee/proceedings.ts'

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
