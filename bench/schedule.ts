// Benchmarks the page that proposes a year's audit schedule of 60 items for 12 auditors, each with a relative at one of
// the agencies.
import {equal} from 'node:assert/strict'
import type {ExecutionContext} from 'ava'
import {read, send} from '../test/support/audit/audit-plans.ts'
import {accepting, proposalYear, relativeAt, yearToSchedule} from '../test/support/audit/schedule.ts'
import {report} from './ratio.ts'

const closing: (() => unknown)[] = []
const t = {teardown: (close: () => unknown) => closing.push(close), is: equal} as unknown as ExecutionContext
const anyMonth = Array.from({length: 12}, (_, at) => String(at + 1))

const plans = {
  'two months each': {},
  'any month': {months: anyMonth},
  'any month, more than fits': {months: anyMonth, personDays: '55'},
}

for (const [plan, more] of Object.entries(plans)) {
  const {chief, auditors, agencies} = await yearToSchedule(t, {items: 60, auditors: 12}, () => more)
  for (const [at, id] of auditors.entries())
    await send(t, chief, `/audit/auditors/${id}/kin`, relativeAt(agencies[at] ?? ''))
  const start = performance.now()
  equal((await chief.client.get(proposalYear)).status, 200)
  const seconds = (performance.now() - start) / 1000
  const page = await read(chief, proposalYear)
  const before = performance.now()
  await send(t, chief, proposalYear, accepting(page))
  const detail = `${page.unfit.length} do not fit; accepted in ${Math.round(performance.now() - before)} ms`
  report({name: `seconds for a proposal, ${plan}`, ratio: seconds, limit: 2, atLeast: false, detail})
}
for (const close of closing.reverse()) await close()
