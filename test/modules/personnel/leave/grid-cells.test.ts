import test from 'ava'
import * as fc from 'fast-check'
import {readRowCells} from '#modules/personnel/leave/grid/read-cells.ts'
import {addDays, formatDay, thaiDigits} from '#thai'

const today = '2027-01-15'

function read(kind: string, from: string, to = '') {
  const {values, problems} = readRowCells({kind, from, to}, today)
  if (problems.length > 0) return problems.map(({message}) => message.key.split('.').at(-1)).join()
  const parts = [values.kind, values.from, values.startsAtNoon && 'pm', values.to, values.endsAtNoon && 'am']
  return parts.filter(Boolean).join(' ')
}

test('types, ranges and half days are read as clerks write them, and nothing unclear is guessed', (t) => {
  const cases: [expected: string, kind: string, from: string, to?: string][] = [
    ['sick 2027-01-05', 'ป.', '5/1/70'],
    ['sick 2027-01-05', 'Sick leave', '5-Jan-27', '-'],
    ['personal 2027-01-05 2027-01-07', 'ลากิจ', '๕-๗ ม.ค. ๗๐'],
    ['vacation 2026-12-30 2027-01-04', 'พักร้อน', '30 ธ.ค. – 4 ม.ค. 2570'],
    ['vacation 2027-01-05 pm 2027-01-07 am', 'พ.ผ.', '5/1/2570 บ่าย ถึง 7/1/2570 (เช้า)'],
    ['vacation 2027-01-05 2027-01-07', 'ลาพักผ่อน', '5-1-2570-7-1-2570'],
    ['sick 2027-01-05 am', 'ลาป่วยครึ่งวันเช้า', '5/1/2570'],
    ['sick 2027-01-05 pm', 'ป่วย', '5/1/2570', 'บ่าย'],
    ['sick 2027-01-05 pm', 'sick', '5/1/27 pm'],
    ['sick 2027-01-05 2027-01-05', 'ป่วย', '5/1/70 เช้า', '5/1/70 บ่าย'],
    ['sick 2027-01-05', 'ป่วย', '5/1/2027 12:00:00 AM'],
    ['sick 5/1', 'ป่วย', '5/1'],
    ['sick 5/1/50', 'ป่วย', '5/1/50'],
    ['whichHalf', 'ป่วย', '5/1/70 ครึ่งวัน'],
    ['whichHalf', 'ป่วย เช้า', '5/1/70', '7/1/70'],
    ['twoEnds', 'ป่วย', '5-7/1/70', '8/1/70'],
    ['kind', 'ลา', '5/1/70'],
  ]
  for (const [expected, kind, from, to] of cases) t.is(read(kind, from, to), expected, `${kind} ${from} ${to}`)
})

test('any period is read back from each way of writing it, and no text throws', async (t) => {
  const writers = [
    (day: string) => formatDay(day, 'th', 'numeric'),
    (day: string) => thaiDigits(formatDay(day, 'th', 'long')),
    (day: string) => formatDay(day, 'th', 'short').replace(/25(\d\d)$/, '$1'),
    (day: string) => formatDay(day, 'en', 'short').replace(/20(\d\d)$/, '$1'),
    (day: string) => day,
  ]
  const period = [fc.integer({min: -900, max: 900}), fc.integer({min: 1, max: 400})] as const
  const mark = fc.constantFrom('-', ' – ', ' ถึง ', null)
  const property = fc.property(
    ...period,
    fc.constantFrom(...writers),
    mark,
    fc.string(),
    (start, days, write, mark, any) => {
      const [from, to] = [addDays(today, start), addDays(today, start + days)]
      const cells = mark ? [write(from) + mark + write(to)] : [write(from), write(to)]
      t.is(read('ป่วย', cells[0] ?? '', cells[1]), `sick ${from} ${to}`)
      read(any, any, any)
    },
  )
  await fc.assert(property, {seed: 1, numRuns: 300})
})
