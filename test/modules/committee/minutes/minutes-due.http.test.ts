import test from 'ava'
import {meetingRuleSubject} from '#modules/committee/meeting/meeting.rule-subject.ts'
import {runComplianceCheck} from '#modules/compliance'
import {postAcceptedForm, setUpMeetingForToday} from '../../../support/modules/committee/meetings.ts'

test('minutes are due at the next meeting, so they are not overdue when their own meeting ends', async (t) => {
  const {deps, committeeId, meeting, secretary} = await setUpMeetingForToday(t, {there: 5})
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  const id = meeting.split('/').at(-1) ?? ''
  const outcome = async () => {
    await runComplianceCheck(deps)
    const found = deps.db.selectFrom('ruleResult').select(['outcome', 'dueOn']).where('subjectId', '=', id)
    return found.where('ruleId', '=', 'prime-minister/minutes-form-11').executeTakeFirst()
  }
  t.is((await outcome())?.outcome, 'not-applicable', 'no meeting is planned that could confirm them')
  await postAcceptedForm(t, secretary, '/meetings', {
    committeeId,
    heldOn: '26/2/2570',
    startsAt: '09:30',
    place: 'ที่เดิม',
  })
  t.like(await outcome(), {outcome: 'due', dueOn: '2027-02-26'})
  const [facts] = await meetingRuleSubject.facts(deps, {ids: [id]}, null)
  t.like(facts?.facts, {nextMeetingHeldOn: null, nextMeetingPlannedOn: '2027-02-26', absentWithoutReason: undefined})
})
