import test from 'ava'
import * as fc from 'fast-check'
import {translator} from '#core'
import {placeChartBars, type SeriesChart} from '#lib/chart'
import type {ListColumn} from '#services/lists'
import {parseArrangement} from '#services/lists/arrangement.ts'
import {buildSummaryChart} from '#services/lists/chart.ts'
import {formatKeyLabel} from '#services/lists/summary.page.ts'
import {summarise} from '#services/lists/summary.ts'
import {addMonths} from '#thai'

type Debt = {id: string; agency: string | null; kind: string; dueOn: string | null; amount: number | null}

const columns: ListColumn<Debt>[] = [
  {name: 'agency', label: 'Agency', value: (row) => row.agency},
  {name: 'kind', label: 'Kind', value: (row) => row.kind},
  {name: 'dueOn', label: 'Due', kind: 'day', value: (row) => row.dueOn},
  {name: 'amount', label: 'Amount', kind: 'money', value: (row) => row.amount},
]
const request = {t: translator('en'), lang: 'en', today: '2028-05-15'} as const

function draw(debts: Partial<Debt>[], query: Record<string, string>) {
  const rows = debts.map((debt, id) => ({id: String(id), agency: 'A', kind: 'x', dueOn: null, amount: 0, ...debt}))
  const {arrangement} = parseArrangement(query, columns, request)
  const summary = summarise({columns, recordIdOf: ({id}) => id}, rows, arrangement, request.today)
  if (!summary) throw new Error('the query has no groups')
  return {summary, chart: buildSummaryChart({arrangement, request}, summary)}
}

const describeBars = ({categories}: SeriesChart) =>
  categories.map(({label, figures}) => `${label}: ${figures.map(({text}) => text).join(' | ')}`)

const debts = fc.array(
  fc.record({
    agency: fc.nat(24).map((number) => `agency ${number}`),
    kind: fc.nat(6).map((number) => `kind ${number}`),
    dueOn: fc.option(fc.nat(30).map((months) => addMonths('2026-01-05', months))),
    amount: fc.option(fc.integer({min: -200, max: 90_000})),
  }),
  {minLength: 1, maxLength: 60, size: 'max'},
)
const queries = fc.record({
  countBy: fc.shuffledSubarray(['agency', 'kind', 'dueOn:month'], {minLength: 1, maxLength: 2}).map(String),
  measure: fc.constantFrom('', 'sum:amount', 'avg:amount'),
})

test('every bar equals its cell of the table, a stack equals its total, and a chart says when it lacks groups', async (t) => {
  await fc.assert(
    fc.asyncProperty(debts, queries, async (rows, query) => {
      const {summary, chart} = draw(rows, query)
      const {down, across} = summary
      const cells = new Map<string, number | null>()
      for (const downKey of [...down.keys, null])
        for (const acrossKey of [...(across?.keys ?? []), null]) {
          const {count, figures} = summary.cellAt(downKey, acrossKey)
          const satang = figures[0]?.value ?? null
          const names = [formatKeyLabel(down, downKey, request.t), formatKeyLabel(across ?? down, acrossKey, request.t)]
          const value = query.measure ? satang && satang / 100 : count
          const isTurned =
            across && !down.keys.some((key) => formatKeyLabel(down, key, request.t) === chart.categories[0]?.label)
          cells.set(String(isTurned ? names.toReversed() : names), value)
        }
      for (const {label, figures} of chart.categories) {
        for (const [index, name] of chart.series.entries())
          if (!name.includes('other groups'))
            t.is(figures[index]?.value, cells.get(`${label},${across ? name : 'Total'}`))
        const sum = figures.reduce((total, {value}) => total + (value ?? 0), 0)
        if (chart.isStacked) t.is(Math.round(sum * 100), Math.round((cells.get(`${label},Total`) ?? 0) * 100))
      }
      const drawn = chart.categories.length * chart.series.length
      t.is(
        chart.notes.some((note) => note.includes('the chart shows')),
        drawn < down.keys.length * (across?.keys.length ?? 1),
      )
      for (const {from, to} of placeChartBars(chart).groups.flatMap(({bars}) => bars.flatMap(({marks}) => marks)))
        t.true(from >= 0 && from < to && to <= 1 + 1e-9)
    }),
    {seed: 2570, numRuns: 150},
  )
})

test('an unknown figure has no bar and is named as unknown, and a figure that lacks values is marked', (t) => {
  const rows = [{amount: 150_000}, {amount: null}, {agency: 'B', amount: null}, {agency: 'C', amount: 0}]
  const {chart} = draw(rows, {countBy: 'agency', measure: 'sum:amount'})
  t.deepEqual(describeBars(chart), ['A: 1,500*', 'C: 0', 'B: Unknown'])
  t.deepEqual(chart.notes, ['* This figure lacks some values.'])
  t.deepEqual(
    placeChartBars(chart).groups.map(({bars}) => bars[0]?.marks.length),
    [1, 0, 0],
  )
})

test('counts and sums are stacked, but not averages, negative parts, or records that are in several groups', (t) => {
  const isStacked = (rows: Partial<Debt>[], measure = '') =>
    draw(rows, {countBy: 'agency,kind', measure}).chart.isStacked
  const rows = [{amount: 500}, {kind: 'y', amount: 100}]
  t.true(isStacked(rows))
  t.true(isStacked(rows, 'sum:amount'))
  t.false(isStacked(rows, 'avg:amount'))
  t.false(isStacked([...rows, {kind: 'z', amount: -100}], 'sum:amount'))
  t.false(isStacked([...rows, {id: '0', kind: 'y'}]))
})

test('a negative bar runs left from zero, and a chart of zeros has no bars', (t) => {
  const place = (rows: Partial<Debt>[]) => placeChartBars(draw(rows, {countBy: 'agency', measure: 'sum:amount'}).chart)
  const {zero, groups} = place([{amount: 300}, {agency: 'B', amount: -100}])
  t.is(zero, 0.25)
  t.like(groups, [{bars: [{marks: [{from: 0.25, to: 1}]}]}, {bars: [{marks: [{from: 0, to: 0.25}], end: 0.25}]}])
  t.deepEqual(place([{amount: 0}]).groups[0]?.bars, [{series: 'Total: Amount', marks: [], end: 0, text: '0'}])
})

test('of too many groups the largest are drawn, and of too many periods the run with the most records', (t) => {
  const agencies = Array.from({length: 25}, (_, index) => ({agency: `agency ${index}`, amount: index * 100}))
  const largest = draw([...agencies, {amount: -9000}], {countBy: 'agency', measure: 'sum:amount'}).chart
  t.deepEqual(describeBars(largest).slice(-2), ['agency 6: 6', 'A: -90'])
  t.deepEqual(largest.notes, ['Agency: the chart shows only the 20 largest of 26 groups.'])
  const days = ['2024-01-01', '2024-01-02', '2027-12-01'].map((dueOn) => ({dueOn}))
  const {chart} = draw(days, {countBy: 'dueOn:month'})
  t.true(chart.isOverTime)
  t.deepEqual([chart.categories.length, describeBars(chart)[0]], [24, 'Jan 2024: 2'])
})

test('an English reader gets the stored Thai terms in English', (t) => {
  t.deepEqual(describeBars(draw([{kind: 'จดหมาย'}], {countBy: 'kind'}).chart), ['Letter: 1'])
})

test('the chart of a list that compares two columns has their totals side by side, until a figure is chosen', (t) => {
  const days = (name: 'planned' | 'actual'): ListColumn<Record<string, string | number | null>> => ({
    name,
    label: name,
    kind: 'number',
    value: (row) => row[name] ?? null,
    summed: true,
    compared: true,
  })
  const own = [
    {name: 'who', label: 'Auditor', value: (row: {who?: unknown}) => String(row.who)},
    days('planned'),
    days('actual'),
  ]
  const rows = [
    {who: 'A', planned: 10, actual: 12},
    {who: 'A', planned: 5, actual: null},
    {who: 'B', planned: 8, actual: null},
  ]
  function describe(query: Record<string, string>) {
    const {arrangement} = parseArrangement(query, own, request)
    const summary = summarise({columns: own}, rows, arrangement, request.today)
    return summary && describeBars(buildSummaryChart({arrangement, request}, summary))
  }
  t.deepEqual(describe({countBy: 'who'}), ['A: 15 | 12*', 'B: 8 | Unknown'])
  t.deepEqual(describe({countBy: 'who', measure: 'avg:planned'}), ['B: 8', 'A: 7.5'])
})

test('a chart of too many averages keeps the lowest as well as the highest', (t) => {
  const rows = Array.from({length: 25}, (_, index) => ({agency: `agency ${index}`, amount: index * 100}))
  const bars = describeBars(draw(rows, {countBy: 'agency', measure: 'avg:amount'}).chart)
  t.deepEqual([bars.length, bars[0], bars.at(-1)], [20, 'agency 24: 24', 'agency 0: 0'])
})

test('one date long ago does not make an axis of months skip the empty ones', (t) => {
  const rows = ['2016-01-05', '2026-01-05', '2026-03-05'].map((dueOn) => ({dueOn}))
  const bars = describeBars(draw(rows, {countBy: 'dueOn:month'}).chart)
  t.deepEqual(bars.slice(-4), ['Dec 2025: 0', 'Jan 2026: 1', 'Feb 2026: 0', 'Mar 2026: 1'])
})
