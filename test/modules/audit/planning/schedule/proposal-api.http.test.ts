import test from 'ava'
import {readPageJson} from '../../../../support/modules/audit/audit-plans.ts'
import {
  acceptScheduleInput,
  scheduleProposal2571Path,
  setUpUnscheduledAuditPlan,
} from '../../../../support/modules/audit/schedule.ts'
import {createApiClient} from '../../../../support/services/tokens.ts'

test('only the chief audit executive’s program reads the proposal of the page, and no program accepts it', async (t) => {
  const {chief, auditor} = await setUpUnscheduledAuditPlan(t, {items: 2, auditors: 2})
  const program = await createApiClient(chief.client)
  const page = await readPageJson(chief, scheduleProposal2571Path)
  const {year, items} = (await program.get(scheduleProposal2571Path)).json()
  t.deepEqual([year, items.length], [2571, 2])
  for (const [at, {title, reasons, personDays, additions}] of items.entries()) {
    t.like(page.items[at], {title, reasons, additions: {length: additions.length}})
    t.is(personDays, 30 - 4 * at)
  }
  t.deepEqual(Object.keys((await program.get(`${scheduleProposal2571Path}&from=2029-01-01`)).json().error.fields), [
    'from',
  ])
  t.is((await (await createApiClient(auditor.client)).get(scheduleProposal2571Path)).status, 403)
  t.is((await program.post(scheduleProposal2571Path, acceptScheduleInput(page))).status, 403)
  t.is((await chief.client.post(scheduleProposal2571Path, acceptScheduleInput(page))).status, 303)
})
