import test from 'ava'
import * as fc from 'fast-check'
import {calculateColumnWidths} from '#services/documents/column-widths.ts'

const text = fc.string({unit: fc.constantFrom(...'กขคงอุ่ี้า 0123456789,\n'), maxLength: 80})
const table = fc.tuple(fc.integer({min: 1, max: 14}), fc.integer({min: 1, max: 6})).chain(([columns, rows]) =>
  fc.record({
    columns: fc.array(fc.array(text, {minLength: rows, maxLength: rows}), {minLength: columns, maxLength: columns}),
    figures: fc.array(fc.boolean(), {minLength: columns, maxLength: columns}),
  }),
)

test('property: column widths add up to the available width, and each column gets a minimum width', async (t) => {
  await fc.assert(
    fc.property(table, fc.integer({min: 6000, max: 16000}), (measured, width) => {
      const widths = calculateColumnWidths(measured, width, 120, 160)
      t.is(
        widths.reduce((sum, each) => sum + each, 0),
        width,
      )
      for (const each of widths) t.true(each >= Math.min(340, Math.floor(width / widths.length)) - widths.length)
    }),
  )
})

test('numeric columns are wide enough not to wrap, and the column with long text gets the remaining width', (t) => {
  const long = 'ตรวจสอบโครงการก่อสร้างเขื่อนป้องกันตลิ่งริมแม่น้ำโขงของสำนักงานโยธาธิการและผังเมืองจังหวัด'
  const columns = [
    ['ที่', '1'],
    ['เรื่อง', long],
    ['งบประมาณ (บาท)', '12,345,678.50'],
  ]
  const [number = 0, subject = 0, money = 0] = calculateColumnWidths(
    {columns, figures: [true, false, true]},
    9000,
    120,
    160,
  )
  t.true(number >= 1.5 * 120 + 160)
  t.true(money >= 13 * 120 + 160)
  t.true(subject > number + money)
})

test('when the table is too narrow for every word, the narrow columns keep their required width', (t) => {
  const wide = Array.from({length: 9}, () => ['ผู้ตรวจสอบ', 'รัฐธรรมนูญ'])
  const [number = 0, ...others] = calculateColumnWidths(
    {columns: [['ที่', '1'], ...wide], figures: [true]},
    6000,
    120,
    160,
  )
  t.is(number, 1.5 * 120 + 160)
  t.true(others.every((each) => each > number))
})

test('a one-word column stays wide enough for its word beside a column of long text', (t) => {
  const columns = [
    ['คะแนน', '4.0'],
    ['เรื่อง', 'ตรวจสอบ'.repeat(40)],
  ]
  t.true((calculateColumnWidths({columns, figures: [true, false]}, 9000, 120, 160)[0] ?? 0) >= 5.5 * 120 + 160)
})
