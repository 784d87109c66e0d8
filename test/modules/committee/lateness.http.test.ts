import test, {type ExecutionContext} from 'ava'
import {setUpEmptyCommittee} from '../../support/modules/committee/appointments.ts'
import {setUpMeetingWithManualClock} from '../../support/modules/committee/meeting-room.ts'
import {agendaItemInput} from '../../support/modules/committee/meetings.ts'
import {createFormSubmitterForLink} from '../../sweeps/duties/linked-form.ts'
import {checkAndListRuleResults} from '../../sweeps/duties/scenarios.ts'

test('dissolving a committee keeps the breach for a seat that was not filled in time, and drops the duty to fill a seat that was not yet overdue', async (t) => {
  const office = await setUpEmptyCommittee(t)
  for (const lastDay of ['2026-10-31', '2027-01-10']) await office.end(await office.appoint('elected'), lastDay)
  const states = async () =>
    (await checkAndListRuleResults(office, 'civil-service/vacancy-filled-in-30-days')).map(({state}) => state).sort()
  t.deepEqual(await states(), ['due', 'open'])
  await createFormSubmitterForLink(t, office.owner, `${office.path}/closure`).send({
    closedOn: '2027-01-15',
    reason: 'หมดภารกิจ',
  })
  t.deepEqual(await states(), ['not-applicable', 'past'])
})

test('the deadline for appointing a successor is checked against the successor’s corrected start date, not the former member’s end date', async (t) => {
  const office = await setUpEmptyCommittee(t)
  const results = () => checkAndListRuleResults(office, 'civil-service/subcommittee-renewed-in-60-days')
  await office.end(await office.appoint('elected', {toDay: '2026-09-30'}), '2026-10-10')
  t.like(await results(), [{state: 'open'}])
  const successor = await office.appoint('elected', {fromDay: '2026-12-01'})
  t.like(await results(), [{state: 'late'}])
  await createFormSubmitterForLink(t, office.owner, `${successor}/change`).send({fromDay: '2026-11-01'})
  t.like(await results(), [{state: 'met'}])
})

/** Minutes of 15 January that were due on 15 February. Today is 20 February. */
async function minutesAfterDeadline(t: ExecutionContext, {there = 6, typedOn = '2027-01-15'} = {}) {
  const office = await setUpMeetingWithManualClock(t, [agendaItemInput()], there)
  const {deps, post, meeting, committeeId, secretary} = office
  Object.assign(deps.clock, {today: () => typedOn})
  for (const step of ['opening', 'ending', 'minutes']) await post(`${meeting}/${step}`)
  await post('/meetings', {committeeId, heldOn: '2027-02-15', startsAt: '09:30', place: 'ห้อง 1'})
  await office.continueOn('2027-02-20')
  async function expectState(state: string) {
    const [result] = await checkAndListRuleResults(office, 'prime-minister/minutes-form-11', {full: true})
    t.is<unknown, string>(result?.state, state)
    return createFormSubmitterForLink(t, secretary, (await office.read(`/compliance/results/${result?.id}`)).mend?.href)
  }
  return {...office, expectState}
}

test('a completion date that the secretary typed stays when a reason for absence is added', async (t) => {
  const {deps, expectState, secretary, meeting} = await minutesAfterDeadline(t, {there: 5})
  await createFormSubmitterForLink(t, secretary, `${meeting}/minutes/completion`).send({completedOn: '2027-01-18'})
  await (await expectState('undecided')).send({answer: 'cannot', reason: 'ติดราชการ'})
  t.deepEqual(await deps.db.selectFrom('minutes').select('completedOn').execute(), [{completedOn: '2027-01-18'}])
})

test('adding a member’s reason for absence after the deadline makes the minutes late, unless the secretary enters an earlier completion date', async (t) => {
  const {expectState, secretary, versionOf} = await minutesAfterDeadline(t, {there: 5})
  await (await expectState('undecided')).send({answer: 'cannot', reason: 'ติดราชการ'})
  const form = await expectState('late')
  for (const completedOn of ['2027-01-14', '2027-02-21'])
    t.is((await secretary.post(form.href, {completedOn, version: await versionOf(form.href)})).status, 422)
  await form.send({completedOn: '2027-02-15'})
  await expectState('met')
})

test('the explanation of a compliance result names the recorded data from which a calculated value comes', async (t) => {
  const office = await minutesAfterDeadline(t, {typedOn: '2027-01-16'})
  const [result] = await checkAndListRuleResults(office, 'prime-minister/minutes-form-11', {full: true})
  const {reasons} = await office.read(`/compliance/results/${result?.id}`)
  t.regex(reasons.find(({fact}: {fact: string}) => fact === 'countOf').label, /^จำนวน.*ขาด/)
})

test('minutes without the times of the meeting are undecided until the times are entered', async (t) => {
  const {expectState} = await minutesAfterDeadline(t, {typedOn: '2027-01-16'})
  await (await expectState('undecided')).send({opened: '09:30', ended: '11:00'})
  await expectState('late')
})

test('legacy minutes without a completion date meet the rule if they were recorded in time, and are otherwise undecided', async (t) => {
  const {deps, expectState} = await minutesAfterDeadline(t)
  const typedAt = (recordedAt: string) => deps.db.updateTable('minutes').set({completedOn: null, recordedAt}).execute()
  await typedAt('2027-02-15T03:00:00.000Z')
  await expectState('met')
  await typedAt('2027-02-16T03:00:00.000Z')
  await (await expectState('undecided')).send({completedOn: '2027-02-16'})
  await expectState('late')
})
