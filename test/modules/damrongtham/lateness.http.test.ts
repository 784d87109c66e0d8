import test from 'ava'
import {consumerNotices} from '#modules/damrongtham/consumer/consumer.ts'
import {submitAndConfirm} from '../../support/modules/damrongtham/centre-corrections.ts'
import {loadServiceCounterTaskDeadlines} from '../../support/modules/damrongtham/counter.ts'
import {
  consumerComplaintInput,
  setUpConsumerDispute,
  setUpPermitApplication,
  setUpSentReferralLetter,
  setUpTriagedPetition,
} from '../../support/modules/damrongtham/duties.ts'
import type {RuleScenario} from '../../sweeps/duties/row.ts'
import {checkAndListRuleResults} from '../../sweeps/duties/scenarios.ts'

const reminderRule = 'interior/silent-agency-reminded'
const noticeRule = 'consumer-protection/consumer-told-four-things'
const delayRule = 'public-sector-development/permission-delay-explained'
const answerRule = 'prime-minister/complaint-answered-in-15-days'

const states = async (office: RuleScenario, rule: string) =>
  (await checkAndListRuleResults(office, rule, {full: true}))
    .map(({state}) => state)
    .filter((state) => state !== 'not-applicable')

test('each reminder to an agency keeps its own compliance result after the agency reports progress and after it answers', async (t) => {
  const office = await setUpSentReferralLetter(t)
  const {link, night, on, contact, owner} = office
  t.deepEqual(await states(office, reminderRule), [])
  await night('2027-02-15')
  await night('2027-03-01')
  on('2027-03-09')
  t.deepEqual(await states(office, reminderRule), ['late', 'met', 'open'])
  await link.act(contact, 'progress', {words: 'กำลังซ่อม'})
  t.deepEqual(await states(office, reminderRule), ['late', 'met', 'past'])
  await link.act(owner, 'reminded', {onDay: '2027-03-08', words: 'โทรศัพท์'})
  await night('2027-04-08')
  await link.act(contact, 'answer', {words: 'ซ่อมแล้ว'})
  t.deepEqual(await states(office, reminderRule), ['late', 'met', 'met', 'met'])
})

test('an overdue answer stays a breach unless the referral was withdrawn by its due date', async (t) => {
  const office = await setUpSentReferralLetter(t)
  const {link, on, owner} = office
  on('2027-02-07')
  await link.act(owner, 'ended', {words: 'ศูนย์ดำเนินการเอง'})
  t.deepEqual(await states(office, 'interior/agency-reports-in-15-days'), ['past'])
  await submitAndConfirm(t, owner, (await link.page()).entries[0].correct, {
    words: 'ศูนย์ดำเนินการเอง',
    onDay: '2027-02-06',
  })
  t.deepEqual(await states(office, 'interior/agency-reports-in-15-days'), [])
})

test('an overdue reply to a petitioner remains a breach if the petition is merged, or is withdrawn after the deadline', async (t) => {
  const office = await setUpTriagedPetition(t)
  const {matter, on, sorted} = office
  const situation = {...office, subjectId: matter.id}
  on('2027-01-20')
  await matter.put({state: 'joined', joinedToId: (await sorted()).id})
  t.deepEqual(await states(situation, answerRule), ['open'])
  await matter.put({state: 'closed', joinedToId: null, outcome: 'withdrawn', closedOn: '2027-01-20'})
  t.deepEqual(await states(situation, answerRule), ['past'])
  await matter.put({closedOn: '2027-01-19'})
  t.deepEqual(await states(situation, answerRule), [])
})

test('solving a petition whose topic belongs to HR breaches the routing rule only if triage assigned it to HR', async (t) => {
  const office = await setUpTriagedPetition(t)
  await office.matter.put({state: 'closed', outcome: 'solved', closedOn: '2027-01-15'})
  t.deepEqual(await states(office, 'interior/complaint-routed'), ['met'])
  await office.matter.put({topic: 'การใช้อำนาจของเจ้าหน้าที่รัฐ'})
  t.deepEqual(await states(office, 'interior/complaint-routed'), ['undecided'])
  await office.matter.put({centreOnly: 1})
  t.like(await checkAndListRuleResults(office, 'interior/complaint-routed'), [{outcome: 'breached'}])
})

test('notices to a consumer without a date are on time only if the dispute form was saved in time, and the date can be added after closure', async (t) => {
  const office = await setUpConsumerDispute(t)
  const {deps, matter, on, take} = office
  const savedAt = (recordedAt: string) =>
    deps.db
      .updateTable('consumerDispute')
      .set({notices: JSON.stringify(consumerNotices), recordedAt})
      .execute()
  on('2027-02-01')
  await savedAt('2027-01-04T16:59:00.000Z')
  t.deepEqual(await states(office, noticeRule), ['met'])
  await savedAt('2027-01-04T17:00:00.000Z')
  t.deepEqual(await states(office, noticeRule), ['undecided'])
  await matter.put({state: 'closed', outcome: 'solved', closedOn: '2027-02-01'})
  await take('correction', {noticesToldOn: '2027-01-04'})
  t.deepEqual(await states(office, noticeRule), ['met'])
})

test('saving a consumer dispute form without the date on which the consumer was given the required notices keeps the recorded date', async (t) => {
  const office = await setUpConsumerDispute(t)
  office.on('2027-02-01')
  await office.take('sheet', {...consumerComplaintInput, notices: [...consumerNotices], noticesToldOn: '2027-01-20'})
  await office.take('sheet', {...consumerComplaintInput, notices: [...consumerNotices]})
  t.deepEqual(await states(office, noticeRule), ['late'])
})

test('a second mediation meeting that was held in time can be recorded after the mediation period', async (t) => {
  const office = await setUpConsumerDispute(t, 'again')
  office.on('2027-04-14')
  await office.take('invitation', {plannedOn: '2027-04-07', beginsAt: '9.30', venue: 'ห้องไกล่เกลี่ย'})
  await office.take('record', {heldOn: '2027-04-07', present: 'สองฝ่าย', result: 'failed'})
  t.deepEqual(await states(office, 'consumer-protection/mediation-in-90-days'), ['met'])
})

test('a letter explaining a permit’s delay settles the earlier weeks as missed, and one can still be recorded after the decision', async (t) => {
  const office = await setUpPermitApplication(t)
  const {deps, on, take} = office
  on('2027-02-14')
  await take('delay', {why: 'รอตรวจสถานที่', explainedOn: '2027-02-14'})
  t.deepEqual(await states(office, delayRule), ['late', 'past', 'due'])
  t.is((await loadServiceCounterTaskDeadlines(deps, office, 'permission.due.')).delay, '2027-02-21')
  on('2027-02-25')
  await take('decision', {decision: 'granted', decidedOn: '2027-02-18'})
  t.deepEqual(await states(office, delayRule), ['late', 'past'])
  await take('delay', {why: 'รอลงนาม', explainedOn: '2027-02-16', expectedOn: '2027-02-18'})
  t.deepEqual(await states(office, delayRule), ['late', 'past', 'met'])
})
