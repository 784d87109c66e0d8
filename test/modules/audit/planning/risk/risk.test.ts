import test from 'ava'
import * as fc from 'fast-check'
import {calculatePlanCapacity} from '#modules/audit/planning/plan/annual-audit-plan.ts'
import {
  budgetSources,
  calculateRiskScore,
  classifyRiskScore,
  defaultPlanningBasis,
  pickPlanningBasis,
  type RiskFactor,
  riskFactorKeys,
  riskLevelThresholds,
} from '#modules/audit/planning/plan/planning-basis.ts'
import {countFiscalYearWorkingDays} from '#modules/audit/planning/plan/working-days.ts'
import {
  type PlanningBasisInput,
  planningBasisFields,
  riskScoreFields,
  validatePlanningBasis,
} from '#modules/audit/planning/risk/risk-assessment.fields.ts'
import {formatRiskScore, meanRiskScore} from '#modules/audit/planning/risk/risk-assessment.ts'
import {buildHolidayCalendar} from '#thai'
import {parseFormInput} from '#web/forms/field-set.ts'

type Scores = Record<(typeof riskFactorKeys)[number], number>

/** Generates five whole-number weights, in hundredths, that add up to 100. */
const weights = fc
  .array(fc.integer({min: 0, max: 100}), {minLength: 4, maxLength: 4})
  .map((cuts) => [0, ...[...cuts].sort((a, b) => a - b), 100])
  .map((bounds) => bounds.slice(1).map((bound, at) => bound - (bounds[at] ?? 0)))

const factorsOf = (of: readonly number[]): RiskFactor[] => riskFactorKeys.map((key, at) => ({key, weight: of[at] ?? 0}))
const factors = weights.map(factorsOf)

const scoresUpTo = (scale: number) =>
  fc
    .array(fc.integer({min: 1, max: scale}), {minLength: 5, maxLength: 5})
    .map((of) => Object.fromEntries(riskFactorKeys.map((key, at) => [key, of[at]])) as Scores)

test('a risk score is the weighted mean of the factor scores in hundredths, and lies between the lowest and the highest', async (t) => {
  await fc.assert(
    fc.property(factors, scoresUpTo(5), (of, scores) => {
      const risk = calculateRiskScore(scores, {factors: of})
      const said = Object.values(scores)
      t.true(Number.isInteger(risk))
      t.true(risk >= Math.min(...said) * 100 && risk <= Math.max(...said) * 100)
      const mean = of.reduce((sum, {key, weight}) => sum + (weight / 100) * scores[key], 0)
      t.true(Math.abs(risk / 100 - mean) < 1e-9)
    }),
  )
})

test('raising a factor score never lowers the risk score or the risk level', async (t) => {
  const rank = {low: 0, medium: 1, high: 2}
  await fc.assert(
    fc.property(
      factors,
      scoresUpTo(4),
      fc.constantFrom(...riskFactorKeys),
      fc.integer({min: 100, max: 500}),
      (of, scores, key, highFrom) => {
        const [before, after] = [scores, {...scores, [key]: scores[key] + 1}].map((each) =>
          calculateRiskScore(each, {factors: of}),
        )
        t.true((after ?? 0) >= (before ?? 0))
        t.true(rank[classifyRiskScore(after ?? 0, {highFrom})] >= rank[classifyRiskScore(before ?? 0, {highFrom})])
      },
    ),
  )
})

test('the bounds used to filter by risk level agree with the level that each score gets', async (t) => {
  await fc.assert(
    fc.property(fc.integer({min: 100, max: 500}), fc.integer({min: 100, max: 500}), (risk, highFrom) => {
      const bounds = riskLevelThresholds({highFrom})
      t.is(
        classifyRiskScore(risk, {highFrom}),
        risk >= bounds.highFrom ? 'high' : risk >= bounds.mediumFrom ? 'medium' : 'low',
      )
    }),
  )
})

test('the mean of several auditors’ scores lies within their range, ignores their order, and is null without scores', async (t) => {
  t.is(meanRiskScore([]), null)
  t.is(meanRiskScore([201, 202]), 202, 'half up')
  await fc.assert(
    fc.property(fc.array(fc.integer({min: 100, max: 500}), {minLength: 1, maxLength: 9}), (risks) => {
      const mean = meanRiskScore(risks) ?? 0
      t.true(mean >= Math.min(...risks) && mean <= Math.max(...risks))
      t.is(meanRiskScore([...risks].reverse()), mean)
      t.regex(formatRiskScore(mean), /^\d\.\d\d$/)
    }),
  )
})

const typedBasis = (of: readonly number[], more: Record<string, unknown> = {}) => ({
  fromYear: '2571',
  scale: '3',
  highFrom: '2.30',
  ...Object.fromEntries(riskFactorKeys.map((key, at) => [key, ((of[at] ?? 0) / 100).toFixed(2)])),
  sources: [...budgetSources],
  reason: 'ตามมติหน่วย',
  ...more,
})

const told = (body: Record<string, unknown>) => {
  const {partial, problemsWith} = parseFormInput<PlanningBasisInput>(planningBasisFields, {body})
  return problemsWith(validatePlanningBasis(partial))
}

const wrongInOpinion = (scale: 3 | 5, body: Record<string, unknown>) =>
  parseFormInput(riskScoreFields({scale}), {body})
    .problemsWith([])
    .map(({field}) => field)

test('factor weights must add up to exactly 1.00, and the error states their actual sum', async (t) => {
  await fc.assert(fc.property(weights, (of) => t.deepEqual(told(typedBasis(of)), [])))
  const any = fc.array(fc.integer({min: 0, max: 100}), {minLength: 5, maxLength: 5})
  await fc.assert(
    fc.property(any, (of) => {
      const sum = of.reduce((total, weight) => total + weight, 0)
      if (sum === 100) return
      const problem = {key: 'audit.problem.weights', values: {sum: (sum / 100).toFixed(2)}}
      t.deepEqual(told(typedBasis(of)), [{field: 'knowledge', message: problem}])
    }),
  )
  t.deepEqual(told(typedBasis([20, 25, 15, 20, 20], {strategy: '๐.๒๐'})), [], 'also in Thai digits')
  const even = [20, 20, 20, 20, 20]
  const fields = (more: object) => told({...typedBasis(even), ...more}).map(({field}) => field)
  t.deepEqual(fields({strategy: '.2', operations: '1e-1', highFrom: '3.01'}), ['strategy', 'operations', 'highFrom'])
  t.deepEqual(fields({highFrom: '0.99'}), ['highFrom'])
  t.deepEqual(fields({scale: '5', highFrom: '5'}), [])
  t.deepEqual(fields({sources: ['bank'], scale: '4', fromYear: 'x', reason: ''}), [
    'fromYear',
    'scale',
    'sources',
    'reason',
  ])
})

test('each factor score must be a whole number from 1 to the scale’s maximum, and all missing scores are reported', (t) => {
  const input = {strategy: '1', operations: '3', finance: '2', compliance: '3', knowledge: '1', reason: 'ก'}
  t.deepEqual(wrongInOpinion(3, input), [])
  for (const odd of ['0', '4', '1.5', '-1', 'สูง', ' ', '1e0x', ['1', '2']])
    t.deepEqual(wrongInOpinion(3, {...input, finance: odd}), ['finance'], String(odd))
  t.deepEqual(wrongInOpinion(5, {}), [...riskFactorKeys, 'reason'])
})

test('a fiscal year uses the latest planning criteria that start in or before that year', (t) => {
  const row = (id: string, fromYear: number, highFrom: number, unitId = 'u') => ({
    ...{id, unitId, fromYear, highFrom, scale: 5, reason: '', recordedAt: '', recordedByName: ''},
    factors: JSON.stringify(defaultPlanningBasis.factors),
    sources: '[]',
  })
  const rows = [row('1', 2571, 201), row('2', 2573, 202), row('3', 2571, 203), row('4', 2560, 204, 'other')]
  t.is(pickPlanningBasis(rows, 'u', 2570), defaultPlanningBasis)
  t.is(pickPlanningBasis(rows, 'u', 2571).highFrom, 203)
  t.is(pickPlanningBasis([...rows].reverse(), 'u', 2572).highFrom, 203)
  t.is(pickPlanningBasis(rows, 'u', 2580).highFrom, 202)
})

test('remaining capacity falls by each added audit’s person-days, and rises by each added auditor’s available days', async (t) => {
  const days = fc.integer({min: 0, max: 60})
  const spent = fc.record({
    auditors: fc.integer({min: 1, max: 9}),
    leaveDays: days,
    trainingDays: days,
    otherDays: days,
    reserveDays: days,
  })
  const items = fc.array(fc.record({personDays: fc.integer({min: 1, max: 90})}), {maxLength: 9})
  await fc.assert(
    fc.property(spent, items, fc.integer({min: 200, max: 250}), (of, asked, workingDays) => {
      const before = calculatePlanCapacity(of, asked, workingDays)
      t.is(before.available - before.asked - before.reserve, before.left)
      t.is(calculatePlanCapacity(of, [...asked, {personDays: 7}], workingDays).left, before.left - 7)
      const each = workingDays - of.leaveDays - of.trainingDays - of.otherDays
      t.is(calculatePlanCapacity({...of, auditors: of.auditors + 1}, asked, workingDays).left, before.left + each)
    }),
  )
})

test('a fiscal year’s working days equal a day-by-day count of the weekdays that are not holidays', async (t) => {
  const day = fc.date({min: new Date('2026-10-01'), max: new Date('2027-09-30'), noInvalidDate: true})
  await fc.assert(
    fc.property(fc.array(day, {maxLength: 30}), (dates) => {
      const holidays = dates.map((date) => ({day: date.toISOString().slice(0, 10), name: 'วันหยุด'}))
      let plain = 0
      for (let at = Date.UTC(2026, 9, 1); at <= Date.UTC(2027, 8, 30); at += 86_400_000) {
        const date = new Date(at)
        const off = holidays.some((each) => each.day === date.toISOString().slice(0, 10))
        if (![0, 6].includes(date.getUTCDay()) && !off) plain += 1
      }
      t.deepEqual(countFiscalYearWorkingDays(2570, buildHolidayCalendar(holidays, [2026, 2027])), {
        days: plain,
        certain: true,
      })
    }),
    {numRuns: 40},
  )
  const half = countFiscalYearWorkingDays(2570, buildHolidayCalendar([{day: '2026-12-10', name: 'วันรัฐธรรมนูญ'}], [2026]))
  t.deepEqual(
    half,
    {days: 260, certain: false},
    'where holidays are not known yet every weekday counts, and it says so',
  )
})
