// Compares each ledger test with a naive reference implementation, on small random ledgers with many repeated values.

import test from 'ava'
import * as fc from 'fast-check'
import type {AnalysisParameters, AnalysisQuery, LedgerTestKind} from '#modules/audit/analytics/analysis/analysis.ts'
import {allocateNumericLedger} from '#modules/audit/analytics/analysis/book.ts'
import {
  createDocumentNumberParser,
  hashNumberTokens,
  tokeniseDocumentNumber,
} from '#modules/audit/analytics/analysis/document-number.ts'
import {runLedgerAnalyses} from '#modules/audit/analytics/analysis/outcome.ts'
import type {LedgerKind} from '#modules/audit/analytics/ledger/ledger.ts'
import {addDays} from '#thai'
import {insertTestLedger, type TestLedgerRow} from '../../../../support/modules/audit/ledgers.ts'
import {setUpWorkingPaperOffice} from '../../../../support/modules/audit/working-papers.ts'

const maybe = <T>(value: fc.Arbitrary<T>) => fc.option(value, {freq: 12})
const days = fc.nat(16).map((step) => addDays('2025-12-22', step))
const money = fc.constantFrom(-500_00, 0, 99_00, 100_00, 100_50, 950_00, 1000_00, 1000_01, 2 ** 32 + 4, 2 ** 40)
const anyRow = fc.record({
  number: maybe(
    fc.tuple(fc.constantFrom('ก', 'ข'), fc.integer({min: 1, max: 24})).map(([series, n]) => `${series}-${n}`),
  ),
  day: maybe(days),
  dueOn: maybe(days),
  party: maybe(fc.constantFrom('ร้านหนึ่ง', 'ร้านสอง', 'ร้านสาม')),
  reference: maybe(fc.constantFrom('A1', 'A2', 'A3', 'A4')),
  account: fc.constantFrom('1101', '2101', '5101', '9101'),
  amount: maybe(money),
  opening: maybe(money),
  debit: maybe(money),
  credit: maybe(money),
})
type Row = (typeof anyRow extends fc.Arbitrary<infer R> ? R : never) & {line: number}

const terms = {
  ...{days: 3, percent: 5, times: 2, longest: 3, limit: 1000_00, least: 100_00, unit: 100_00},
  ...{from: '2025-12-24', to: '2026-01-05', asOf: '2026-01-03', holidays: {'2026-01-01': 'วันขึ้นปีใหม่'}, years: [2026]},
} satisfies Partial<AnalysisParameters>

const time = (day: string | null) => (day === null ? Number.NaN : Date.parse(day) / 86_400_000)
const baht = ({amount}: Row) => amount ?? Number.NaN
const serial = ({number}: Row) => Number(number?.slice(2))
const by = (rows: Row[], ...fields: (keyof Row)[]) => [
  ...Map.groupBy(
    rows.filter((row) => fields.every((field) => row[field] !== null)),
    (row) => fields.map((field) => row[field]).join(),
  ).values(),
]
const several = (rows: Row[], field: keyof Row) => new Set(rows.flatMap((row) => row[field] ?? [])).size > 1
const total = (rows: Row[], of: (row: Row) => number) => rows.reduce((sum, row) => sum + of(row), 0)

/** Groups the rows that are connected, directly or through other rows, by the `near` relation. */
const linked = (rows: Row[], near: (a: Row, b: Row) => boolean) =>
  rows.reduce<Row[][]>((sets, row) => {
    const reached = sets.filter((set) => set.some((other) => near(row, other)))
    return [...sets.filter((set) => !reached.includes(set)), [...reached.flat(), row]]
  }, [])

function splitsOf(rows: Row[]): Row[][] {
  const [first, ...later] = rows
  if (!first) return []
  const within = rows.filter(({day}) => time(day) - time(first.day) <= terms.days)
  return total(within, baht) > terms.limit ? [within, ...splitsOf(rows.slice(within.length))] : splitsOf(later)
}

function plainly(rows: Row[]): Partial<Record<LedgerTestKind, Row[][]>> {
  const each = (is: (row: Row) => boolean) => rows.filter(is).map((row) => [row])
  const paid = rows.filter((row) => baht(row) > 0)
  const pairs = (some: Row[]) =>
    ['ก', 'ข'].flatMap((series) => {
      const its = some.filter(({number}) => number?.startsWith(series)).toSorted((a, b) => serial(a) - serial(b))
      return its.slice(1).map((row, at) => [its[at], row] as [Row, Row])
    })
  const byDay = (some: Row[]) => some.filter(({day}) => day).toSorted((a, b) => time(a.day) - time(b.day))
  return {
    doubles: by(paid, 'party', 'amount', 'day').filter(({length}) => length > 1),
    nearDoubles: by(byDay(paid), 'party', 'amount')
      .flatMap((set) => linked(set, (a, b) => Math.abs(time(a.day) - time(b.day)) <= terms.days))
      .filter((set) => several(set, 'day')),
    nearAmounts: by(paid, 'party', 'day')
      .flatMap((set) => linked(set, (a, b) => Math.min(baht(a), baht(b)) * 100 >= Math.max(baht(a), baht(b)) * 95))
      .filter((set) => several(set, 'amount')),
    sameReference: by(paid, 'party', 'reference').filter(({length}) => length > 1),
    otherParty: by(paid, 'reference', 'amount').filter((set) => several(set, 'party')),
    gaps: pairs(rows).filter(([a, b]) => [2, 3, 4].includes(serial(b) - serial(a))),
    repeatedNumbers: by(rows, 'number').filter(
      (set) =>
        set.length > 1 &&
        (by(set, 'party', 'day')[0]?.length !== set.length || by(set, 'amount').some(({length}) => length > 1)),
    ),
    reusedNumbers: by(rows, 'number').filter((set) => several(set, 'day')),
    outOfOrder: pairs(byDay(rows)).filter(([a, b]) => time(a.day) - time(b.day) > terms.days),
    outsidePeriod: each(({day}) => day !== null && (day < terms.from || day > terms.to)),
    weekends: each(({day}) => day !== null && [0, 6].includes(new Date(day).getUTCDay())),
    holidays: each(({day}) => day === '2026-01-01'),
    paidLate: each(({day, dueOn}) => time(day) - time(dueOn) > terms.days),
    ageing: each((row) => baht(row) > 0 && time(terms.asOf) - time(row.dueOn) > terms.days),
    roundSums: each((row) => baht(row) > 0 && /0000$/.test(String(row.amount))),
    underLimit: each((row) => baht(row) >= 950_00 && baht(row) <= 1000_00),
    splitting: by(byDay(paid.filter((row) => baht(row) >= 100_00 && baht(row) <= 1000_00)), 'party').flatMap(splitsOf),
    unusual: by(paid, 'party')
      .filter(({length}) => length >= 5)
      .flatMap((set) => {
        const median = set.map(baht).sort((a, b) => a - b)[Math.ceil(set.length / 2) - 1] ?? 0
        return set.filter((row) => baht(row) > 2 * median).map((row) => [row])
      }),
    oneTime: by(paid, 'party').filter((set) => set.length === 1 && total(set, baht) >= terms.least),
    notPositive: each((row) => baht(row) <= 0),
    abnormalBalances: each((row) =>
      /^[15]/.test(row.account) ? baht(row) < 0 : row.account === '2101' && baht(row) > 0,
    ),
    unfooted: each(
      ({opening, debit, credit, amount}) => (opening ?? 0) + (debit ?? 0) - (credit ?? 0) !== (amount ?? 0),
    ),
    unbalanced: by(rows, 'number').filter((set) => total(set, ({debit, credit}) => (debit ?? 0) - (credit ?? 0)) !== 0),
    emptyCells: each(({number, day, party, amount}) => [number, day, party, amount].includes(null)),
  }
}

const written = (hits: number[][]) => hits.map((lines) => lines.toSorted((a, b) => a - b).join()).sort()

async function reader(t: Parameters<typeof setUpWorkingPaperOffice>[0]) {
  const {deps, engagementId, unit} = await setUpWorkingPaperOffice(t)
  return async (kind: LedgerKind, rows: readonly TestLedgerRow[], asked: readonly AnalysisQuery[]) =>
    runLedgerAnalyses(deps.db, await insertTestLedger(deps, {id: engagementId, unitId: unit}, kind, rows), asked)
}

test('every ledger test flags the same rows as its reference implementation, and counts each row once in its total', async (t) => {
  const outcomes = await reader(t)
  const hitOnce = new Set<string>()
  const agrees = fc.property(fc.array(anyRow, {minLength: 1, maxLength: 70, size: 'max'}), async (given) => {
    const expected = Object.entries(plainly(given.map((row, at) => ({...row, line: at + 1}))))
    const found = await outcomes(
      'payments',
      given,
      expected.map(([kind]) => ({kind: kind as LedgerTestKind, parameters: terms})),
    )
    for (const [at, [kind, hits]] of expected.entries()) {
      const rows = [...new Set(hits.flat())]
      const amount = kind === 'gaps' || kind === 'outOfOrder' ? null : total(rows, (row) => Math.abs(row.amount ?? 0))
      t.deepEqual(
        written(found[at]?.hits.map(({lines}) => lines) ?? []),
        written(hits.map((set) => set.map(({line}) => line))),
        kind,
      )
      t.like(found[at], {hitCount: hits.length, rowCount: rows.length, amount}, kind)
      if (hits.length > 0) hitOnce.add(kind)
    }
  })
  await fc.assert(agrees, {numRuns: 25, seed: 28})
  t.is(hitOnce.size, 24)
})

test('ledger rows are sorted stably by keys of any size and sign', async (t) => {
  const key = fc.option(fc.oneof(fc.integer({min: -3, max: 3}), fc.integer({min: -1e14, max: 1e14})), {nil: Number.NaN})
  const sorts = fc.property(fc.array(fc.tuple(key, key), {size: 'medium'}), async (rows) => {
    const book = allocateNumericLedger(rows.length, ['amount', 'net'])
    for (const [at, [amount, net]] of rows.entries()) [book.amount[at + 1], book.net[at + 1]] = [amount, net]
    const whole = rows.map(([a, b], at) => ({a, b, line: at + 1})).filter(({a, b}) => !Number.isNaN(a + b))
    const expected = whole.sort((x, y) => x.a - y.a || x.b - y.b).map(({line}) => line)
    t.deepEqual([...(await book.sorted([book.amount, book.net]))], expected)
  })
  await fc.assert(sorts, {numRuns: 30, seed: 28})
})

test('two different references with the same hash are not flagged as duplicates', async (t) => {
  const seen = new Map<number, string>()
  const twins: string[] = []
  for (let n = 1; twins.length === 0; n++) {
    const hash = hashNumberTokens(tokeniseDocumentNumber(`IV${n}`))
    if (seen.has(hash)) twins.push(seen.get(hash) ?? '', `IV${n}`)
    seen.set(hash, `IV${n}`)
  }
  const rows = [...twins, twins[0] ?? '', '-', '-', 'ไม่มี', 'ไม่มี'].map((reference) => ({
    party: 'ร้าน',
    amount: 100,
    reference,
  }))
  const [found] = await (await reader(t))('payments', rows, [{kind: 'sameReference', parameters: {}}])
  t.deepEqual(
    found?.hits.map(({lines}) => lines),
    [[1, 3]],
  )
})

test('the serial part of a document number is found in any position', (t) => {
  const read = (...numbers: string[]) => {
    const found: string[] = []
    createDocumentNumberParser()(numbers.map(tokeniseDocumentNumber), (_, series, serial) =>
      found.push(`${series}:${serial}`),
    )
    return found.join(' ')
  }
  t.is(read('12/2569', '๑๓/๒๕๖๙', '1/2570'), '0:12 0:13 1:1')
  t.is(read('2569/12', '2569/100'), '0:12 0:100')
  t.is(read('ฎ 0068/69', 'ฎ.69/69', 'ฎ 70/69'), '0:68 0:69 0:70')
  t.is(read('มห 0017/68', 'มห 0017/69', 'PV69-0001', 'pv69-0000'), '0:68 0:69 1:1 1:0')
  t.is(read('7/2569', 'ยกเลิก', ''), '0:7')
  t.is(read('91000000000000000007', '91000000000000000009'), '0:7 0:9')
})

test('the abnormal balance test expects accumulated depreciation and allowance accounts to have a credit balance', async (t) => {
  const rows = [
    {account: '1206010103', description: 'ค่าเสื่อมราคาสะสม - ครุภัณฑ์สำนักงาน', amount: -900_00},
    {account: '1102050123', description: 'ค่าเผื่อหนี้สงสัยจะสูญ', amount: 50_00},
    {account: '1101010101', description: 'เงินสดในมือ', amount: -20_00},
    {account: '5105010109', description: 'ค่าเสื่อมราคา - ครุภัณฑ์สำนักงาน', amount: 900_00},
    {account: 'รวม', description: 'รวม', amount: 30_00},
  ]
  const [found] = await (await reader(t))('trialBalance', rows, [{kind: 'abnormalBalances', parameters: {}}])
  t.deepEqual(
    found?.hits.map(({lines, note}) => [lines[0], note?.side]),
    [
      [2, 'credit'],
      [3, 'debit'],
    ],
  )
  t.deepEqual(found?.summary.said, [{key: 'analysis.remark.noClass', values: {rows: 1}}])
})

test('each ageing bucket includes its last day', async (t) => {
  const rows = [0, 1, 30, 31, 365, 366].map((age) => ({day: addDays('2026-09-30', -age), amount: 100}))
  const [found] = await (await reader(t))('advances', rows, [
    {kind: 'ageing', parameters: {asOf: '2026-09-30', days: 30}},
  ])
  t.deepEqual(
    found?.summary.parts?.map(({count}) => count),
    [1, 2, 1, 0, 0, 1, 1],
  )
  t.is(found?.hitCount, 3)
})
