import test from 'ava'
import type {Cell} from '#lib/sheets'
import {
  buildTestSheet,
  expectedParsedOfficial,
  listTestRowErrors,
  readTestOfficial,
  readTestRows,
  readTestSheets,
} from './one-row.ts'

test('a valid row is read as the expected official, without errors or warnings', (t) => {
  const {read, rows, refused, problems, warnings} = readTestRows({})
  t.is(read, 1)
  t.deepEqual(rows[0]?.official, expectedParsedOfficial)
  t.deepEqual([refused, problems, warnings], [[], [], []])
})

test('blank rows are ignored, and a total row is skipped with a warning', (t) => {
  const sheet = buildTestSheet({})
  const width = sheet.rows[0]!.cells.length
  const blank = (changes: Record<number, Cell>) => Array.from({length: width}, (_, at) => changes[at] ?? null)
  const reading = readTestSheets({
    ...sheet,
    rows: [
      ...sheet.rows,
      {row: 3, cells: blank({0: ' ', 3: '\u200b\u00a0', 8: '\t'})},
      {row: 5, cells: blank({4: 'รวม', 13: 1_000_000})},
      {row: 9, cells: blank({2: 'ก'})},
    ],
  })
  t.is(reading.read, 2)
  t.deepEqual(
    reading.table.remarks.map(({row, problem}) => [row, problem.key]),
    [[5, 'table.rows.total']],
  )
  t.deepEqual([...new Set(reading.problems.map(({row}) => row))], [9])
})

test('every invalid cell of a row gets its own error, with the cell’s value', (t) => {
  const {problems, refused} = readTestRows({เงินเดือน: 'ตามวุฒิ', วันเกิด: '31 เม.ย. 2518', นามสกุล: null, อีเมล: 'ไม่มี'})
  t.deepEqual(
    problems.map(({row, column, value}) => [row, column, value]),
    [
      [2, 'นามสกุล', ''],
      [2, 'วันเกิด', '31 เม.ย. 2518'],
      [2, 'เงินเดือน', 'ตามวุฒิ'],
      [2, 'อีเมล', 'ไม่มี'],
    ],
  )
  t.is(refused.length, 1)
  t.is(refused[0]?.problems.length, 4)
})

test('an invalid cell rejects only its row, not the file', (t) => {
  const {read, rows, refused} = readTestRows({}, {เงินเดือน: '-5'}, {})
  t.deepEqual([read, rows.length, refused.length], [3, 2, 1])
  t.is(refused[0]?.row, 3)
})

test('all rows with the same national ID are rejected, in any notation and even if one has other errors', (t) => {
  const {rows, problems} = readTestRows(
    {},
    {เลขประจำตัวประชาชน: '9-4902-11126-48-9', เงินเดือน: 'x'},
    {},
    {เลขประจำตัวประชาชน: 9490211126489},
  )
  t.deepEqual(
    rows.map(({row}) => row),
    [4],
  )
  t.deepEqual(
    problems.map(({row, column, problem}) => [row, column, problem.key, problem.values?.rows]),
    [
      [2, 'เลขประจำตัวประชาชน', 'workbook.id.repeated', '3, 5'],
      [3, 'เลขประจำตัวประชาชน', 'workbook.id.repeated', '2, 5'],
      [3, 'เงินเดือน', 'money.unreadable', undefined],
      [5, 'เลขประจำตัวประชาชน', 'workbook.id.repeated', '2, 3'],
    ],
  )
})

test('a cell with an error value, an uncalculated formula or an invalid date is rejected', (t) => {
  const cells: [Cell, string][] = [
    [{bad: 'error', text: '#N/A'}, 'workbook.cell.error'],
    [{bad: 'formula', text: '=A1'}, 'workbook.cell.formula'],
    [{bad: 'date', text: '45'}, 'workbook.cell.noDay'],
  ]
  for (const heading of [
    'เลขประจำตัวประชาชน',
    'คำนำหน้า',
    'นามสกุล',
    'วันบรรจุ',
    'ตำแหน่ง',
    'ระดับ',
    'หน่วยงาน',
    'กลุ่มงาน',
    'เงินเดือน',
    'โทรศัพท์',
    'อีเมล',
    'สถานะ',
  ])
    for (const [cell, key] of cells) t.deepEqual(listTestRowErrors({[heading]: cell}), [[heading, key]])
  t.is(readTestRows({โทรศัพท์: {bad: 'formula', text: '=A1'}}).problems[0]?.hint?.key, 'workbook.cell.saveFirst')
})

test('an optional cell may be empty, or hold a lone dash', (t) => {
  const optional = ['กลุ่มงาน', 'เงินเดือน', 'วันที่ดำรงตำแหน่งปัจจุบัน', 'วุฒิการศึกษา', 'โทรศัพท์', 'อีเมล', 'สถานะ', 'ประเภทบุคลากร']
  for (const empty of [null, ' ', '-', '–']) {
    const official = readTestOfficial(Object.fromEntries(optional.map((heading) => [heading, empty])))
    t.deepEqual(official, {
      ...expectedParsedOfficial,
      unitId: 'office',
      salary: null,
      positionSince: null,
      education: null,
      phone: null,
      email: null,
    })
  }
})

test('a missing column keeps the stored value, and an empty cell clears it', (t) => {
  const {rows} = readTestRows({โทรศัพท์: undefined, วุฒิการศึกษา: null})
  t.false(rows[0]?.present.includes('phone'))
  t.true(rows[0]?.present.includes('education'))
  t.true(rows[0]?.present.includes('unitId'))
  t.is(rows[0]?.official.education, null)
})

test('without a group column, an official keeps their current group within the office', (t) => {
  t.true(readTestRows({กลุ่มงาน: undefined}).rows[0]?.groupOpen)
  t.false(readTestRows({กลุ่มงาน: null}).rows[0]?.groupOpen)
  t.false(readTestRows({กลุ่มงาน: undefined, หน่วยงาน: 'หน่วยงานตรวจสอบภายใน'}).rows[0]?.groupOpen)
})

test('in a text column, numbers are read as text and dates are rejected', (t) => {
  t.like(readTestOfficial({เลขที่ตำแหน่ง: 1109, โทรศัพท์: 42000001, ตำแหน่ง: 1e21}), {
    positionNumber: '1109',
    phone: '042000001',
    positionTitle: '1000000000000000000000',
  })
  t.deepEqual(listTestRowErrors({เลขที่ตำแหน่ง: {date: '2026-03-12'}}), [['เลขที่ตำแหน่ง', 'workbook.cell.dateAsText']])
})

test('a cell with more than 255 characters is rejected, and a cell with exactly 255 is accepted', (t) => {
  t.is(readTestOfficial({ตำแหน่ง: 'ก'.repeat(255)}).positionTitle?.length, 255)
  t.deepEqual(listTestRowErrors({ตำแหน่ง: 'ก'.repeat(256)}), [['ตำแหน่ง', 'workbook.cell.tooLong']])
})

test('a malformed email address rejects the row, and telephone numbers are kept as text', (t) => {
  t.is(readTestOfficial({อีเมล: ' a.b@c.example '}).email, 'a.b@c.example')
  t.is(readTestOfficial({อีเมล: 'สมชาย ใจดี <a.b@c.example>'}).email, 'a.b@c.example')
  for (const bad of ['ไม่มี', 'a.b.example', '@c', 'a@', 'a@b, c@d'])
    t.deepEqual(listTestRowErrors({อีเมล: bad}), [['อีเมล', 'workbook.email.unreadable']])
  t.is(readTestOfficial({โทรศัพท์: '042 000 001 ต่อ 12'}).phone, '042 000 001 ต่อ 12')
})
