import test from 'ava'
import type {Cell, Sheet} from '#lib/sheets'
import {goodOfficial, ids, read, readSheetOf, refusedOf, sheetOf} from './one-row.ts'

const bad = {เงินเดือน: 'ตามวุฒิ', วันเกิด: '13/2/45', ชื่อ: '<b>=1+1</b>', โทรศัพท์: '=1+1', หมายเหตุ: 'ของเดิม'}

/** Changes cells in a row below the headings, like somebody who corrects it. */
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

test('the reasons stand beside their cells, under the headings of the file', async (t) => {
  const {rows} = await refusedOf(sheetOf({}, bad))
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

test('sent again as it is, it is refused for the same reasons; corrected, it is taken over', async (t) => {
  const reading = readSheetOf({}, bad)
  const sheet = await refusedOf(sheetOf({}, bad))
  const again = read(sheet)
  t.deepEqual(
    again.problems.map(({column, value, problem}) => ({column, value, problem})),
    reading.problems.map(({column, value, problem}) => ({column, value, problem})),
  )
  const corrected = read(
    mended(sheet, 2, {เงินเดือน: '25470', วันเกิด: '5/3/2531', ชื่อ: 'สมชาย', เลขที่ตำแหน่ง: '11', โทรศัพท์: '042-000-001'}),
  )
  t.deepEqual(corrected.rows[0]?.official, {...goodOfficial, nationalId: ids[1]!})
  t.true(corrected.table.remarks.every(({problem}) => problem.key === 'workbook.heading.extra'))
})

test('a second round does not pile up reasons, and English has its own', async (t) => {
  const first = await refusedOf(sheetOf(bad))
  const second = await refusedOf(first, 'en')
  const headings = second.rows[0]!.cells.map(String)
  t.false(headings.some((heading) => heading.startsWith('เหตุผล')))
  t.is(headings.filter((heading) => heading.startsWith('Reason – ')).length, 3)
  t.is(headings.at(-1), 'Row in the original file')
})

test('days and numbers come back as text that is read the same', async (t) => {
  const sent = sheetOf({วันเกิด: {date: '1988-03-05'}, เลขที่ตำแหน่ง: 1109, เงินเดือน: 'x'})
  const sheet = await refusedOf(sent)
  const corrected = read(mended(sheet, 2, {เงินเดือน: '25,470'}))
  t.like(corrected.rows[0]?.official, {birthDate: '1988-03-05', positionNumber: '1109'})
})

test('a file in which four rows of ten are bad loses none of the others', async (t) => {
  const changes = Array.from({length: 5}, (_, at) => (at % 5 < 2 ? {เงินเดือน: 'x'} : {}))
  const reading = readSheetOf(...changes)
  t.deepEqual([reading.read, reading.rows.length, reading.refused.length], [5, 3, 2])
  const {rows} = await refusedOf(sheetOf(...changes))
  t.is(rows.length, 3)
  t.is(sheetOf(...changes).rows.length, 6)
})

test('a refused row takes with it what the rest of the file settled: the order of its days, and its office', async (t) => {
  const lacking = {หน่วยงาน: undefined, วันที่ดำรงตำแหน่งปัจจุบัน: undefined}
  const sheet = sheetOf({...lacking, วันเกิด: '3/5/1988', เงินเดือน: 'x'}, {วันเกิด: '7/25/1984'})
  const back = await refusedOf({...sheet, name: 'สนจ.'})
  t.like(read(mended(back, 2, {เงินเดือน: 25470})).rows[0]?.official, {birthDate: '1988-03-05', unitId: 'hr'})
})
