// The inputs repeat characters so many times that these tests would never finish if parsing took quadratic time.

import {buffer} from 'node:stream/consumers'
import {utils, write} from '@e965/xlsx'
import test from 'ava'
import {openZipParts} from '#lib/sheets/parse/zip-parts.ts'
import {readTable} from '#lib/tables'
import {splitNameCell} from '#modules/personnel/workbook/name-parts.ts'
import {buildPersonnelImportFormat} from '#modules/personnel/workbook/officials-form.ts'
import {splitTitleAndLevel} from '#modules/personnel/workbook/position-vocabulary.ts'
import {parseSheet} from '../../../support/formats/sheet.ts'
import {buildTestZip} from '../../../support/formats/zip.ts'
import {buildXml2003Workbook} from './other-formats.ts'
import {buildRawWorkbook} from './raw-workbook.ts'

const run = (piece: string) => piece.repeat(2_000_000 / piece.length)
const rows = '<row><c s="1"><v>7</v></c></row>'
const today = '2027-01-15'

const files = {
  'the name of a sheet': () => buildRawWorkbook({sheets: [{name: run('a'), rows}]}),
  'a number format': () => buildRawWorkbook({formats: [run('[')], sheets: [{rows}]}),
  'an attribute': () => buildRawWorkbook({sheets: [{before: `<a b="c${run('>')}" />`, rows}]}),
  'the tag of a web page’s row': () =>
    Buffer.from(`<table><td></td><tr ${run('line-')}><td>7${run('<td>      ')}</table>`),
  'the tag of an XML row': () =>
    buildXml2003Workbook(
      `<Worksheet><Row ${run(' ss:S')}><Cell><Data>7</Data></Cell>${run('<Cell/>   ')}</Row></Worksheet>`,
    ),
}

for (const [place, file] of Object.entries(files))
  test(`a very long run of characters in ${place} does not slow down parsing`, async (t) => {
    t.is(String((await parseSheet(await file())).rows[0]?.cells), '7')
  })

test('a cell longer than 32,767 characters is marked as bad', async (t) => {
  const longest = 'ก'.repeat(32_767)
  const [row] = (await parseSheet(Buffer.from(`${longest},${longest}ก,${longest}\ufffd`))).rows
  const bad = {bad: 'error', text: `${'ก'.repeat(20)}…`}
  t.deepEqual(row?.cells, [longest, bad, bad])
})

test('a name with a huge number of lines or commas is split without hanging', (t) => {
  t.is(splitNameCell(`มุก ${'a '.repeat(99_000)}${'\nb'.repeat(99_000)}`, '').firstName, 'มุก')
  t.is(splitTitleAndLevel(`นักวิชาการ${run('-')}ก ชำนาญการ`), null)
  t.is(splitNameCell(`1234567890121 มุก a${run(',')}b`, '').firstName, 'มุก')
})

test('a cell of more than 1,000 characters is not split into fields', (t) => {
  const lengths = new Set<number>()
  const split = (text: string) => {
    lengths.add(text.length)
    return null
  }
  const form = buildPersonnelImportFormat([], today)
  const columns = form.columns.map((column) => (column.field === 'firstName' ? {...column, split} : column))
  const lines = [['ชื่อ', 'นามสกุล', 'ตำแหน่ง'], ...[1000, 1001].map((length) => ['ก'.repeat(length), 'ดา', 'นิติกร'])]
  const sheet = {name: '', from1904: false, rows: lines.map((cells, at) => ({row: at + 1, cells}))}
  readTable([sheet], {...form, columns}, {today})
  t.deepEqual([...lengths], [1000])
})

test('a very long sheet title is not searched for a unit name', (t) => {
  const lines = [[`ก${run('1,')}ข`], ['ชื่อ', 'นามสกุล', 'ตำแหน่ง'], ['มุก', 'ดา', 'นิติกร']]
  const sheet = {name: '', from1904: false, rows: lines.map((cells, at) => ({row: at + 1, cells}))}
  t.notThrows(() => readTable([sheet], buildPersonnelImportFormat([], today), {today}))
})

test('an .xlsb cell in column four billion is rejected without iterating over the columns', async (t) => {
  const book = utils.book_new(utils.aoa_to_sheet([[Math.PI]]))
  const zip = await openZipParts(write(book, {type: 'buffer', bookType: 'xlsb'}), 1e6)
  const parts: Record<string, Buffer> = {}
  for (const name of zip.names) parts[name] = await buffer(zip.read(name))
  const sheet = parts['xl/worksheets/sheet1.bin']!
  // Give the cell that holds π an impossibly large column index. In this format, the column index and the style occupy
  // the eight bytes before a cell's value.
  sheet.writeUInt32LE(4e9, sheet.indexOf(Buffer.from(Float64Array.of(Math.PI).buffer)) - 8)
  await t.throwsAsync(parseSheet(await buildTestZip(parts)), {message: 'too-large: sheet.tooManyColumns'})
})
