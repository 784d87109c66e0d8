import {type BookType, CFB, utils} from '@e965/xlsx'
import test from 'ava'
import * as fc from 'fast-check'
import {Refusal} from '#lib'
import {detectSheetKind, readSheets, sheetMediaTypes} from '#lib/sheets'
import {parseSheets} from '#lib/sheets/parse'
import {writeBookWithHiddenSheet} from '../../../support/formats/sheet.ts'
import {buildOdsFile, buildXml2003Workbook, encodeWindows874} from './other-formats.ts'

const shown = (v: number, z: string) => ({t: 'n', v, z})
const day = {date: '1988-03-05'}
const notAvailable = {bad: 'error', text: '#N/A'}
const merges = [{top: 1, left: 0, bottom: 2, right: 1}]
const hiddenSheet = {name: 'ข', rows: [], from1904: false, hidden: true}

for (const kind of ['xls', 'xlsb'] as const) {
  test(`an .${kind} file is parsed identically to the same workbook as .xlsx`, async (t) => {
    const sheet = () => ({
      ...utils.aoa_to_sheet([
        ['ชื่อ', 'covered', '1/2/30', true, {t: 'e', v: 42}, 25470.5],
        [],
        [shown(32207, '[$-107041E]d mmm yyyy;@'), shown(230533, 'd/m/yyyy'), shown(11, '0000'), shown(0.4, '0%')],
      ]),
      '!merges': [utils.decode_range('A1:B2')],
      '!cols': [{width: 9}, {width: 9, hidden: true}],
      // The library cannot write hidden rows to an .xls file.
      '!rows': [{hidden: kind === 'xlsb'}],
    })
    const file = writeBookWithHiddenSheet(sheet(), kind)
    t.is(await detectSheetKind(file), kind)
    const sheets = await readSheets(file)
    t.deepEqual(sheets, await parseSheets(writeBookWithHiddenSheet(sheet(), 'xlsx')))
    t.deepEqual(sheets[0]?.rows[1]?.cells, [day, day, '0011', '40%'])
  })

  test(`a cell with one of Thai Excel's built-in date formats is read as a date in an .${kind} file`, async (t) => {
    const parts = CFB.read(writeBookWithHiddenSheet(utils.aoa_to_sheet([[shown(32207, 'd-mmm-yy')]]), kind), {
      type: 'buffer',
    })
    const [part, style] = kind === 'xls' ? ['Workbook', 'e000140000000f'] : ['styles.bin', '2f1000000f']
    const entry = CFB.find(parts, part)
    const records = Buffer.from(entry.content).toString('hex')
    t.true(records.includes(style))
    entry.content = Buffer.from(records.replace(style, `${style.slice(0, -2)}48`), 'hex')
    const [sheet] = await parseSheets(CFB.write(parts, {type: 'buffer', fileType: kind === 'xls' ? 'cfb' : 'zip'}))
    t.deepEqual(sheet?.rows[0]?.cells, [day])
  })
}

const cell = (attributes: string, text: string) =>
  `<table:table-cell ${attributes}><text:p>${text}</text:p></table:table-cell>`
const row = (cells: string, attributes = '') => `<table:table-row ${attributes}>${cells}</table:table-row>`

test('an .ods file is read with its dates, number formats and errors, and its merged, hidden and struck-through cells', async (t) => {
  const styles = `<number:date-style style:name="N1"><number:year number:calendar="buddhist"/></number:date-style>
    <number:text-style style:name="N2"><style:map style:apply-style-name="N1"/></number:text-style>
    <style:style style:name="thai" style:data-style-name="N2"/>
    <style:style style:name="out"><style:text-properties style:text-line-through-style="solid"/></style:style>
    <style:style style:name="away"><style:table-properties table:display="false"/></style:style>`
  const values = [
    cell('office:value-type="date" office:date-value="2531-03-05"', '5/3/3074'),
    cell('office:value-type="date" office:date-value="2531-03-05"', '5/3/2531'),
    cell('office:value-type="float" office:value="11"', '0011'),
    cell('office:value-type="percentage" office:value="0.405"', '41%'),
    cell('calcext:value-type="error" table:style-name="out"', '#N/A'),
    '<table:table-cell table:formula="of:=1+1"/>',
    '<table:table-cell><office:annotation><text:p>note</text:p></office:annotation></table:table-cell>',
  ]
  const empty = '<table:table-cell table:number-columns-repeated="16384"/>'
  const tables = `<table:table table:name="ก">
    <table:table-column table:default-cell-style-name="thai"/><table:table-column table:visibility="collapse"/>
    ${row(cell('table:number-columns-spanned="2" table:number-rows-spanned="2"', 'ก<text:s text:c="2"/>ข'))}
    ${row(empty, 'table:number-rows-repeated="2"')}${row(values.join(''), 'table:visibility="filter"')}
    ${row(empty, 'table:number-rows-repeated="1048570"')}</table:table>
    <table:table table:name="ข" table:style-name="away">${row(cell('', 'x'))}</table:table>`
  const cells = [{bad: 'date', text: '5/3/3074'}, day, '0011', '40.5%', notAvailable, {bad: 'formula', text: '=1+1'}]
  const rows = [
    {row: 1, cells: ['ก  ข']},
    {row: 4, cells, hidden: true, struck: true},
  ]
  t.deepEqual(await parseSheets(await buildOdsFile(tables, styles)), [
    {name: 'ก', rows, from1904: false, merges, hiddenColumns: [1]},
    hiddenSheet,
  ])
})

test('repeated rows and columns in an .ods file count against the limits, and an encrypted file is reported as such', async (t) => {
  const parse = async (rows: string, manifest = '') =>
    parseSheets(await buildOdsFile(`<table:table>${rows}</table:table>`, '', manifest))
  await t.throwsAsync(parse(row(cell('', 'x'), 'table:number-rows-repeated="1048576"')), {message: /tooManyRows/})
  await t.throwsAsync(parse(row(cell('table:number-columns-repeated="16384"', 'x'))), {message: /tooManyColumns/})
  await t.throwsAsync(parse('', '<manifest:encryption-data/>'), {message: /encrypted/})
})

test('an XML Spreadsheet 2003 file is read with its types and formatting, and is rejected if truncated', async (t) => {
  const data = (type: string, value: string, attributes = '') =>
    `<Cell ${attributes}><Data ss:Type="${type}">${value}</Data><Comment><ss:Data>note</ss:Data></Comment></Cell>`
  const file =
    buildXml2003Workbook(`<Style ss:ID="a"><NumberFormat ss:Format="Standard"/><Font ss:StrikeThrough="1"/></Style>
    <Style ss:ID="b"><NumberFormat ss:Format="Percent"/></Style>
    <Worksheet ss:Name="ก"><Table><Column ss:Index="2" ss:Hidden="1" ss:StyleID="b"/>
    <Row>${data('String', '0011', 'ss:MergeAcross="1" ss:MergeDown="1"')}${data('Error', '#N/A')}</Row>
    <Row ss:Index="4" ss:Hidden="1">${data('Number', '25470', 'ss:StyleID="a"')}${data('Number', '0.4')}
    ${data('DateTime', '1988-03-05T00:00:00.000', 'ss:Index="4"')}</Row></Table></Worksheet>
    <Worksheet ss:Name="ข"><WorksheetOptions><Visible>SheetHidden</Visible></WorksheetOptions></Worksheet>`)
  const rows = [
    {row: 1, cells: ['0011', null, notAvailable]},
    {row: 4, cells: [25470, '40%', null, day], hidden: true, struck: true},
  ]
  t.deepEqual(await parseSheets(file), [{name: 'ก', rows, from1904: false, merges, hiddenColumns: [1]}, hiddenSheet])
  await t.throwsAsync(parseSheets(file.subarray(0, file.lastIndexOf('<Worksheet '))), {message: /corrupt/})
})

test('an HTML table is read as literal text in UTF-8 or Windows-874, and is never served as HTML', async (t) => {
  const page = `<html><title>x</title><style>td {}</style><table><tr><td><TABLE><!-- <tr><td>x -->
    <tr><TH colspan=2 rowspan='2'>ชื่อ <br> สกุล<td>1/2/30<tr style="display: none"><td>0011
    <tr><td rowspan=9><s>ก</s> &amp;lt; &#3586;<td>&nbsp;<td><table><tr><td>1 < 2</table></TABLE></table><p>รวม</p>`
  const rows = [
    {row: 1, cells: ['ชื่อ\nสกุล', null, '1/2/30']},
    {row: 2, cells: [null, null, '0011'], hidden: true},
    {row: 3, cells: ['ก &lt; ข', null, '1 < 2'], struck: true},
    {row: 4, cells: ['รวม']},
  ]
  for (const file of [Buffer.from(page), encodeWindows874(page)]) {
    t.deepEqual(await parseSheets(file), [{name: '', rows, from1904: false, merges}])
    t.is(sheetMediaTypes[await detectSheetKind(file)], 'application/vnd.ms-excel')
  }
  await t.throwsAsync(parseSheets(Buffer.from('<table><tr><td>25,4')), {message: /corrupt/})
})

test('an HTML table is read with any named entity, a `>` within an attribute, and stray closing tags', async (t) => {
  const page = `<div><font><table><xml><x:Name>Sheet1</x:Name></xml>
    <tr title="a hidden row"><td title="1 > 0">2 &times; 3</div></font></td><td>&copy;</td></tr>
    <tr hidden><td COLSPAN="2" style="text-decoration: line-through">ก</td><td>ข</td></tr></table>`
  t.deepEqual((await parseSheets(Buffer.from(page)))[0]?.rows, [
    {row: 1, cells: ['2 × 3', '©']},
    {row: 2, cells: ['ก', null, 'ข'], hidden: true, struck: true},
  ])
})

test('any table that another library writes as .ods, XML or HTML is parsed identically to its .xlsx version', async (t) => {
  const text = fc.string({unit: fc.constantFrom(...'กำ่a01<>&"\'/-'), minLength: 1})
  const table = fc.array(fc.array(fc.oneof(text, fc.integer(), fc.constant(null)), {maxLength: 5}), {maxLength: 5})
  const property = fc.property(table, fc.constantFrom('ods', 'xlml', 'html'), async (rows, kind) => {
    const values = kind === 'html' ? rows.map((cells) => cells.map((value) => value?.toString())) : rows
    const read = async (as: BookType) =>
      (await parseSheets(writeBookWithHiddenSheet(utils.aoa_to_sheet([['ก'], ...values]), as)))[0]?.rows
    t.deepEqual(await read(kind), await read('xlsx'))
  })
  await fc.assert(property, {seed: 1, numRuns: 60})
})

test('table tags in any order are either parsed or rejected, without a crash', async (t) => {
  const names = fc.constantFrom(
    ...'table tr td col p s table-row table-cell table-column Worksheet Row Cell Data Column'.split(' '),
  )
  const counted = fc.constantFrom(
    'rowspan',
    'colspan',
    'ss:Index',
    'ss:Span',
    'text:c',
    'table:number-rows-repeated',
    'table:number-columns-repeated',
  )
  const opening = fc
    .tuple(names, counted, fc.constantFrom('2', '0', '-1', 'x', '99999999'))
    .map(([name, key, value]) => `<${name} ${key}="${value}">ก`)
  const property = fc.property(
    fc.array(
      fc.oneof(
        opening,
        names.map((name) => `</${name}>`),
      ),
      {minLength: 20},
    ),
    async (tags) => {
      const inside = tags.join('')
      for (const file of [
        await buildOdsFile(inside),
        buildXml2003Workbook(inside),
        Buffer.from(`<html>${inside}</html>`),
      ])
        t.true(await parseSheets(file).then(Array.isArray, (error) => error instanceof Refusal))
    },
  )
  await fc.assert(property, {seed: 1, numRuns: 60})
})
