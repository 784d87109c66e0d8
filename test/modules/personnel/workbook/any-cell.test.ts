import test from 'ava'
import * as fc from 'fast-check'
import type {Cell} from '#lib/sheets'
import {getPropertyTestRunCount} from '../../../support/property-runs.ts'
import {
  buildRejectedRowsSheet,
  buildTestSheet,
  expectedParsedOfficial,
  readTestRows,
  validWorkbookRow,
} from './one-row.ts'

/** For each column heading, several differently formatted cells that must all be parsed as the same value. */
const styles: Record<string, Cell[]> = {
  เลขประจำตัวประชาชน: [
    '9490211126489',
    '9-4902-11126-48-9',
    9490211126489,
    "'9490211126489",
    '๙๔๙๐๒๑๑๑๒๖๔๘๙',
    '9 4902 11126 48 9',
  ],
  คำนำหน้า: ['นาย', ' นาย ', 'นา\u200bย'],
  ชื่อ: ['สมชาย', 'นายสมชาย', 'สมชาย ', 'นาย สมชาย', '\ufeffสมชาย'],
  นามสกุล: ['ใจดี', ' ใจดี\u00a0'],
  วันเกิด: [
    '5 มี.ค. 2531',
    '5/3/2531',
    '05-03-2531',
    '๕ มีนาคม ๒๕๓๑',
    '1988-03-05',
    {date: '1988-03-05'},
    'วันที่ 5 มีนาคม พ.ศ. 2531',
  ],
  วันบรรจุ: ['1 ต.ค. 2554', '1/10/2554', '2011-10-01', {date: '2011-10-01'}, '1 ตุลาคม ค.ศ. 2011'],
  ประเภทบุคลากร: ['ข้าราชการ', null, 'ข้าราชการพลเรือนสามัญ', 'ข้าราชการพลเรือน', '-'],
  เลขที่ตำแหน่ง: ['11', 11, ' 11 '],
  ประเภทตำแหน่ง: ['วิชาการ', 'ประเภทวิชาการ', ' วิชาการ '],
  ระดับ: ['ชำนาญการ', 'K2', 'k 2', 'ระดับชำนาญการ', 'ชำนาญ การ'],
  หน่วยงาน: ['สำนักงานจังหวัดมุกดาหาร', 'สนจ.มห', 'สนง.จ.มุกดาหาร', 'สำนักงาน จังหวัดมุกดาหาร', 'กลุ่มงานบริหารทรัพยากรบุคคล'],
  กลุ่มงาน: ['กลุ่มงานบริหารทรัพยากรบุคคล', 'กบค.มห', 'กลุ่มงาน บริหารทรัพยากรบุคคล'],
  เงินเดือน: ['25,470', 25470, '25470.00', '๒๕,๔๗๐ บาท', '25,470.-', '฿25,470'],
  วันที่ดำรงตำแหน่งปัจจุบัน: ['1/10/2564', '1 ต.ค. 2564', {date: '2021-10-01'}],
  สถานะ: ['ปฏิบัติราชการ', null, 'ปฏิบัติ ราชการ'],
}

test('every combination of equivalent cell formats is read as the same official', async (t) => {
  const written = fc.record(
    Object.fromEntries(Object.entries(styles).map(([heading, cells]) => [heading, fc.constantFrom(...cells)])),
  )
  await fc.assert(
    fc.property(written, (cells) => {
      const {rows, problems} = readTestRows(cells)
      t.deepEqual(problems, [])
      t.deepEqual(rows[0]?.official, expectedParsedOfficial)
    }),
    {numRuns: getPropertyTestRunCount(500)},
  )
})

const anyText = fc.oneof(
  fc.string({unit: 'grapheme'}),
  fc.string({unit: 'binary'}),
  fc.constantFrom(
    ...Object.values(styles)
      .flat()
      .filter((cell) => typeof cell === 'string'),
    '=1+1',
    '<script>',
    '__proto__',
    'constructor',
    'toString',
    '\u0000',
  ),
)
const anyCell: fc.Arbitrary<Cell> = fc.oneof(
  anyText,
  fc.constant(null),
  fc.double(),
  fc.integer(),
  fc.record({
    date: fc
      .date({min: new Date('1900-01-01'), max: new Date('2100-12-31'), noInvalidDate: true})
      .map((day) => day.toISOString().slice(0, 10)),
  }),
  fc.record({bad: fc.constantFrom('error' as const, 'formula' as const, 'date' as const), text: anyText}),
)

test('for arbitrary cell contents, each row is either read as an official or rejected with a reason', async (t) => {
  const row = fc.dictionary(fc.constantFrom(...Object.keys(validWorkbookRow)), anyCell, {minKeys: 1})
  await fc.assert(
    fc.property(fc.array(row, {minLength: 1, maxLength: 4}), (changes) => {
      const {read, rows, refused, problems, table} = readTestRows(...changes)
      t.is(read, rows.length + refused.length)
      t.true(refused.every((each) => each.problems.length > 0))
      t.deepEqual(
        problems,
        refused.flatMap((each) => each.problems),
      )
      const leftOut = table.remarks.filter(({problem}) => problem.key.startsWith('table.rows.'))
      t.is(
        leftOut.reduce((sum, {problem}) => sum + Number(problem.values?.count), read),
        changes.length,
      )
    }),
    {numRuns: getPropertyTestRunCount(1000), seed: 2570},
  )
})

test('for arbitrary text in cells, the workbook of rejected rows reproduces that text exactly', async (t) => {
  const row = fc.dictionary(fc.constantFrom('ชื่อ', 'นามสกุล', 'ตำแหน่ง', 'วุฒิการศึกษา'), anyText, {minKeys: 1})
  await fc.assert(
    fc.property(row, async (changes) => {
      const {rows} = await buildRejectedRowsSheet(buildTestSheet({...changes, เงินเดือน: 'ตามวุฒิ'}))
      for (const [heading, sent] of Object.entries(changes))
        t.is(rows[1]!.cells[rows[0]!.cells.indexOf(heading)] ?? '', sent.toWellFormed())
    }),
    {numRuns: getPropertyTestRunCount(100)},
  )
})
