import test from 'ava'
import {buildTestSheet, readTestRows, readTestSheets, validWorkbookRow} from './one-row.ts'

const withHeadings = (headings: (string | null)[], ...rows: {row: number; cells: (string | null)[]}[]) =>
  readTestSheets({name: '', rows: [{row: 1, cells: headings}, ...rows], from1904: false})

test('the columns may appear in any order', (t) => {
  const headings = Object.keys(validWorkbookRow).toReversed()
  const {rows} = withHeadings(headings, {row: 2, cells: headings.map((heading) => String(validWorkbookRow[heading]))})
  t.is(rows[0]?.official.surname, 'ใจดี')
})

test('spaces, line breaks, stars and brackets in a heading are ignored', (t) => {
  const headings = Object.keys(validWorkbookRow).map((heading) => {
    if (heading === 'เงินเดือน') return 'เงินเดือน (บาท)'
    if (heading === 'วันเกิด') return ' วัน เกิด *\n(วว/ดด/ปปปป)'
    return heading === 'คำนำหน้า' ? 'คํานําหน้า' : heading
  })
  const {rows, table} = withHeadings(headings, {row: 2, cells: Object.values(validWorkbookRow).map(String)})
  t.like(rows[0]?.official, {birthDate: '1988-03-05', salary: 2_547_000, title: 'นาย'})
  t.deepEqual(table.remarks, [])
})

test('extra headings are reported in a warning rather than guessed, and a column without a heading is named by its letter', (t) => {
  const {rows, table} = readTestRows({'ชื่อ-สกุล': 'x', ลำดับ: 1, ' ': 'ไม่มีหัว'})
  t.is(rows.length, 1)
  t.deepEqual(
    table.remarks.map(({row, column, problem}) => [row, column, problem.key]),
    [
      [1, 'ชื่อ-สกุล', 'workbook.heading.extra'],
      [1, 'ลำดับ', 'workbook.heading.extra'],
      [1, 'V', 'workbook.heading.nameless'],
    ],
  )
})

test('a missing required heading rejects the whole file before any row is read', (t) => {
  const reading = readTestRows({วันเกิด: undefined}, {วันเกิด: undefined, เงินเดือน: 'x'})
  t.is(reading.read, 0)
  t.deepEqual(reading.rows, [])
  t.deepEqual(reading.refused, [])
  t.like(reading.problems, [{row: 1, column: 'วันเกิด', value: '', problem: {key: 'workbook.heading.missing'}}])
  t.is(reading.problems.length, 1)
})

test('a duplicate recognised heading rejects the whole file', (t) => {
  const reading = readTestRows({'ชื่อ *': 'ก'})
  t.is(reading.read, 0)
  t.like(reading.problems, [{row: 1, column: 'ชื่อ', value: 'ชื่อ *', problem: {key: 'workbook.heading.twice'}}])
  t.is(reading.problems.length, 1)
})

test('an unrecognised heading may appear twice', (t) => {
  const sheet = buildTestSheet({หมายเหตุ: 'ก', 'หมายเหตุ ': 'ข'})
  t.is(readTestSheets(sheet).rows.length, 1)
})

test('every missing required heading is reported', (t) => {
  t.deepEqual(
    withHeadings(['บัญชีรายชื่อข้าราชการ']).problems.map(({column}) => column),
    ['เลขประจำตัวประชาชน', 'คำนำหน้า', 'ชื่อ', 'นามสกุล', 'วันเกิด', 'วันบรรจุ', 'หน่วยงาน'],
  )
  t.is(readTestSheets({name: '', rows: [], from1904: false}).problems.length, 7)
})
