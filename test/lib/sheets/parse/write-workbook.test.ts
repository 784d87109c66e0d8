import {read} from '@e965/xlsx'
import test from 'ava'
import * as fc from 'fast-check'
import {columnName, streamWorkbook, writeWorkbook} from '#lib/sheets'
import {parseSheet} from '../../../support/formats/sheet.ts'

test('strings, numbers and dates written to a workbook read back unchanged', async (t) => {
  const text = fc
    .oneof(
      fc.string({unit: 'grapheme', minLength: 1}),
      fc.string({unit: 'binary', minLength: 1}),
      fc.constantFrom('_x0041_', 'a\r\nb\t\u0000'),
    )
    .map((each) => each.toWellFormed())
  const day = fc
    .date({min: new Date('1900-03-01'), max: new Date('2099-12-31'), noInvalidDate: true})
    .map((each) => ({date: each.toISOString().slice(0, 10)}))
  const cell = fc.oneof(text, fc.integer(), day)
  await fc.assert(
    fc.property(fc.array(fc.array(cell, {minLength: 1}), {minLength: 1}), async (rows) => {
      const bytes = await writeWorkbook({sheet: 'ก', headings: ['a'], rows})
      t.deepEqual(
        (await parseSheet(bytes)).rows.slice(1).map(({cells}) => cells),
        rows,
      )
    }),
  )
})

test('another library reads formula-like text as plain text, and dates and numbers as native cells with a Buddhist Era date format', async (t) => {
  const bytes = await writeWorkbook({
    sheet: 'บุคลากร: [1/2]',
    headings: ['ก', 'ข'],
    rows: [['=HYPERLINK("http://x","y")', '<script>alert(1)</script>', 25470.5, {date: '1988-03-05'}, null, '0042']],
  })
  const workbook = read(bytes, {cellNF: true, dense: true})
  t.deepEqual(workbook.SheetNames, ['บุคลากร   1 2 '])
  const sheet = workbook.Sheets[workbook.SheetNames[0]!]!
  const cells = (sheet['!data'] ?? [])[1]!
  t.deepEqual(
    [0, 1, 2, 3, 5].map((at) => ({type: cells[at]?.t, v: cells[at]?.v, f: cells[at]?.f})),
    [
      {type: 's', v: '=HYPERLINK("http://x","y")', f: undefined},
      {type: 's', v: '<script>alert(1)</script>', f: undefined},
      {type: 'n', v: 25470.5, f: undefined},
      {type: 'n', v: 32207, f: undefined},
      {type: 's', v: '0042', f: undefined},
    ],
  )
  t.is(cells[3]?.z, '[$-107041E]d mmm yyyy;@')
})

test('all rows of a large table are written, and an empty table gives a valid workbook', async (t) => {
  async function* rows(count: number) {
    for (let at = 0; at < count; at += 1) yield [`แถว ${at}`, at]
  }
  const {rows: read} = await parseSheet(await writeWorkbook({sheet: 'a', headings: ['ก', 'ข'], rows: rows(2501)}))
  t.is(read.length, 2502)
  t.deepEqual(read[2501], {row: 2502, cells: ['แถว 2500', 2500]})
  t.is((await parseSheet(await writeWorkbook({sheet: 'a', headings: ['ก'], rows: []}))).rows.length, 1)
})

test('a workbook is streamed in small chunks before all of its rows have been produced', async (t) => {
  let asked = 0
  function* rows() {
    for (let row = 0; row < 20_000; row++) {
      asked = row
      yield [`ข้าราชการ ${row}`, row]
    }
  }
  const pieces: {size: number; asked: number}[] = []
  const bytes: Uint8Array[] = []
  for await (const piece of streamWorkbook({sheet: 'ก', headings: ['a', 'b'], rows: rows()})) {
    pieces.push({size: piece.length, asked})
    bytes.push(piece)
  }
  t.true((pieces[0]?.asked ?? Infinity) < 3000)
  t.true(Math.max(...pieces.map(({size}) => size)) < Buffer.concat(bytes).length / 10)
  t.is((await parseSheet(Buffer.concat(bytes))).rows.length, 20_001)
})

test('an error in the row source fails the workbook, and abandoning the stream closes the row source', async (t) => {
  let ended = 0
  async function* rows(most: number) {
    try {
      for (let at = 0; at < most; at += 1) yield [at]
      throw new Error('no further')
    } finally {
      ended += 1
    }
  }
  await t.throwsAsync(writeWorkbook({sheet: 'a', headings: ['ก'], rows: rows(0)}), {message: 'no further'})
  await t.throwsAsync(writeWorkbook({sheet: 'a', headings: ['ก'], rows: rows(5000)}), {message: 'no further'})
  for await (const piece of streamWorkbook({sheet: 'a', headings: ['ก'], rows: rows(1e9)}))
    if (piece.length > 4000) break
  await new Promise((resolve) => setImmediate(resolve))
  t.is(ended, 3)
})

test('a text longer than the cell limit is truncated with an ellipsis', async (t) => {
  const {rows} = await parseSheet(await writeWorkbook({sheet: 'a', headings: ['ก'], rows: [['ก'.repeat(40_000)]]}))
  t.is(String(rows[1]?.cells[0]).length, 32_767)
  t.true(String(rows[1]?.cells[0]).endsWith('…'))
})

test('column indexes are converted to spreadsheet letters, from A to AAA', (t) => {
  t.deepEqual([0, 25, 26, 51, 52, 701, 702].map(columnName), ['A', 'Z', 'AA', 'AZ', 'BA', 'ZZ', 'AAA'])
})
