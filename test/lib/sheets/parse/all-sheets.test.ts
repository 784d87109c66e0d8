import test from 'ava'
import {translator} from '#core'
import {sheetLimits, sheetLimitsMessage} from '#lib/sheets'
import {parseSheets} from '#lib/sheets/parse'
import {buildRawWorkbook, type RawWorkbook} from './raw-workbook.ts'

const parse = async (raw: RawWorkbook, most = {}) => parseSheets(await buildRawWorkbook(raw), {...sheetLimits, ...most})
const rows = '<row><c><v>1</v></c></row>'

test('sheets are returned in workbook order, and have properties for merged cells or hidden content only if they contain any', async (t) => {
  const more = {before: '<cols><col min="2" max="3" hidden="1"/></cols>', after: '<mergeCell ref="A1:B2"/>'}
  const read = {rows: [{row: 1, cells: [1]}], from1904: false}
  t.deepEqual(await parse({sheets: [{rows, ...more}, {rows, hidden: true}, {rows}]}), [
    {name: 'แผ่น 1', ...read, hiddenColumns: [1, 2], merges: [{top: 1, left: 0, bottom: 2, right: 1}]},
    {name: 'แผ่น 2', ...read, rows: [], hidden: true},
    {name: 'แผ่น 3', ...read},
  ])
})

test('a row is flagged as struck through if any of its text or values has strikethrough, but not if only an empty cell has that style', async (t) => {
  const run = '<r><rPr><strike/></rPr><t>ก</t></r>'
  const cells = [
    '<c s="1"><v>1</v></c>',
    '<c t="s"><v>0</v></c>',
    `<c t="inlineStr"><is>${run}</is></c>`,
    '<c t="s"><v>1</v></c><c s="1"/><c><v>0</v></c>',
  ]
  const fonts = '<fonts><font><strike val="0"/></font><font><strike/></font></fonts>'
  const [sheet] = await parse({
    sheets: [{rows: cells.map((cell) => `<row>${cell}</row>`).join('')}],
    strings: `<si>${run}</si><si><t>ข</t></si>`,
    parts: {'xl/styles.xml': `${fonts}<cellXfs><xf/><xf fontId="1"/></cellXfs>`},
  })
  t.deepEqual(
    sheet?.rows.map(({struck}) => struck),
    [true, true, true, undefined],
  )
})

test('a percentage is not rounded, and a date within floating-point error of midnight is the next day', async (t) => {
  const cells = [
    [1, 0.07],
    [1, 0.12345],
    [2, 40],
    [3, 31777.99999999999],
    [3, 31777.99999],
  ].map(([style, value]) => `<c s="${style}"><v>${value}</v></c>`)
  const [sheet] = await parse({sheets: [{rows: `<row>${cells.join('')}</row>`}], formats: ['0%', '0"%"', 'd/m/yy']})
  t.deepEqual(sheet?.rows[0]?.cells, ['7%', '12.345%', 40, {date: '1987-01-01'}, {date: '1986-12-31'}])
})

test('too many sheets are rejected, and so is a row number beyond Excel’s maximum', async (t) => {
  await t.throwsAsync(parse({sheets: [{rows}, {rows}]}, {sheets: 1}), {message: /tooManySheets/})
  await t.throwsAsync(parse({sheets: [{rows: '<row r="1048577"><c><v>1</v></c></row>'}]}), {message: /corrupt/})
  const {key, values} = sheetLimitsMessage(5000)
  t.regex(translator('en')(key, values), /64 MB.*8 MB.*5,000 rows.*200 columns.*200 sheets/)
})

test('the row limit of a large file is checked before any cell is read, and ignores empty rows', async (t) => {
  const long = 'x'.repeat(1000)
  const filled = `<row><c><v>1</v></c><c t="str"><v>${long}</v></c></row>`.repeat(2500)
  const empty = '<row><c s="1"/><c t="s"><v>0</v></c><c t="str"><f>A1</f><v></v></c></row>'.repeat(500)
  const before = '<dimension ref="A1:XFD1048576"/>'
  const workbook = await buildRawWorkbook({sheets: [{before, rows: filled + empty}], strings: '<si><t/></si>'})
  for (const file of [workbook, Buffer.from(`${`1,${long}\n`.repeat(2499)}1,"a\nb"\n${',\n'.repeat(500)}`)]) {
    // The file exceeds both the row limit and the column limit. Getting the error about rows proves that they are
    // counted before any cell is read.
    await t.throwsAsync(parseSheets(file, {...sheetLimits, rows: 2499, columns: 1}), {message: /tooManyRows/})
    t.is((await parseSheets(file, {...sheetLimits, rows: 2500}))[0]?.rows.length, 2500)
  }
})
