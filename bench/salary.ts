// Benchmarks a salary round with 5,000 officials in one pool. It times the preview of a changed percentage, which HR
// repeats many times, and each step of the round.
import {deepEqual, equal} from 'node:assert/strict'
import type {ExecutionContext} from 'ava'
import {transact} from '#core'
import {newId} from '#lib'
import {insertOfficials} from '#modules/personnel/official/official-batch.store.ts'
import {buildNewOfficialRow} from '#modules/personnel/official/official-row.ts'
import {consoleCaller} from '../test/support/console.ts'
import {fakeNationalId} from '../test/support/modules/personnel/personnel-file.ts'
import {energyOfficeName, ratesWithinBudget, setUpSalaryRoundOffice} from '../test/support/modules/salary/salary.ts'
import {median, reportBenchmark, reportDuration} from './ratio.ts'

const teardowns: (() => unknown)[] = []
const t = {
  teardown: (close: () => unknown) => teardowns.push(close),
  is: equal,
  deepEqual,
} as unknown as ExecutionContext

async function timeOf(act: () => Promise<unknown>): Promise<number> {
  const start = performance.now()
  await act()
  return performance.now() - start
}

async function measure(count: number) {
  const office = await setUpSalaryRoundOffice(t)
  const {deps, hr} = office
  const unitId = office.id(energyOfficeName)
  const people = Array.from({length: count - 7}, (_, at) => ({
    ...{
      nationalId: fakeNationalId(at + 1),
      title: 'นาย',
      firstName: `คนที่${at}`,
      surname: 'วัดผล',
      birthDate: '1988-03-05',
    },
    ...{enteredOn: '2012-10-01', personnelType: 'ข้าราชการ', positionNumber: String(at), positionTitle: 'นิติกร'},
    ...{positionType: 'วิชาการ', positionLevel: 'ชำนาญการ', unitId, salary: 2_500_000 + (at % 900) * 2000},
    ...{positionSince: null, education: null, phone: null, email: null, status: 'ปฏิบัติราชการ'},
  }))
  await transact(deps, await consoleCaller(deps), async (tx) => {
    await insertOfficials(
      tx.db,
      people.map((each) => buildNewOfficialRow(deps.keys, newId(), each as never, tx.now)),
      tx,
    )
    tx.record({type: 'test.official.made', subject: 'Official', subjectId: unitId, unitId})
  })
  await office.score(people.map(({firstName, surname}, at) => `${firstName} ${surname},${60 + (at % 40)}`))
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
for (const close of teardowns.reverse()) await close()
