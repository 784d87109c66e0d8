// Benchmarks the page that proposes a year's audit schedule of 60 items for 12 auditors, each with a relative at one of
// the agencies.
import {equal} from 'node:assert/strict'
import type {ExecutionContext} from 'ava'
import {postAndAssertAccepted, readPageJson} from '../test/support/modules/audit/audit-plans.ts'
import {
  acceptScheduleInput,
  auditorRelativeInput,
  scheduleProposal2571Path,
  setUpUnscheduledAuditPlan,
} from '../test/support/modules/audit/schedule.ts'
import {reportBenchmark} from './ratio.ts'

const teardowns: (() => unknown)[] = []
const t = {teardown: (close: () => unknown) => teardowns.push(close), is: equal} as unknown as ExecutionContext
const anyMonth = Array.from({length: 12}, (_, at) => String(at + 1))

const plans = {
  'two months each': {},
  'any month': {months: anyMonth},
  'any month, more than fits': {months: anyMonth, personDays: '55'},
}

for (const [plan, more] of Object.entries(plans)) {
  const {chief, auditors, agencies} = await setUpUnscheduledAuditPlan(t, {items: 60, auditors: 12}, () => more)
  for (const [at, id] of auditors.entries())
    await postAndAssertAccepted(t, chief, `/audit/auditors/${id}/kin`, auditorRelativeInput(agencies[at] ?? ''))
  const start = performance.now()
  equal((await chief.client.get(scheduleProposal2571Path)).status, 200)
  const seconds = (performance.now() - start) / 1000
  const page = await readPageJson(chief, scheduleProposal2571Path)
  const before = performance.now()
  await postAndAssertAccepted(t, chief, scheduleProposal2571Path, acceptScheduleInput(page))
  const detail = `${page.unfit.length} do not fit; accepted in ${Math.round(performance.now() - before)} ms`
  reportBenchmark({name: `seconds for a proposal, ${plan}`, ratio: seconds, limit: 2, atLeast: false, detail})
}
for (const close of teardowns.reverse()) await close()
