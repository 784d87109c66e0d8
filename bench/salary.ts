// Benchmarks a salary round with 5,000 officials in one pool. It times the preview of a changed percentage, which HR
// repeats many times, and each step of the round.

import {equal} from 'node:assert/strict'
import {setUpLargeSalaryOffice} from '../test/support/modules/salary/large-round.ts'
import {ratesWithinBudget} from '../test/support/modules/salary/salary.ts'
import {runTeardowns, t} from './people/test-context.ts'
import {median, reportBenchmark, reportDuration} from './ratio.ts'

async function timeOf(act: () => Promise<unknown>): Promise<number> {
  const start = performance.now()
  await act()
  return performance.now() - start
}

async function measure(count: number) {
  const office = await setUpLargeSalaryOffice(t, count - 7)
  const {hr} = office
  const start = performance.now()
  const {round, pool} = await office.answered()
  const begun = performance.now() - start
  const tried: number[] = []
  for (let at = 0; at < 25; at++) {
    const query = new URLSearchParams({try: 'yes', ...ratesWithinBudget, 'rate-วิชาการ-ดี': `2.${at}`})
    tried.push(await timeOf(async () => equal((await hr.get(`${pool}?${query}`)).status, 200)))
  }
  const proposed = await timeOf(() => hr.get(`${pool}?try=propose`))
  const compared = await timeOf(() => hr.get(`${round}/changes`))
  let orders: string[] = []
  const drafted = await timeOf(async () => {
    orders = await office.settle(round)
  })
  const issued = await timeOf(() => office.issue(orders[0] ?? ''))
  const msByStep = {
    'opening the round': begun,
    'proposing the percentages': proposed,
    'listing the changes': compared,
    'drafting the orders': drafted,
    'issuing, applying and checking the orders': issued,
  }
  return {previewMs: median(tried), msByStep}
}

const officials = 5000
const {previewMs, msByStep} = await measure(officials)
const detail = `${officials} officials`
reportBenchmark({name: 'a changed percentage, ms', ratio: previewMs, limit: 200, atLeast: false, detail})
for (const [step, ms] of Object.entries(msByStep)) reportDuration(step, ms)
await runTeardowns()
