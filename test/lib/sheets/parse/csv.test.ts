import test from 'ava'
import * as fc from 'fast-check'
import {sheetLimits} from '#lib/sheets'
import {parseCsvSheets, parseSheets} from '#lib/sheets/parse'
import {writeCsv} from '#lib/sheets/write-csv.ts'
import {encodeWindows874} from './other-formats.ts'

const parse = (bytes: Uint8Array | string, most = {}) =>
  parseCsvSheets(Buffer.from(bytes), {...sheetLimits, ...most})[0]!

test('the CSV separator is detected as the character that splits the first lines consistently', (t) => {
  for (const separator of [',', ';', '\t']) {
    const {rows} = parse(`ชื่อ${separator}นามสกุล\nก,ข;ค${separator}ง\n`)
    t.deepEqual(rows[0]?.cells, ['ชื่อ', 'นามสกุล'])
  }
  t.deepEqual(parse('"ชื่อ";"นามสกุล, (เดิม)";วันเกิด\na;b;c').rows[1]?.cells, ['a', 'b', 'c'])
})

test('UTF-8 is read with or without a BOM, and other bytes are read as Windows-874', (t) => {
  const text = 'ชื่อ;นามสกุล\r\nน้ำฝน;ใจดี\r\n'
  const expected = ['น้ำฝน', 'ใจดี']
  t.deepEqual(parse(text).rows[1]?.cells, expected)
  t.deepEqual(parse(`\ufeff${text}`).rows, parse(text).rows)
  t.deepEqual(parse(encodeWindows874(text)).rows, parse(text).rows)
})

test('a stray byte spoils only its own cell, in UTF-8 and in Windows-874', (t) => {
  const text = 'ชื่อ,สกุล\r\nน้ำฝน,ใจดี\r\nx,'
  for (const file of [Buffer.from(text), encodeWindows874(text)])
    for (const stray of [0xff, 0x81, 0x1a])
      t.deepEqual(parse(Buffer.concat([file, Buffer.from([stray])])).rows[1]?.cells, ['น้ำฝน', 'ใจดี'], String(stray))
})

test('Thai text that begins only after many rows of numbers is read in UTF-8 and in Windows-874', (t) => {
  const text = `${'0011,25470.50\n'.repeat(20_000)}น้ำฝน,ใจดี`
  for (const file of [text, encodeWindows874(text)]) t.deepEqual(parse(file).rows.at(-1)?.cells, ['น้ำฝน', 'ใจดี'])
})

test('CSV row numbers match those in a spreadsheet: an empty line advances the number, and a line break inside quotes does not', (t) => {
  const {rows} = parse('ชื่อ,นามสกุล\n\n"สม\nชาย","ก ""ข"""\r\n,\r\nจ,\n')
  t.deepEqual(rows, [
    {row: 1, cells: ['ชื่อ', 'นามสกุล']},
    {row: 3, cells: ['สม\nชาย', 'ก "ข"']},
    {row: 5, cells: ['จ']},
  ])
})

test('an unclosed quote is rejected instead of consuming the rest of the file', (t) => {
  const error = t.throws(() => parse('ชื่อ,นามสกุล\nก,ข\nค,"ง\nจ,ฉ\n'))
  t.is(error?.message, 'invalid: sheet.quoteOpen')
})

test('the row and column limits also apply to CSV files', (t) => {
  t.throws(() => parse('a\nb\nc', {rows: 2, columns: 2}), {message: /tooManyRows/})
  t.throws(() => parse('a,b,c', {rows: 2, columns: 2}), {message: /tooManyColumns/})
  t.is(parse('a,b,,,', {rows: 2, columns: 2}).rows.length, 1)
})

test('a written CSV file reads back unchanged, and cells that look like formulas are escaped', async (t) => {
  const text = fc.oneof(
    // U+FFFD is excluded, because the parser treats it as a corrupt byte.
    fc.string({unit: 'grapheme', minLength: 1}).filter((each) => !each.includes('\ufffd')),
    fc.constantFrom('=1+1', "'=1+1", "'", 'a,=b', '+66', '-', '@x', '\ta', '"', 'a\r\nb'),
  )
  await fc.assert(
    fc.property(fc.array(fc.tuple(text, text), {minLength: 1, maxLength: 5}), async (rows) => {
      const bytes = await writeCsv({headings: ['ชื่อ', 'นามสกุล'], rows})
      t.deepEqual(
        parse(bytes)
          .rows.slice(1)
          .map(({cells}) => cells),
        rows,
      )
      const text = Buffer.from(bytes).toString()
      for (const cell of rows.flat().filter((each) => /^[=+\-@\t\r]/.test(each)))
        t.true(text.includes(`'${cell.replaceAll('"', '""')}`))
    }),
  )
})

test('a CSV export writes numbers unescaped and dates in the Thai short format', async (t) => {
  const bytes = await writeCsv({headings: ['a'], rows: [[-5, {date: '1988-03-05'}, null, 'x']]})
  t.is(Buffer.from(bytes).toString(), '\ufeffa\r\n-5,5 มี.ค. 2531,,x\r\n')
})

const cellsOf = (bytes: Uint8Array | string) => parse(bytes).rows.map(({cells}) => cells)

test('a table is parsed identically with any separator, encoding and title lines above it', async (t) => {
  const value = fc.constantFrom('25,470', 'น้ำฝน', 'เธอ', '12 ม.3, ต.มุก, อ.เมือง', 'ก; ข', '11', '123', 'สอง\nบรรทัด')
  const table = fc
    .integer({min: 2, max: 5})
    .chain((width) => fc.array(fc.array(value, {minLength: width, maxLength: width}), {minLength: 1}))
  const titles = fc.subarray(['บัญชีรายชื่อ', 'ณ 1 ต.ค., 2569', 'รวม 1,250 คน'])
  const encoding = fc.constantFrom<(text: string) => Uint8Array>(
    (text) => Buffer.from(text),
    encodeWindows874,
    (text) => Buffer.from(`\ufeff${text}`, 'utf16le'),
    (text) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16(),
  )
  const property = fc.property(
    table,
    titles,
    fc.constantFrom(...',;\t|'),
    encoding,
    (rows, above, separator, encode) => {
      const all = [...above.map((title) => [title]), rows[0]!.map(() => 'หัว'), ...rows]
      const field = (text: string) => (text.includes(separator) || text.includes('\n') ? `"${text}"` : text)
      t.deepEqual(cellsOf(encode(all.map((row) => row.map(field).join(separator)).join('\r\n'))), all)
    },
  )
  await fc.assert(property, {seed: 1, numRuns: 400})
})

test('UTF-16 without a byte order mark is either read or refused, and is never read in the wrong byte order', async (t) => {
  const read = (text: string) => parseSheets(Buffer.from(text, 'utf16le'))
  t.deepEqual((await read('ชื่อ,email\r\nสมชาย,somchai@example.org'))[0]?.rows[1]?.cells, [
    'สมชาย',
    'somchai@example.org',
  ])
  await t.throwsAsync(read('ชื่อ,วุฒิ\r\nน้ำฝน,ตรี'), {message: 'invalid: sheet.unknownKind'})
})

test('a single-column file is not split at the commas in its amounts and sentences', (t) => {
  for (const lines of [
    ['เงิน', '25,470', '1,250,000.50'],
    ['ชื่อ', 'ก, ข', 'ค, ง'],
    ['ชื่อ', 'ก', 'ข;ค'],
  ])
    t.deepEqual(cellsOf(lines.join('\n')).flat(), lines)
})

test('a sep= line sets the separator, and a formula such as ="0011" is read as its text', (t) => {
  t.deepEqual(parse('sep=;\r\na,b,c;d').rows, [{row: 1, cells: ['a,b,c', 'd']}])
  t.deepEqual(cellsOf('="0011","=""0012""",="1,5",=A1'), [['0011', '0012', '1,5', '=A1']])
})

test('an invalid UTF-8 byte marks only its own cell as bad', (t) => {
  const bytes = Buffer.concat([Buffer.from('ชื่อ,นามสกุล\nสม'), Buffer.from([0xff]), Buffer.from(',ใจดี')])
  t.deepEqual(cellsOf(bytes)[1], [{bad: 'bytes', text: 'สม\ufffd'}, 'ใจดี'])
})
