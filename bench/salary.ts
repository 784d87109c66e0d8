// Benchmarks a salary round with everyone in one pool. Compares previewing a changed percentage with its raw query and
// arithmetic, and times each step of the round.
import {deepEqual, equal} from 'node:assert/strict'
import type {ExecutionContext} from 'ava'
import {transact} from '#core'
import {newId} from '#lib'
import {insertOfficials} from '#modules/personnel/official/official-batch.store.ts'
import {buildNewOfficialRow} from '#modules/personnel/official/official-row.ts'
import {calculateIncrease} from '#modules/salary/increase.ts'
import {loadSalaryLineFigures} from '#modules/salary/line/line.store.ts'
import {consoleCaller} from '../test/support/console.ts'
import {fakeNationalId} from '../test/support/personnel/personnel-file.ts'
import {energyOfficeName, ratesWithinBudget, setUpSalaryRoundOffice} from '../test/support/salary/salary.ts'
import {median, reportBenchmark} from './ratio.ts'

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
  const plain: number[] = []
  for (let at = 0; at < 25; at++) {
    const query = new URLSearchParams({try: 'yes', ...ratesWithinBudget, 'rate-วิชาการ-ดี': `2.${at}`})
    tried.push(await timeOf(async () => equal((await hr.get(`${pool}?${query}`)).status, 200)))
    plain.push(
      await timeOf(async () =>
        (await loadSalaryLineFigures(deps.db, 'poolId', pool.split('/').at(-1) ?? '')).reduce(
          (sum, line) => sum + calculateIncrease(line as never, 300, 1000).raised,
          0,
        ),
      ),
    )
  }
  const proposed = await timeOf(() => hr.get(`${pool}?try=propose`))
  const compared = await timeOf(() => hr.get(`${round}/changes`))
  let orders: string[] = []
  const drafted = await timeOf(async () => {
    orders = await office.settle(round)
  })
  const issued = await timeOf(() => office.issue(orders[0] ?? ''))
  const steps = Object.entries({begun, proposed, compared, drafted, 'issued, applied and checked': issued})
  return {
    tried: median(tried),
    plain: median(plain),
    steps: steps.map(([name, ms]) => `${name} in ${(ms / 1000).toFixed(1)} s`).join(', '),
  }
}

const few = await measure(500)
const many = await measure(5000)
const ms = (time: number) => `${Math.round(time)} ms`
const reportAtMost = (name: string, ratio: number, limit: number, detail: string) =>
  reportBenchmark({name, ratio, limit, atLeast: false, detail})
reportAtMost('a changed percentage for 5,000 people, ms', many.tried, 200, many.steps)
reportAtMost(
  'against its plain query and arithmetic',
  many.tried / many.plain,
  2,
  `${ms(many.tried)} against ${ms(many.plain)}`,
)
reportAtMost('against 500 people', many.tried / few.tried, 10, `${ms(many.tried)} against ${ms(few.tried)}`)
for (const close of teardowns.reverse()) await close()
