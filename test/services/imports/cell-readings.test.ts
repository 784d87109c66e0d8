import test from 'ava'
import * as fc from 'fast-check'
import {type Column, readTable} from '#lib/tables'
import {parsePlanMonths} from '#modules/audit/from-paper/plan-import.actions.ts'
import {thaiDigits, thaiMonths} from '#thai'
import {applyTableLayouts} from '../../support/formats/table-forms.ts'

const seeded = {seed: 2570, numRuns: 200}
const digits = fc.constantFrom<(text: string) => string>(String, thaiDigits)

function read(cell: string | number, more: Partial<Column>) {
  const columns: Column[] = [
    {field: 'name', heading: 'ชื่อ', kind: 'text', key: true},
    {field: 'value', heading: 'ค่า', kind: 'number', ...more},
  ]
  const sheets = applyTableLayouts({headings: ['ชื่อ', 'ค่า'], rows: [['สมชาย', cell]]}, [])
  const {rows, reading} = readTable(sheets, {name: 'numbers', columns}, {today: '2027-01-15'})
  return {value: Number(rows[0]?.values.value), remarks: reading.remarks.length}
}

test('whole and half days are parsed in all common notations, and other units are rejected', async (t) => {
  const days = (text: string) => read(text, {unit: 'วัน'}).value
  const ends = fc.constantFrom('', ' วัน', 'วัน', '.0', '½', ' ½ วัน', ' 1/2', '.5 วัน', ' วันครึ่ง')
  for (const [whole, end, write] of await fc.sample(fc.tuple(fc.nat(180), ends, digits), seeded))
    t.is(days(write(whole + end)), whole + (/[½25ค]/.test(end) ? 0.5 : 0), whole + end)
  t.deepEqual(['ครึ่งวัน', 'วันครึ่ง', '½', '1/2 วัน', '.5', '1,200 วัน'].map(days), [0.5, 1.5, 0.5, 0.5, 0.5, 1200])
  for (const text of ['2 ชั่วโมง', '2 ครั้ง', '1/2', '11/2', '2-3 วัน', '1,5', '2 วัน 3 ชั่วโมง'])
    t.is(days(text), Number.NaN, text)
})

test('a formula result with too many decimals is rounded half up, with a remark for the uploader', async (t) => {
  for (const [sum, parts] of await fc.sample(fc.tuple(fc.nat(30_000), fc.constantFrom(2, 3, 7)), seeded))
    t.deepEqual(read(sum / 100 / parts, {places: 2}), {
      value: Math.round(sum / parts) / 100,
      remarks: sum % parts ? 1 : 0,
    })
})

test('a cell with several periods yields the months of each period, and not the months between them', async (t) => {
  const year = [10, 11, 12, 1, 2, 3, 4, 5, 6, 7, 8, 9]
  const period = fc.tuple(fc.nat(11), fc.integer({min: 1, max: 3})).map(([at, length]) => year.slice(at, at + length))
  const style = fc.tuple(
    fc.constantFrom(' และ ', ', ', ' '),
    fc.constantFrom('-', ' – ', ' ถึง '),
    fc.constantFrom('', ' 70', ' พ.ศ. 2570'),
    fc.boolean(),
    digits,
  )
  for (const [periods, [and, to, era, hasDays, write]] of await fc.sample(
    fc.tuple(fc.array(period, {minLength: 1, maxLength: 3}), style),
    seeded,
  )) {
    const name = (days: string, month = 0) => `${hasDays ? days : ''}${thaiMonths[month - 1]}${era}`
    const text = periods
      .map((months) =>
        months.length === 1 ? name(`1${to}15 `, months[0]) : name('20 ', months[0]) + to + name('5 ', months.at(-1)),
      )
      .join(and)
    t.deepEqual(
      parsePlanMonths(write(text)),
      year.filter((month) => periods.flat().includes(month)),
      text,
    )
  }
})

test('quarters, half-years and date ranges are parsed into fiscal-year months, and invalid or ambiguous periods are rejected', (t) => {
  for (const [text, months] of [
    ['ไตรมาสที่ ๒/๒๕๗๐', '1,2,3'],
    ['ไตรมาส 1-2', '10,11,12,1,2,3'],
    ['ไตรมาส 1 และ 3', '10,11,12,4,5,6'],
    ['ไตรมาส 2 (ก.พ.)', '2'],
    ['ครึ่งปีหลัง', '4,5,6,7,8,9'],
    ['1/11/2569 - 15/1/2570', '11,12,1'],
    ['พ.ย.-69, พ.ค.-70', '11,5'],
    ['- พ.ย. - พ.ค.', '11,5'],
    ['ไตรมาส 5', ''],
    ['ตลอดปี ยกเว้น เม.ย.', ''],
    ['ส.ค. - พ.ย.', ''],
  ] as const)
    t.is(parsePlanMonths(text).join(), months, text)
})
