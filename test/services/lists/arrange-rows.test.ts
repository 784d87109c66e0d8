import test from 'ava'
import * as fc from 'fast-check'
import {hiddenValue, type ListColumn} from '#services/lists'
import {countRowsByGroup, readSortedFilteredRows, sortRows} from '#services/lists/arrange-rows.ts'
import {parseListSortAndGrouping, toSortAndGroupParams} from '#services/lists/arrangement.ts'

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
const columns = [unit, level, retiresOn, pay]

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
const idsOf = (rows: Person[]) => rows.map(({id}) => id)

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

test('grouping a list by a date column counts its rows per fiscal year', (t) => {
  const rows = ['2027-09-30', '2027-10-01', '2028-03-01'].map((day, id) => person(id, {retiresOn: day}))
  const counts = countRowsByGroup(rows, [retiresOn], []).groups.map(({key, count}) => `${key}: ${count}`)
  t.deepEqual(counts, ['2570: 1', '2571: 2'])
})

test('a value that the user may not see has no effect on a list’s sort order, group counts or sums', async (t) => {
  await fc.assert(
    fc.property(people, fc.boolean(), (rows, isDescending) => {
      const changed = rows.map((row) => (row.isOpen ? row : {...row, pay: 1200 - row.pay}))
      t.deepEqual(idsOf(sortRows(changed, pay, isDescending)), idsOf(sortRows(rows, pay, isDescending)))
      t.deepEqual(countRowsByGroup(changed, [pay, unit], [pay]), countRowsByGroup(rows, [pay, unit], [pay]))
    }),
  )
})

test('filtering a list by a group returns exactly the rows counted in that group, and the groups together cover the whole list', async (t) => {
  const twoColumns = fc.shuffledSubarray(columns, {minLength: 2, maxLength: 2})
  await fc.assert(
    fc.property(people, twoColumns, async (rows, [first = unit, second = level]) => {
      const reached: number[] = []
      for (const group of countRowsByGroup(rows, [first, second], []).groups)
        for (const {key, count} of group.groups) {
          const selections = [
            {column: first, key: group.key},
            {column: second, key},
          ]
          const query = Object.fromEntries(toSortAndGroupParams({sort: null, countBy: [], selections, dateBounds: []}))
          const selected = await readSortedFilteredRows(
            {columns, readAll: () => rows},
            parseListSortAndGrouping(query, columns),
          )
          t.is(selected?.length, count)
          reached.push(...idsOf(selected ?? []))
        }
      t.deepEqual(
        reached.sort((one, other) => one - other),
        idsOf(rows),
      )
    }),
    {numRuns: 40},
  )
})

test('sort, count and filter parameters are ignored for a column that is not offered to the reader', (t) => {
  const query = {sort: '-pay', countBy: 'pay', 'is.pay': '5'}
  t.deepEqual(toSortAndGroupParams(parseListSortAndGrouping(query, [unit])), [])
  t.is(toSortAndGroupParams(parseListSortAndGrouping(query, columns)).length, 3)
})

test('a range of dates includes both ends, and leaves out dates that are hidden or not recorded', async (t) => {
  const days = ['2026-09-30', '2026-10-01', '2026-10-31', '2026-11-01', null, hiddenValue] as const
  const day: ListColumn<(typeof days)[number]> = {name: 'day', label: 'Day', kind: 'day', value: (row) => row}
  const select = (query: Record<string, string>) =>
    readSortedFilteredRows({columns: [day], readAll: () => days}, parseListSortAndGrouping(query, [day]))
  t.deepEqual(await select({'from.day': '1 ต.ค. 2569', 'to.day': '2026-10-31'}), ['2026-10-01', '2026-10-31'])
  t.deepEqual(await select({'from.day': '1/11/2569'}), ['2026-11-01'])
})
