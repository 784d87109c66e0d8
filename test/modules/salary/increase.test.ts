import test from 'ava'
import * as fc from 'fast-check'
import {calculateIncrease} from '#modules/salary/increase.ts'
import type {SalaryLaw} from '#modules/salary/law.ts'
import type {SalaryLineFigures} from '#modules/salary/line/line.store.ts'
import {countMonthsByStatus} from '#modules/salary/line/read-records.ts'
import {
  calculateIncreaseAtPercent,
  calculatePoolTotals,
  getSalaryLineIncrease,
  proposeIncreaseRates,
  rateCellKey,
} from '#modules/salary/pool/pool.ts'
import {defaultSalaryBases, findSalaryBase} from '#modules/salary/table/salary-table.ts'

const law: SalaryLaw = {budget: 300, most: 600, step: 1000, hasSpecialPay: true, specialPayCounts: true}
const satang = (baht: number) => Math.round(baht * 100)
const post = (positionType: string, positionLevel: string, positionTitle = 'นิติกร') => ({
  positionType,
  positionLevel,
  positionTitle,
})

const worked = [
  ['วิชาการ', 'ชำนาญการ', 28_000, 3, 24_410, 732.3, 740, 0],
  ['วิชาการ', 'ชำนาญการ', 29_340, 3, 36_470, 1094.1, 1100, 0],
  ['วิชาการ', 'ปฏิบัติการ', 20_950, 2.75, 17_980, 494.45, 500, 0],
  ['วิชาการ', 'ปฏิบัติการ', 20_960, 2.75, 23_930, 658.08, 660, 0],
  ['วิชาการ', 'ชำนาญการ', 43_600, 2.9, 36_470, 1057.63, 1060, 0],
  ['วิชาการ', 'ชำนาญการพิเศษ', 68_900, 3, 49_330, 1479.9, 140, 1339.9],
  ['วิชาการ', 'ชำนาญการพิเศษ', 69_040, 2.5, 49_330, 1233.25, 0, 1233.25],
  ['บริหาร', 'สูง', 76_800, 3, 71_700, 2151, 0, 2151],
  ['ทั่วไป', 'ชำนาญงาน', 22_000, 2.5, 18_480, 462, 470, 0],
] as const

for (const [type, level, salary, percent, base, calculated, raised, specialPay] of worked)
  test(`at level ${level}, a salary of ${salary} increased by ${percent} % rises by ${raised}, with special pay of ${specialPay}`, (t) => {
    const pay = findSalaryBase(defaultSalaryBases, post(type, level), satang(salary))
    t.is(pay?.base, satang(base))
    t.like(pay && calculateIncrease({...pay, salary: satang(salary)}, satang(percent), law.step), {
      calculated: satang(calculated),
      raised: satang(raised),
      specialPay: satang(specialPay),
    })
  })

const lineOf = (more: Partial<SalaryLineFigures>): SalaryLineFigures => ({
  ...{id: '', poolId: '', officialId: '', edition: 1, verdict: 'eligible', positionType: 'วิชาการ', grade: 'ดี'},
  ...{payroll: 0, salary: 0, base: 0, ceiling: 0, retires: 0, ownPercent: null},
  ...{percent: null, calculated: null, raised: null, specialPay: null, ...more},
})

test('a government employee’s increase is based on their own wage, is capped at the pay group’s maximum, and has no special pay', (t) => {
  const at = (ceiling: number) =>
    calculateIncreaseAtPercent(lineOf({salary: 1_890_000, base: 1_890_000, ceiling}), 450, {
      ...law,
      hasSpecialPay: false,
    })
  t.like(at(3_000_000), {calculated: 85_050, raised: 86_000, specialPay: 0})
  t.like(at(1_900_000), {raised: 10_000, specialPay: 0})
})

test('an increase uses the level’s upper calculation base from the threshold salary on, and a base for specific position titles only below its salary limit', (t) => {
  t.is(findSalaryBase(defaultSalaryBases, post('วิชาการ', 'ชำนาญการ'), 2_933_500)?.base, 3_647_000)
  const levels = defaultSalaryBases.levels.map((row) => (row.below ? {...row, titles: 'นายช่าง, เจ้าพนักงานธุรการ'} : row))
  const of = (title: string, salary: number) =>
    findSalaryBase({levels, groupMaxima: {}}, post('ทั่วไป', 'อาวุโส', title), satang(salary))?.base
  t.is(of('เจ้าพนักงานธุรการอาวุโส', 41_610), 3_507_000)
  t.is(of('เจ้าพนักงานธุรการอาวุโส', 41_620), 4_497_000)
  t.is(of('สัตวแพทย์', 41_610), 4_497_000)
  t.is(findSalaryBase(defaultSalaryBases, post('ทั่วไป', 'ชำนาญการ'), 2_000_000), null)
})

test('partial months of service are prorated by the number of days in each month', (t) => {
  const months = (from: string, ...statuses: [string | null, string][]) =>
    countMonthsByStatus(
      statuses.map(([validFrom, status]) => ({validFrom, status})),
      'work',
      {from, to: '2027-03-31'},
    )
  t.is(months('2026-12-01').get('work'), 4)
  t.is(months('2026-12-03').get('work'), 3 + 29 / 31)
  t.deepEqual(
    [...months('2026-10-01', [null, 'work'], ['2027-01-01', 'away'], ['2027-03-01', 'work'], ['2027-05-01', 'gone'])],
    [
      ['work', 4],
      ['away', 2],
      ['gone', 0],
    ],
  )
})

/** Reference implementation of an increase: rounds on decimal digits, and counts up in steps of ten baht. */
function byHand({salary, base, ceiling, retires}: SalaryLineFigures, percent: number) {
  const digits = (BigInt(base ?? 0) * BigInt(percent)).toString().padStart(5, '0')
  const raw = Number(digits.slice(0, -4)) + (Number(digits.at(-4)) >= 5 ? 1 : 0)
  let raised = 0
  while (raised < raw) raised += 1000
  const before = salary ?? 0
  const top = ceiling ?? 0
  if (before + raised <= top) return {raised, specialPay: 0}
  return {raised: top - before, specialPay: retires || before + raw < top ? 0 : before + raw - top}
}

const grades = [9000, 8000, 7000, 6000].map((from) => ({grade: String(from), from}))

const anyLine = fc
  .record({
    row: fc.constantFrom(...defaultSalaryBases.levels.filter(({below}) => below === null)),
    belowCeiling: fc.oneof(fc.nat(300), fc.nat(2500)),
    grade: fc.constantFrom(...grades.map(({grade}) => grade)),
    verdict: fc.constantFrom('eligible' as const, 'eligible' as const, 'eligible' as const, 'not-eligible' as const),
    retires: fc.constantFrom(0, 0, 0, 1),
  })
  .map(({row, belowCeiling, ...own}) => {
    const salary = row.ceiling - belowCeiling * 1000
    const pay = findSalaryBase(defaultSalaryBases, post(row.type, row.level), salary)
    return lineOf({...own, ...pay, salary, payroll: salary, positionType: row.type})
  })

test('every increase matches a reference calculation to the satang, and never exceeds the ceiling', async (t) => {
  await fc.assert(
    fc.property(anyLine, fc.nat(600), (line, percent) => {
      const {raised, specialPay} = calculateIncreaseAtPercent({...line, verdict: 'eligible'}, percent, law)
      t.deepEqual({raised, specialPay}, byHand(line, percent))
      return (line.salary ?? 0) + raised <= (line.ceiling ?? 0)
    }),
    {numRuns: 1000},
  )
})

test('proposed increase percentages fit the budget minus the reserve, and are as high as the budget and the order of ratings allow unless one reaches the legal limit', async (t) => {
  await fc.assert(
    fc.property(fc.array(anyLine, {minLength: 1, maxLength: 30}), fc.nat(50), (lines, reservePercent) => {
      const rates = proposeIncreaseRates({lines, reservePercent, grades, law})
      const eligible = lines.filter(({verdict}) => verdict === 'eligible')
      const cost = (more: string | null) =>
        eligible
          .map((line) => byHand(line, (rates[rateCellKey(line)] ?? Number.NaN) + (line.grade === more ? 1 : 0)))
          .reduce((sum, {raised, specialPay}) => sum + raised + specialPay, 0)
      const payroll = lines.reduce((sum, line) => sum + line.payroll, 0)
      const limit = (payroll * 3) / 100 - Math.floor((payroll * reservePercent) / 10_000)
      t.like(calculatePoolTotals(lines, {rates, reservePercent}, law), {payroll, used: cost(null), withoutRate: 0})
      t.true(cost(null) <= limit)
      const isAtLimit = Object.values(rates).includes(law.most)
      let above = law.most + 1
      for (const {grade} of grades) {
        const line = eligible.find((each) => each.grade === grade)
        if (!line) continue
        const {percent} = getSalaryLineIncrease(line, rates, law)
        t.true(percent < above, 'a higher level of result gets more')
        t.true(isAtLimit || percent + 1 === above || cost(grade) > limit, `${grade} could have more than ${percent}`)
        above = percent
      }
    }),
    {numRuns: 200},
  )
})

test('no increase is proposed for the lowest rating, and a lower rating never gets more than a higher one in any position type', async (t) => {
  const all = [...grades, {grade: '0', from: 0}]
  const graded = fc.tuple(anyLine, fc.constantFrom(...all)).map(([line, {grade}]) => ({...line, grade}))
  await fc.assert(
    fc.property(fc.array(graded, {minLength: 1, maxLength: 12}), fc.nat(300), (lines, reservePercent) => {
      const rates = proposeIncreaseRates({lines, reservePercent, grades: all, law})
      const results = lines
        .filter(({verdict}) => verdict === 'eligible')
        .map((line) => ({from: Number(line.grade), percent: rates[rateCellKey(line)] ?? Number.NaN}))
      for (const {from, percent} of results) {
        t.true(from > 0 || percent === 0)
        t.true(results.every((other) => other.from < from || other.percent >= percent))
      }
    }),
    {numRuns: 200, seed: 2570},
  )
})
