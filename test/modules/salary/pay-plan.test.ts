// The salaries that follow an increase, and their arrears. The amounts are small, so that a reader can check each result.
import test from 'ava'
import * as fc from 'fast-check'
import {
  arrearsCutoffDate,
  buildSalaryTimeline,
  calculateEarlierArrears,
  createPayChangeLookup,
  findNextSalary,
  findRowValidOn,
  prorateByMonth,
  type SalaryHistoryRow,
} from '#modules/salary/order/pay-plan.ts'

const april = '2027-04-01'
const instant = (step: number) => `2028-01-0${step}T00:00:00.000Z`

/** Makes a salary in an official's file. `step`, from 1 to 9, is the order in which the rows were recorded. */
const row = (
  step: number,
  validFrom: string | null,
  salary: number,
  more: Partial<SalaryHistoryRow> = {},
): SalaryHistoryRow => ({
  ...{id: String(step), validFrom, salary, recordedAt: instant(step)},
  ...{supersededAt: null, action: null, salaryRoundId: null, ...more},
})
const start = row(1, null, 20_000)
const ofRound = (salaryRoundId: string) => ({action: 'raise', salaryRoundId})
const promotion = {action: 'promote'}
const cancelledPromotion = (step: number) => ({...promotion, supersededAt: instant(step)})

/** Plans an increase from 20,000 to 20,600 on 1 April. */
const planWith = (...rows: SalaryHistoryRow[]) => buildSalaryTimeline([start, ...rows], 'april', april, 20_600)
const firstStep = {validFrom: april, filed: 20_000, paid: 20_000, due: 20_600, other: null}

test('a salary is in force from its start date, and the last recorded row of a date wins', (t) => {
  const rows = [start, row(2, april, 20_600), row(3, april, 20_700)]
  t.is(findRowValidOn(rows, '2027-03-31')?.salary, 20_000)
  t.is(findRowValidOn(rows, april)?.salary, 20_700)
  t.is(findRowValidOn(rows.slice(1), '2027-03-31'), undefined)
})

test('the salary timeline of an increase has a single period if no later salary exists or the later salary was cancelled', (t) => {
  t.deepEqual(planWith(), {steps: [firstStep], nextOn: null})
  t.deepEqual(planWith(row(2, '2027-05-01', 25_000, cancelledPromotion(3))).steps, [firstStep])
})

test('the salary timeline of an amended increase treats the originally ordered salary as already paid', (t) => {
  t.deepEqual(planWith(row(2, april, 20_400, ofRound('april'))).steps, [{...firstStep, filed: 20_400, paid: 20_400}])
})

test('an appointment that repeats the old salary changes neither what was paid nor what is due', (t) => {
  for (const action of ['instate', 'relocate', 'transfer', 'move-in', 'promote']) {
    const {steps} = planWith(row(2, april, 20_400, ofRound('april')), row(3, '2027-04-08', 20_000, {action}))
    t.deepEqual(steps[1], {validFrom: '2027-04-08', filed: 20_000, paid: 20_400, due: 20_600, other: 'repeats'}, action)
  }
})

test('an appointment order that merely repeats the salary of a same-day increase or of a cancelled order does not determine the pay due', (t) => {
  for (const repeated of [
    row(2, '2027-05-01', 25_000, ofRound('april')),
    row(2, '2027-04-08', 25_000, cancelledPromotion(4)),
  ])
    t.like(planWith(repeated, row(3, '2027-05-01', 25_000, {action: 'relocate'})).steps[1], {
      due: 20_600,
      other: 'repeats',
    })
})

test('a later new salary sets the pay due, but a promotion never lowers it', (t) => {
  const stepOf = (salary: number, action: string | null) => planWith(row(2, '2027-05-01', salary, {action})).steps[1]
  t.like(stepOf(25_000, 'promote'), {paid: 25_000, due: 25_000, other: 'decides'})
  t.like(stepOf(20_600, 'promote'), {due: 20_600, other: 'decides'})
  t.like(stepOf(20_599, 'promote'), {paid: 20_599, due: 20_600, other: 'repeats'})
  t.like(stepOf(19_000, 'transfer'), {due: 19_000, other: 'decides'})
  t.like(stepOf(20_000, null), {due: 20_000, other: 'decides'})
})

test('a promotion that was cancelled and reissued for a later date still sets the pay due', (t) => {
  const {steps} = planWith(row(2, '2027-05-01', 25_000, cancelledPromotion(3)), row(4, '2027-06-01', 25_000, promotion))
  t.deepEqual(steps[1], {validFrom: '2027-06-01', filed: 25_000, paid: 25_000, due: 25_000, other: 'decides'})
})

test('the salary timeline of an increase ends at the next round’s increase, and not at a later salary that an earlier round merely recalculated', (t) => {
  const {steps, nextOn} = planWith(
    row(2, '2027-05-01', 20_100, {...ofRound('earlier'), lineId: '1'}),
    row(3, '2027-10-01', 21_000, ofRound('october')),
    row(4, '2027-11-01', 25_000, promotion),
  )
  t.is(nextOn, '2027-10-01')
  t.deepEqual(
    steps.map(({validFrom}) => validFrom),
    [april, '2027-05-01'],
  )
})

test('a retiring official’s increase of 30 September is recorded but never paid', (t) => {
  const rows = [start, row(2, '2027-09-30', 20_400, ofRound('october'))]
  t.like(buildSalaryTimeline(rows, 'october', '2027-09-30', 20_600).steps[0], {filed: 20_400, paid: 20_000})
  t.is(createPayChangeLookup(rows, '2')('2027-09-30'), 0)
  t.is(findNextSalary(rows, april, 20_000), undefined)
})

test('arrears for part of a month are prorated by the number of days in that month', (t) => {
  // 600 × 10/31 = 193.5 for January, and 600 × 10/29 = 206.9 for February of a leap year.
  t.deepEqual(
    prorateByMonth('2028-01-22', '2028-02-10', () => 600),
    [
      {month: '2028-01-01', amount: 194},
      {month: '2028-02-01', amount: 207},
    ],
  )
  t.deepEqual(
    prorateByMonth('2027-04-10', '2027-04-09', () => 600),
    [],
  )
})

test('half a satang is rounded away from zero, so that a refund equals the arrears that it takes back', (t) => {
  t.deepEqual(
    prorateByMonth(april, april, () => 45),
    [{month: april, amount: 2}],
  )
  t.deepEqual(
    prorateByMonth(april, april, () => -45),
    [{month: april, amount: -2}],
  )
  t.deepEqual(
    prorateByMonth(april, april, () => 14),
    [],
  )
})

test('arrears with a change of rate agree with a calculation from the lengths of the periods', async (t) => {
  const dayAt = (offset: number) => new Date(Date.UTC(2027, 0, 1 + offset)).toISOString().slice(0, 10)
  const offsetOf = (month: number) => (Date.UTC(2027, month) - Date.UTC(2027, 0)) / 86_400_000
  const rate = fc.integer({min: -500_000, max: 500_000})
  await fc.assert(
    fc.property(
      fc.nat(450),
      fc.nat(100),
      fc.nat(100),
      rate,
      rate,
      (first, firstDays, secondDays, firstRate, secondRate) => {
        const change = first + firstDays
        const end = change + secondDays
        const expected = Array.from({length: 24}, (_, month) => {
          const days = (from: number, to: number) =>
            Math.max(0, Math.min(to, offsetOf(month + 1)) - Math.max(from, offsetOf(month)))
          const exact = (days(first, change) * firstRate + days(change, end) * secondRate) / days(0, Infinity)
          return {month: dayAt(offsetOf(month)), amount: Number(exact.toFixed(0))}
        })
        t.deepEqual(
          prorateByMonth(dayAt(first), dayAt(end - 1), (day) => (day < dayAt(change) ? firstRate : secondRate)),
          expected.filter(({amount}) => amount !== 0),
        )
      },
    ),
    {seed: 2570},
  )
})

/**
 * Calculates the back pay owed for each month before a salary increase of 1 April, given extra salary history `rows`. A
 * row's `step` is the order in which it was entered. The increase has step 5, so a row with step 6 was entered after
 * it.
 */
const owedBefore = (...rows: SalaryHistoryRow[]) =>
  calculateEarlierArrears([start, ...rows, row(5, april, 20_600, ofRound('april'))], 'april', april).map(
    ({month, amount}) => `${month} ${amount}`,
  )

test('a backdated salary creates arrears for the months before the round only if it was recorded after the increase', (t) => {
  t.deepEqual(owedBefore(row(6, '2027-02-15', 22_000, promotion)), ['2027-02-01 1000', '2027-03-01 2000'])
  t.deepEqual(owedBefore(row(4, '2027-02-15', 22_000, promotion)), [])
})

test('a cancelled order creates a refund for the months before the round only if it was cancelled after the increase', (t) => {
  t.deepEqual(owedBefore(row(2, '2027-02-15', 22_000, cancelledPromotion(6))), ['2027-02-01 -1000', '2027-03-01 -2000'])
  t.deepEqual(owedBefore(row(2, '2027-02-15', 22_000, cancelledPromotion(4))), [])
  t.deepEqual(owedBefore(row(6, '2027-02-15', 22_000, cancelledPromotion(7))), [])
})

test('a promotion reissued for a later date creates a refund only for the days between the two dates', (t) => {
  t.deepEqual(
    owedBefore(row(2, '2027-02-15', 22_000, cancelledPromotion(6)), row(7, '2027-03-01', 22_000, promotion)),
    ['2027-02-01 -1000'],
  )
})

test('correcting or removing a mistyped salary creates no arrears', (t) => {
  const mistyped = row(2, '2027-02-15', 2200, {supersededAt: instant(6)})
  t.deepEqual(owedBefore(mistyped), [])
  t.deepEqual(owedBefore(mistyped, row(6, '2027-02-15', 22_000)), [])
})

test('a salary entered late but effective before the previous round’s increase creates no arrears in the current round', (t) => {
  t.deepEqual(owedBefore(row(6, '2026-08-01', 20_100), row(2, '2026-10-01', 20_300, ofRound('october'))), [])
})

test('the pay difference from applying or cancelling an order lasts until the next salary that was on file at that moment', (t) => {
  const rows = [
    start,
    row(2, april, 20_600, {...ofRound('april'), supersededAt: instant(4)}),
    row(3, '2027-06-01', 25_000, promotion),
  ]
  const days = ['2027-03-31', april, '2027-06-01']
  t.deepEqual(days.map(createPayChangeLookup(rows, '2')), [0, 600, 600])
  t.deepEqual(days.map(createPayChangeLookup(rows, '2', true)), [0, 600, 0])
})

test('an order that replaces a cancelled increase creates arrears for the full increase, including later salaries that it restates', (t) => {
  const rows = [
    start,
    row(2, april, 20_400, {...ofRound('april'), supersededAt: instant(4)}),
    row(5, april, 20_600, ofRound('april')),
    row(3, '2027-05-01', 20_100, promotion),
    row(6, '2027-05-01', 20_600, {...ofRound('april'), lineId: '5'}),
  ]
  t.deepEqual([april, '2027-05-01'].map(createPayChangeLookup(rows, '5')), [600, 500])
})

test('the pay differences from an increase and all its amendments add up to the final salary minus the original salary', async (t) => {
  await fc.assert(
    fc.property(fc.array(fc.nat(1200), {minLength: 1, maxLength: 8}), (increases) => {
      const orders = increases.map((increase, at) => row(at + 2, april, 20_000 + increase, ofRound('april')))
      const total = orders.reduce((sum, {id}) => sum + createPayChangeLookup([start, ...orders], id)(april), 0)
      t.is(total, increases.at(-1)!)
    }),
    {seed: 2570},
  )
})

test('the search for an official’s next salary skips cancelled salaries and entries that do not change the pay', (t) => {
  const rows = [
    start,
    row(2, '2027-04-08', 20_000, promotion),
    row(3, '2027-05-01', 24_000, cancelledPromotion(4)),
    row(5, '2027-06-01', 20_500),
    row(6, '2027-06-01', 20_600),
    row(7, '2027-07-01', 25_000, promotion),
  ]
  t.is(findNextSalary(rows, april, 20_600)?.id, '7')
})

test('arrears run to the last day of the current month', (t) => {
  t.deepEqual(['2027-01-31', '2028-02-01', '2027-12-15'].map(arrearsCutoffDate), [
    '2027-01-31',
    '2028-02-29',
    '2027-12-31',
  ])
})
