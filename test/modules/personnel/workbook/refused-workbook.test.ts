import test from 'ava'
import type {Cell, Sheet} from '#lib/sheets'
import {
  buildRejectedRowsSheet,
  buildTestSheet,
  expectedParsedOfficial,
  readTestRows,
  readTestSheets,
  validNationalIds,
} from './one-row.ts'

const bad = {เงินเดือน: 'ตามวุฒิ', วันเกิด: '13/2/45', ชื่อ: '<b>=1+1</b>', โทรศัพท์: '=1+1', หมายเหตุ: 'ของเดิม'}

/** Returns the sheet with some cells of one data row replaced, as when a user corrects the row. */
function mended({rows, ...sheet}: Sheet, row: number, changes: Record<string, Cell>): Sheet {
  const headings = rows[0]!.cells
  return {
    ...sheet,
    rows: rows.map((each) =>
      each.row === row
        ? {...each, cells: headings.map((heading, at) => changes[String(heading)] ?? each.cells[at] ?? null)}
        : each,
    ),
  }
}

test('the rejected-rows workbook keeps the original headings and adds a reason column beside each invalid cell', async (t) => {
  const {rows} = await buildRejectedRowsSheet(buildTestSheet({}, bad))
  const headings = rows[0]!.cells.map(String)
  t.is(headings[headings.indexOf('วันเกิด') + 1], 'เหตุผล – วันเกิด')
  t.is(headings[headings.indexOf('เงินเดือน') + 1], 'เหตุผล – เงินเดือน')
  t.is(headings[headings.indexOf('นามสกุล') + 1], 'วันเกิด')
  t.is(headings.at(-1), 'แถวในไฟล์เดิม')
  t.is(rows.length, 2)
  const cells = rows[1]!.cells
  t.is(cells[headings.indexOf('ชื่อ')], '<b>=1+1</b>')
  t.is(cells[headings.indexOf('โทรศัพท์')], '=1+1')
  t.is(cells[headings.indexOf('หมายเหตุ')], 'ของเดิม')
  t.regex(String(cells[headings.indexOf('วันเกิด') + 1]), /ปี “45”/)
  t.is(cells.at(-1), 3)
})

test('an unchanged rejected-rows workbook is rejected for the same reasons, and a corrected one is accepted', async (t) => {
  const reading = readTestRows({}, bad)
  const sheet = await buildRejectedRowsSheet(buildTestSheet({}, bad))
  const again = readTestSheets(sheet)
  t.deepEqual(
    again.problems.map(({column, value, problem}) => ({column, value, problem})),
    reading.problems.map(({column, value, problem}) => ({column, value, problem})),
  )
  const corrected = readTestSheets(
    mended(sheet, 2, {เงินเดือน: '25470', วันเกิด: '5/3/2531', ชื่อ: 'สมชาย', เลขที่ตำแหน่ง: '11', โทรศัพท์: '042-000-001'}),
  )
  t.deepEqual(corrected.rows[0]?.official, {...expectedParsedOfficial, nationalId: validNationalIds[1]!})
  t.true(corrected.table.remarks.every(({problem}) => problem.key === 'workbook.heading.extra'))
})

test('when rows are rejected a second time, their rejection-reason columns are replaced, even if the language has changed', async (t) => {
  const first = await buildRejectedRowsSheet(buildTestSheet(bad))
  const second = await buildRejectedRowsSheet(first, 'en')
  const headings = second.rows[0]!.cells.map(String)
  t.false(headings.some((heading) => heading.startsWith('เหตุผล')))
  t.is(headings.filter((heading) => heading.startsWith('Reason – ')).length, 3)
  t.is(headings.at(-1), 'Row in the original file')
})

test('dates and numbers keep their values through the rejected-rows workbook', async (t) => {
  const sent = buildTestSheet({วันเกิด: {date: '1988-03-05'}, เลขที่ตำแหน่ง: 1109, เงินเดือน: 'x'})
  const sheet = await buildRejectedRowsSheet(sent)
  const corrected = readTestSheets(mended(sheet, 2, {เงินเดือน: '25,470'}))
  t.like(corrected.rows[0]?.official, {birthDate: '1988-03-05', positionNumber: '1109'})
})

test('with two of five rows invalid, the other three are read and only the two go into the rejected-rows workbook', async (t) => {
  const changes = Array.from({length: 5}, (_, at) => (at % 5 < 2 ? {เงินเดือน: 'x'} : {}))
  const reading = readTestRows(...changes)
  t.deepEqual([reading.read, reading.rows.length, reading.refused.length], [5, 3, 2])
  const {rows} = await buildRejectedRowsSheet(buildTestSheet(...changes))
  t.is(rows.length, 3)
  t.is(buildTestSheet(...changes).rows.length, 6)
})

test('a rejected row keeps the date format and the office that were inferred from the rest of the file', async (t) => {
  const lacking = {หน่วยงาน: undefined, วันที่ดำรงตำแหน่งปัจจุบัน: undefined}
  const sheet = buildTestSheet({...lacking, วันเกิด: '3/5/1988', เงินเดือน: 'x'}, {วันเกิด: '7/25/1984'})
  const back = await buildRejectedRowsSheet({...sheet, name: 'สนจ.'})
  t.like(readTestSheets(mended(back, 2, {เงินเดือน: 25470})).rows[0]?.official, {birthDate: '1988-03-05', unitId: 'hr'})
})
