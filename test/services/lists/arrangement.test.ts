import test from 'ava'
import * as fc from 'fast-check'
import {translator} from '#core'
import {type ColumnValue, hiddenValue, type ListColumn, type ListSource, notApplicable} from '#services/lists'
import {parseArrangement, selectGroup, toArrangementParameters} from '#services/lists/arrangement.ts'
import {applyFilterFormFields} from '#services/lists/filter-fields.ts'
import {type Period, resolvePeriod} from '#services/lists/periods.ts'
import {selectRows, sortRows} from '#services/lists/select-rows.ts'
import {type Summary, summarise} from '#services/lists/summary.ts'
import {addDays} from '#thai'

type Person = {id: number; unit: string | null; level: string; retiresOn: string | null; pay: number; isOpen: boolean}

const unit: ListColumn<Person> = {name: 'unit', label: 'Unit', value: (row) => row.unit}
const level: ListColumn<Person> = {name: 'level', label: 'Level', value: (row) => row.level, order: ['low', 'high']}
const retiresOn: ListColumn<Person> = {name: 'retiresOn', label: 'Retires', kind: 'day', value: (row) => row.retiresOn}
const pay: ListColumn<Person> = {
  name: 'pay',
  label: 'Pay',
  kind: 'money',
  summed: true,
  value: (row) => (row.isOpen ? row.pay : hiddenValue),
}
const age: ListColumn<Person> = {name: 'age', label: 'Age', kind: 'number', value: ({id}) => id * 2, bands: [10, 30]}
const columns = [unit, level, retiresOn, pay, age]
const context = {t: translator('en'), lang: 'en', today: '2028-05-15'} as const

const arrange = (query: Record<string, string>) => parseArrangement(query, columns, context).arrangement

function tabulate(rows: Person[], query: Record<string, string>, source: Partial<ListSource<Person>> = {}) {
  const summary = summarise({columns, ...source}, selectRows(rows, arrange(query)), arrange(query), context.today)
  if (!summary) throw new Error('the query has no groups')
  return summary
}

const countsOf = ({down, cellAt}: Summary<Person>) => down.keys.map((key) => `${key}: ${cellAt(key).count}`)

const people = fc
  .array(
    fc.record({
      unit: fc.constantFrom('คลัง', 'เกษตร', 'ขนส่ง', '', null),
      level: fc.constantFrom('low', 'high', 'former'),
      retiresOn: fc.constantFrom('2027-09-30', '2027-10-01', '2028-03-01', null),
      pay: fc.integer({min: 0, max: 1200}),
      isOpen: fc.boolean(),
    }),
    {maxLength: 30},
  )
  .map((rows): Person[] => rows.map((row, id) => ({...row, id})))

const person = (id: number, values: Partial<Person>): Person => ({
  id,
  unit: null,
  level: 'low',
  retiresOn: null,
  pay: 0,
  isOpen: true,
  ...values,
})
const idsOf = (rows: readonly Person[]) => rows.map(({id}) => id)

test('texts sort in Thai order, numbers by size, and rows without a value come last in both directions', (t) => {
  const rows = [
    person(0, {unit: null, pay: 100, level: 'former'}),
    person(1, {unit: 'คลัง', pay: 9, level: 'high'}),
    person(2, {unit: 'เกษตร', pay: 20}),
  ]
  t.deepEqual(idsOf(sortRows(rows, unit, false)), [2, 1, 0])
  t.deepEqual(idsOf(sortRows(rows, unit, true)), [1, 2, 0])
  t.deepEqual(idsOf(sortRows(rows, pay, false)), [1, 2, 0])
  t.deepEqual(idsOf(sortRows(rows, level, false)), [2, 1, 0])
})

test('a date is grouped by month, fiscal quarter, fiscal year and calendar year, with the empty periods between', (t) => {
  const rows = ['2027-09-30', '2027-10-01', '2028-04-01', null].map((day, id) => person(id, {retiresOn: day}))
  const by = (countBy: string) => countsOf(tabulate(rows, {countBy}))
  t.deepEqual(by('retiresOn'), ['2570: 1', '2571: 2', '(none): 1'])
  t.deepEqual(by('retiresOn:year'), ['2570: 2', '2571: 1', '(none): 1'])
  t.deepEqual(by('retiresOn:quarter'), ['2570-4: 1', '2571-1: 1', '2571-2: 0', '2571-3: 1', '(none): 1'])
  t.deepEqual(by('retiresOn:month').slice(0, 3), ['2027-09: 1', '2027-10: 1', '2027-11: 0'])
})

test('a table of a period has the quarters up to today in which nothing happened', (t) => {
  const rows = [person(0, {retiresOn: '2028-02-01'})]
  const query = {countBy: 'retiresOn:quarter', 'in.retiresOn': 'thisFiscalYear'}
  t.deepEqual(countsOf(tabulate(rows, query)), ['2571-1: 0', '2571-2: 1', '2571-3: 0'])
})

test('a band begins with its first number', (t) => {
  const rows = [4, 5, 14, 15].map((id) => person(id, {}))
  const table = tabulate(rows, {countBy: 'age:band'})
  t.deepEqual(countsOf(table), ['below: 1', '10: 2', '30: 1'])
  t.deepEqual(
    table.down.keys.map((key) => table.down.dimension.valueLabel?.(key)),
    ['Below 10', '10–29', '30 or more'],
  )
})

test('a sum or an average says how many values it lacks, and is unknown, not 0, if it has none', (t) => {
  const values: Record<string, (ColumnValue | typeof notApplicable)[]> = {
    known: [100, 201],
    some: [100, null, hiddenValue],
    none: [null],
    other: [notApplicable],
  }
  const rows = Object.entries(values).flatMap(([unit, own]) => own.map((_, at) => ({unit, at})))
  const own: ListColumn<(typeof rows)[number]>[] = [
    {name: 'unit', label: '', value: (row) => row.unit},
    {name: 'pay', label: '', kind: 'money', value: ({unit, at}) => values[unit]?.[at] ?? null},
  ]
  function figures(measure: string) {
    const {arrangement} = parseArrangement({countBy: 'unit', measure}, own, context)
    const table = summarise({columns: own}, rows, arrangement, context.today)
    return [...Object.keys(values), null].map((key) => Object.values(table?.cellAt(key).figures[0] ?? {}))
  }
  t.deepEqual(figures('sum:pay'), [
    [301, 0],
    [100, 2],
    [null, 1],
    [0, 0],
    [401, 3],
  ])
  t.deepEqual(figures('avg:pay'), [
    [151, 0],
    [100, 2],
    [null, 1],
    [null, 0],
    [134, 3],
  ])
})

test('a record with several rows is counted once, and averaged as one', (t) => {
  const rows = [person(0, {unit: 'a', pay: 10}), person(0, {unit: 'b', pay: 20}), person(1, {unit: 'b', pay: 50})]
  const table = tabulate(rows, {countBy: 'unit', measure: 'avg:pay'}, {recordIdOf: ({id}) => String(id)})
  t.deepEqual(table.cellAt(null), {count: 2, figures: [{value: 40, missing: 0}]})
})

test('a value that the user may not see has no effect on a list’s order, filters, counts or sums', async (t) => {
  await fc.assert(
    fc.property(people, fc.boolean(), (rows, isDescending) => {
      const answers = [rows, rows.map((row) => (row.isOpen ? row : {...row, pay: 1200 - row.pay}))].map((each) => {
        const {down, cellAt} = tabulate(each, {countBy: 'unit', measure: 'sum:pay'})
        return [
          idsOf(sortRows(each, pay, isDescending)),
          idsOf(selectRows(each, arrange({'from.pay': '6'}))),
          down.keys.map((key) => [key, cellAt(key)]),
        ]
      })
      t.deepEqual(answers[0], answers[1])
    }),
  )
})

test('the address of each cell selects exactly the rows counted in it, and the cells cover the whole list', async (t) => {
  const names = ['unit', 'level', 'retiresOn', 'retiresOn:month', 'retiresOn:quarter', 'age', 'age:band']
  await fc.assert(
    fc.property(people, fc.shuffledSubarray(names, {minLength: 2, maxLength: 2}), (rows, countBy) => {
      const {down, across, cellAt} = tabulate(rows, {countBy: countBy.join()})
      const reached = down.keys.flatMap((downKey) =>
        (across?.keys ?? []).flatMap((key) => {
          const selections = across ? selectGroup(selectGroup([], down.dimension, downKey), across.dimension, key) : []
          const query = Object.fromEntries(toArrangementParameters({...arrange({}), selections}))
          const selected = selectRows(rows, arrange(query))
          t.is(selected.length, cellAt(downKey, key).count)
          return idsOf(selected)
        }),
      )
      t.deepEqual(
        reached.sort((one, other) => one - other),
        idsOf(rows),
      )
    }),
    {numRuns: 40},
  )
})

test('a filter, group or figure of a column that the reader lacks is refused, and an order by it is ignored', (t) => {
  for (const parameter of ['countBy=age', 'is.age=5', 'not.age=5', 'from.age=5', 'measure=avg:age']) {
    const query = Object.fromEntries(new URLSearchParams(parameter))
    t.throws(() => parseArrangement(query, [unit], context))
    t.is(toArrangementParameters(arrange(query)).length, 1)
  }
  t.deepEqual(toArrangementParameters(parseArrangement({sort: '-pay'}, [unit], context).arrangement), [])
})

test('a range includes both ends, takes baht for money, and leaves out what is not recorded', (t) => {
  const rows = ['2026-09-30', '2026-10-01', '2026-10-31', '2026-11-01', null].map((day, id) =>
    person(id, {retiresOn: day, pay: id * 100}),
  )
  const select = (query: Record<string, string>) => idsOf(selectRows(rows, arrange(query)))
  t.deepEqual(select({'from.retiresOn': '1 ต.ค. 2569', 'to.retiresOn': '2026-10-31'}), [1, 2])
  t.deepEqual(select({'from.retiresOn': '1/11/2569'}), [3])
  t.deepEqual(select({'from.pay': '๒', 'to.pay': '3.00'}), [2, 3])
  const {problems} = parseArrangement({'from.pay': 'x', 'from.age': '9', 'to.age': '8'}, columns, context)
  t.deepEqual(
    problems.map(({field}) => field),
    ['from.pay', 'to.age'],
  )
})

test('each period contains today, and the one before it ends on the day before it begins', async (t) => {
  const pairs: [Period, Period][] = [
    ['thisMonth', 'lastMonth'],
    ['thisQuarter', 'lastQuarter'],
    ['thisFiscalYear', 'lastFiscalYear'],
    ['thisYear', 'lastYear'],
  ]
  t.deepEqual(resolvePeriod('lastQuarter', '2026-10-01'), {from: '2026-07-01', to: '2026-09-30'})
  await fc.assert(
    fc.property(fc.nat(3000), fc.constantFrom(...pairs), (days, [present, earlier]) => {
      const today = addDays('2024-01-01', days)
      const {from, to} = resolvePeriod(present, today)
      t.true(from <= today && today <= to)
      t.deepEqual(resolvePeriod(earlier, today), resolvePeriod(present, addDays(from, -1)))
    }),
  )
})

test('the filter form’s period replaces typed dates, and its usual columns are no choice', (t) => {
  const sent = {'date.column': 'retiresOn', 'date.from': '1/10/2569', 'show.level': 'yes'}
  const apply = (more: Record<string, string>) =>
    toArrangementParameters(arrange(applyFilterFormFields({...sent, ...more}, [unit, level]))).join(' ')
  t.is(apply({'date.period': 'dates'}), 'from.retiresOn,2026-10-01')
  t.is(apply({'date.period': 'lastQuarter'}), 'in.retiresOn,lastQuarter')
  t.is(apply({'date.period': '', 'show.pay': 'yes'}), 'columns,level,pay')
})
