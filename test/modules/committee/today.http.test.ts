import test from 'ava'
import {runComplianceCheck} from '#modules/compliance'
import {collectTasks, summariseOverdueDeadlines} from '#services/tasks'
import {setUpMeetingWithResolution} from '../../support/modules/committee/assignments.ts'
import {postAcceptedForm} from '../../support/modules/committee/meetings.ts'
import {loadCallerOfClient} from '../../support/services/tasks.ts'
import {setToday} from '../../sweeps/duties/scenarios.ts'

test('an overdue action item is in the briefing of those who may follow it, as a count for its committee', async (t) => {
  const {deps, give, members, head} = await setUpMeetingWithResolution(t)
  await give()
  setToday(deps, '2027-01-30')
  const countFor = async (client: typeof head | (typeof members)[number]['client']) =>
    (await summariseOverdueDeadlines(deps, await loadCallerOfClient(deps, client))).find(
      ({list}) => list === 'resolutions.tasks.title',
    )?.count
  t.deepEqual([await countFor(members[0]!.client), await countFor(head)], [1, 0])
})

test('minutes are on the secretary’s Today until the next meeting, and no longer once their committee is closed', async (t) => {
  const {deps, secretary, plan, committeeId} = await setUpMeetingWithResolution(t)
  await plan()
  async function listDueDates() {
    await runComplianceCheck(deps)
    const tasks = await collectTasks(deps, await loadCallerOfClient(deps, secretary))
    return tasks.filter(({label}) => label.key === 'minutes.task.complete').map(({dueOn}) => dueOn)
  }
  t.deepEqual(await listDueDates(), ['2027-02-15'])
  setToday(deps, '2027-02-16')
  t.deepEqual(await listDueDates(), ['2027-02-15'])
  const closing = {closedOn: '2027-02-16', reason: 'เสร็จภารกิจ', version: '1'}
  await postAcceptedForm(t, secretary, `/committees/${committeeId}/closure`, closing)
  t.deepEqual(await listDueDates(), [])
})
