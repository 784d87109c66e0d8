import test from 'ava'
import {type Cell, type Sheet, sheetLimits} from '#lib/sheets'
import {parseSheets} from '#lib/sheets/parse'
import {readLargeTable, readTable, type TableRow} from '#lib/tables'
import {buildLedgerImportDefinition} from '#modules/audit/analytics/ledger/ledger-form.ts'
import {layoutCombinations} from '../../support/formats/table-answers.ts'
import {applyTableLayouts, writeThirdPartyWorkbook} from '../../support/formats/table-forms.ts'

const form = buildLedgerImportDefinition('payments')
const options = {today: '2027-01-15'}
const headings = ['เลขที่เอกสาร', 'วันที่', 'ผู้รับเงิน', 'จำนวนเงิน']
const payments = (count: number, day: (at: number) => Cell = () => ({date: '2026-10-05'})): Cell[][] =>
  Array.from({length: count}, (_, at) => [`ฎ.${at + 1}`, day(at), `ร้านที่ ${Math.floor(at / 7)} การค้า`, 500 + at])

const sheetOf = (rows: Cell[][]): Sheet[] => [
  {name: 'ก', from1904: false, rows: rows.map((cells, at) => ({row: at + 1, cells}))},
]

async function readPacked(bytes: Uint8Array, maxRows = 1000) {
  const sheets = await parseSheets(bytes, {...sheetLimits, unpackedRows: 11})
  const rows: TableRow[] = []
  const reading = readLargeTable(sheets, {...form, maxRows}, options, (row) => rows.push(row))
  return {rows, reading, packed: sheets.some(({packed}) => packed)}
}

test('a large table gives the same result whether it is read in its compact form or fully loaded into memory, for any mix of sheet layouts', async (t) => {
  for (const forms of layoutCombinations.slice(0, 20)) {
    const bytes = writeThirdPartyWorkbook(applyTableLayouts({headings, rows: payments(170)}, forms))
    const held = readTable(await parseSheets(bytes), form, options)
    const {rows, reading, packed} = await readPacked(bytes)
    t.true(packed)
    t.is(rows.length, 170, forms.join())
    t.deepEqual(rows, held.rows, forms.join())
    t.deepEqual(reading.remarks, held.reading.remarks, forms.join())
  }
})

test('one unambiguous month-first date far down a column makes all earlier dates be read month-first', async (t) => {
  const days = payments(300, (at) => (at === 290 ? '10/25/2026' : '10/5/2026'))
  const {rows} = await readPacked(writeThirdPartyWorkbook(sheetOf([headings, ...days])))
  t.deepEqual([...new Set(rows.map(({values}) => values.day))], ['2026-10-05', '2026-10-25'])
})

test('when a large sheet contains several tables with different column orders, each is read by its own headings and no row is lost', async (t) => {
  const turned = [headings, ...payments(150)].map((cells) => cells.toReversed())
  const bytes = writeThirdPartyWorkbook(
    sheetOf([headings, ...payments(150), ['งวดที่สอง'], ...turned, headings, ...payments(150)]),
  )
  const {rows} = await readPacked(bytes)
  const amounts = payments(150).map((cells) => String(cells[3]))
  t.deepEqual(
    rows.map(({values}) => values.amount),
    [...amounts, ...amounts, ...amounts],
  )
})

test('a table with more rows than the import allows is rejected', async (t) => {
  const bytes = writeThirdPartyWorkbook(sheetOf([headings, ...payments(101)]))
  await t.throwsAsync(readPacked(bytes, 100), {message: /tooManyRows/})
})
