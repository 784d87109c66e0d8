import {utils, write} from '@e965/xlsx'
import test from 'ava'
import * as fc from 'fast-check'
import {type Cell, sheetLimits} from '#lib/sheets'
import {parseFirstVisibleSheet} from '../../../support/formats/sheet.ts'
import {buildTestZip} from '../../../support/formats/zip.ts'
import {getPropertyTestRunCount} from '../../../support/property-runs.ts'
import {buildRawWorkbook, type RawWorkbook} from './raw-workbook.ts'

const parse = async (raw: RawWorkbook) => parseFirstVisibleSheet(await buildRawWorkbook(raw), sheetLimits)

async function cellsOf(rows: string, raw: Omit<RawWorkbook, 'sheets'> = {}): Promise<readonly Cell[]> {
  const {rows: read} = await parse({...raw, sheets: [{rows: `<row r="1">${rows}</row>`}]})
  return read[0]?.cells ?? []
}

test('shared, inline, rich and formula strings are read and unescaped', async (t) => {
  const cells = await cellsOf(
    `<c r="A1" t="s"><v>0</v></c><c r="B1" t="s"><v>1</v></c><c r="C1" t="inlineStr"><is><t>&lt;b&gt; &amp; _x0041__x005F_x0042_</t></is></c>` +
      `<c r="D1" t="str"><f>A1&amp;"x"</f><v>ผล_x000D_</v></c><c r="E1" t="inlineStr"><is><r><t>ก</t></r><r><t>&#3586;</t></r></is></c>` +
      '<c r="F1" t="inlineStr"><is><t><![CDATA[a<b]]></t></is></c>',
    {
      strings:
        '<si><t xml:space="preserve"> เว้น </t></si><si><r><rPr><b/></rPr><t>สม</t></r><r><t>ชาย</t></r><rPh sb="0" eb="1"><t>so</t></rPh></si>',
    },
  )
  t.deepEqual(cells, [' เว้น ', 'สมชาย', '<b> & A_x0042_', 'ผล\r', 'กข', 'a<b'])
})

test('numbers, booleans and errors are each recognised, and an empty cell is null', async (t) => {
  const cells = await cellsOf(
    '<c r="A1"><v>9490211126489</v></c><c r="B1"><v>2.5470500000000001E4</v></c><c r="C1" t="b"><v>1</v></c>' +
      '<c r="D1" t="e"><v>#N/A</v></c><c r="E1" s="1"/><c r="F1" t="str"><f>IF(1,"","")</f><v></v></c><c r="G1"><v>1</v></c>',
  )
  t.deepEqual(cells, [9490211126489, 25470.5, 'TRUE', {bad: 'error', text: '#N/A'}, null, null, 1])
})

test('a formula is read as its cached value, and is marked as bad if it has none', async (t) => {
  const cells = await cellsOf(
    '<c r="A1"><f>SUM(1,2)</f><v>3</v></c><c r="B1"><f>1+1</f><v></v></c><c r="C1"><f>HYPERLINK("x")</f></c><c r="D1" t="str"><f>A2</f></c>',
  )
  t.deepEqual(cells, [
    3,
    {bad: 'formula', text: '=1+1'},
    {bad: 'formula', text: '=HYPERLINK("x")'},
    {bad: 'formula', text: '=A2'},
  ])
})

test('a number is read as a date only if it has a date format', async (t) => {
  const formats = [
    '[$-107041E]d mmm yyyy;@',
    'd/m/yyyy',
    '#,##0.00',
    'h:mm',
    'mmm',
    '"day "0',
    '[>100]0;yyyy',
    '0.00E+00',
    'ว/ด/ปปปป',
  ]
  const cells = await cellsOf(
    formats.map((_format, at) => `<c r="${'ABCDEFGHI'[at]}1" s="${at + 1}"><v>24587.75</v></c>`).join(''),
    {formats},
  )
  const day = {date: '1967-04-25'}
  t.deepEqual(cells, [day, day, 24587.75, 24587.75, day, 24587.75, 24587.75, 24587.75, day])
})

test('date serial 61 is 1 March 1900, serial 60 is invalid, and the 1904 date system uses its own epoch', async (t) => {
  const cells = (from1904: string) =>
    cellsOf('<c r="A1" s="1"><v>61</v></c><c r="B1" s="1"><v>60</v></c><c r="C1" s="1"><v>30745</v></c>', {
      formats: ['yyyy-mm-dd'],
      workbookProperties: `<workbookPr date1904="${from1904}"/>`,
    })
  t.deepEqual(await cells('0'), [{date: '1900-03-01'}, {bad: 'date', text: '60'}, {date: '1984-03-04'}])
  t.deepEqual(await cells('1'), [{date: '1904-03-02'}, {date: '1904-03-01'}, {date: '1988-03-05'}])
})

test('a date that Excel stored with the Buddhist year 2531 is read as 1988', async (t) => {
  const serial2531 = 230533
  const cells = await cellsOf(
    `<c r="A1" s="1"><v>${serial2531}</v></c><c r="B1" s="2"><v>${serial2531}</v></c><c r="C1" t="d"><v>2531-03-05T00:00:00</v></c>`,
    {formats: ['d/m/yyyy', '[$-107041E]d/m/yyyy']},
  )
  t.deepEqual(cells, [{date: '1988-03-05'}, {bad: 'date', text: '5/3/3074'}, {date: '1988-03-05'}])
})

test('an ISO date cell (type d) is read as a date without a format, whatever its time and the machine’s time zone', async (t) => {
  const cells = await cellsOf(
    '<c r="A1" t="d"><v>1988-03-05</v></c><c r="B1" t="d"><v>1988-03-05T23:59:59.999</v></c><c r="C1" t="d"><v>1988-02-30</v></c>',
  )
  t.deepEqual(cells, [{date: '1988-03-05'}, {date: '1988-03-05'}, {bad: 'date', text: '30/2/1988'}])
})

test('a number whose cell format adds leading zeros or dashes is read as the formatted text', async (t) => {
  const cells = await cellsOf(
    '<c r="A1" s="1"><v>42000001</v></c><c r="B1" s="2"><v>9490211126489</v></c><c r="C1" s="3"><v>11</v></c><c r="D1" s="1"><v>-5</v></c>',
    {formats: ['000-000-000', '0\\-0000\\-00000\\-00\\-0', '00000']},
  )
  t.deepEqual(cells, ['042-000-001', '9-4902-11126-48-9', '00011', -5])
})

test('the first visible sheet is read, and hidden sheets and chart sheets are skipped', async (t) => {
  const row = (text: string) => `<row r="1"><c r="A1" t="inlineStr"><is><t>${text}</t></is></c></row>`
  const sheet = await parse({
    sheets: [
      {rows: row('hidden'), hidden: true},
      {rows: row('chart'), kind: 'chartsheet'},
      {rows: row('seen'), name: 'บุคลากร &amp; อื่น ๆ'},
    ],
  })
  t.is(sheet.name, 'บุคลากร & อื่น ๆ')
  t.deepEqual(sheet.rows, [{row: 1, cells: ['seen']}])
  const error = await t.throwsAsync(parse({sheets: [{rows: row('x'), hidden: true}]}))
  t.is(error?.message, 'invalid: sheet.noVisibleSheet')
})

test('hidden rows are read, empty rows do not shift row numbers, and a merged range keeps only its first value', async (t) => {
  const cell = (reference: string) => `<c r="${reference}" t="inlineStr"><is><t>${reference}</t></is></c>`
  const {rows} = await parse({
    sheets: [
      {
        rows: `<row r="2" hidden="1">${cell('A2')}${cell('B2')}${cell('C2')}</row><row r="3"/><row r="4"><c r="A4" t="inlineStr"><is><t/></is></c></row><row r="5">${cell('B5')}</row><row r="6">${cell('C6')}</row>`,
        after: '<mergeCells count="2"><mergeCell ref="B2:C2"/><mergeCell ref="B2:B5"/></mergeCells>',
      },
    ],
  })
  t.deepEqual(rows, [
    {row: 2, cells: ['A2', 'B2', null], hidden: true},
    {row: 6, cells: [null, null, 'C6']},
  ])
})

test('rows and cells without a reference are numbered in sequence, with any namespace prefix and quote style', async (t) => {
  const rows = `<x:row><x:c t='inlineStr'><x:is><x:t>a</x:t></x:is></x:c><x:c\n t = "inlineStr"><x:is><x:t>b</x:t></x:is></x:c></x:row><!-- > --><x:row><x:c r='AB2'><x:v>7</x:v></x:c></x:row>`
  const {rows: read} = await parse({sheets: [{rows}]})
  t.deepEqual(read[0], {row: 1, cells: ['a', 'b']})
  t.is(read[1]?.cells.length, 28)
  t.is(read[1]?.cells[27], 7)
})

test('a workbook written by another library is read with the same values', async (t) => {
  const cell = fc.oneof(
    fc.string({unit: 'grapheme', maxLength: 20}).filter((text) => text !== ''),
    fc.integer(),
    fc.double({noNaN: true, min: -1e300, max: 1e300}).map((value) => Number(value.toPrecision(15))),
    fc.constant(null),
  )
  const table = fc.array(fc.array(cell, {minLength: 1, maxLength: 6}), {minLength: 1, maxLength: 8})
  await fc.assert(
    fc.property(table, fc.boolean(), async (rows, bookSST) => {
      const sheet = utils.aoa_to_sheet(rows)
      const bytes = write({SheetNames: ['a'], Sheets: {a: sheet}}, {type: 'buffer', bookType: 'xlsx', bookSST})
      const read = await parseFirstVisibleSheet(bytes, sheetLimits)
      const expected = rows.flatMap((cells, at) => {
        const values = cells.map((value) =>
          typeof value === 'string' ? value.replaceAll('\r\n', '\n').replaceAll('\r', '\n') : value,
        )
        while (values.length > 0 && values.at(-1) === null) values.pop()
        return values.length === 0 ? [] : [{row: at + 1, cells: values}]
      })
      t.deepEqual(read.rows, expected)
    }),
    {numRuns: 60},
  )
})

test('a ZIP bomb is rejected during decompression, whatever size it declares', async (t) => {
  const bomb = await buildRawWorkbook({
    sheets: [{rows: `<row r="1"><c r="A1"><v>1</v></c></row>${' '.repeat(3_000_000)}`}],
  })
  t.true(bomb.length < 20_000)
  const error = await t.throwsAsync(parseFirstVisibleSheet(bomb, {...sheetLimits, inflatedBytes: 1_000_000}))
  t.is(error?.message, 'too-large: sheet.inflatesTooFar')
  const lying = Buffer.from(bomb)
  const entry = lying.indexOf('xl/worksheets/sheet1.xml', lying.length - 400) - 46
  t.is(lying.readUInt32LE(entry), 0x02014b50)
  lying.writeUInt32LE(10, entry + 24)
  const told = await t.throwsAsync(parseFirstVisibleSheet(lying, {...sheetLimits, inflatedBytes: 1_000_000}))
  t.is(told?.message, 'too-large: sheet.inflatesTooFar')
})

test('a workbook over the row or column limit is rejected, and empty rows and columns do not count towards the limits', async (t) => {
  const row = (number: number, column = 'A') => `<row r="${number}"><c r="${column}${number}"><v>1</v></c></row>`
  const most = {...sheetLimits, rows: 2, columns: 3}
  const read = async (rows: string) => parseFirstVisibleSheet(await buildRawWorkbook({sheets: [{rows}]}), most)
  t.is((await read(`${row(1)}${row(1048576, 'C')}<row r="7"><c r="XFD7" s="1"/></row>`)).rows.length, 2)
  t.is((await t.throwsAsync(read(row(1) + row(2) + row(3))))?.message, 'too-large: sheet.tooManyRows')
  t.is((await t.throwsAsync(read(row(1, 'D'))))?.message, 'too-large: sheet.tooManyColumns')
})

test('a truncated or corrupt workbook is rejected instead of being partially read', async (t) => {
  const whole = await buildRawWorkbook({sheets: [{rows: '<row r="1"><c r="A1"><v>1</v></c></row>'.repeat(1000)}]})
  const refusedOf = async (bytes: Uint8Array) =>
    (await t.throwsAsync(parseFirstVisibleSheet(bytes, sheetLimits)))?.message
  t.is(await refusedOf(whole.subarray(0, whole.length - 100)), 'invalid: sheet.corrupt')
  const changed = Buffer.from(whole)
  const at = changed.indexOf('xl/worksheets/sheet1.xml') + 40
  changed[at] = changed[at]! ^ 0xff
  t.is(await refusedOf(changed), 'invalid: sheet.corrupt')
  const cut = await buildRawWorkbook({sheets: [{rows: '<row r="1"><c r="A1" t="s"><v>9</v></c></row>'}]})
  t.is(await refusedOf(cut), 'invalid: sheet.corrupt')
  const entity = await buildRawWorkbook({
    sheets: [],
    parts: {'xl/workbook.xml': '<!DOCTYPE x [<!ENTITY a "b">]><workbook/>'},
  })
  t.is(await refusedOf(entity), 'invalid: sheet.corrupt')
})

test('a workbook with any one byte corrupted is either read or rejected, without a crash', async (t) => {
  const whole = await buildRawWorkbook({
    sheets: [{rows: '<row r="1"><c r="A1" t="inlineStr"><is><t>ก</t></is></c></row>'}],
  })
  await fc.assert(
    fc.property(fc.nat(whole.length - 1), fc.nat(255), async (at, byte) => {
      const bytes = new Uint8Array(whole)
      bytes[at] = byte
      try {
        await parseFirstVisibleSheet(bytes, sheetLimits)
      } catch (error) {
        t.regex((error as Error).message, /^(invalid|too-large): sheet\./)
      }
    }),
    {numRuns: getPropertyTestRunCount(300)},
  )
})

test('a ZIP file that is not a workbook is rejected with a specific reason', async (t) => {
  const document = await buildTestZip({'word/document.xml': '<document/>'})
  t.is((await t.throwsAsync(parseFirstVisibleSheet(document, sheetLimits)))?.message, 'invalid: sheet.otherZip')
  const binary = await buildTestZip({'xl/workbook.bin': 'x'})
  t.is((await t.throwsAsync(parseFirstVisibleSheet(binary, sheetLimits)))?.message, 'invalid: sheet.binaryUnread')
})
