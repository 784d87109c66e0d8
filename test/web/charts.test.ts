import test from 'ava'
import {translator} from '#core'
import {buildBarChart, buildColumnChart, buildTimelineChart} from '#web/charts'

const marksOf = (count: number, late: number) =>
  buildBarChart('', [{label: '', count, late}], translator('en')).rows[0]?.marks

test('a count under twenty is drawn as one block per item and a larger count as a bar, with late items first', (t) => {
  t.deepEqual(
    marksOf(3, 1)?.map(({shade}) => shade),
    ['late', 'hollow', 'hollow'],
  )
  t.is(marksOf(19, 0)?.length, 19)
  t.deepEqual(marksOf(20, 5), [
    {x: 0, width: 100, shade: 'hollow'},
    {x: 0, width: 25, shade: 'late'},
  ])
})

test('a period with a count of zero has no visible column, but screen readers get the zero', (t) => {
  t.like(buildColumnChart('', [{day: '2027-01-15', count: 0}], 'en'), {
    columns: [{height: 0, value: null, label: '15 Jan'}],
    rows: [{label: '15 Jan 2027', value: '0'}],
  })
})

test('a timeline extends to today once its due date has passed', (t) => {
  const on = (day: string) => ({day, label: ''})
  const moments = {from: on('2027-01-01'), due: on('2027-01-06'), now: on('2027-01-11')}
  t.like(buildTimelineChart('', moments, [], 'en'), {isLate: true, due: {x: 50}, now: {x: 100}})
})
