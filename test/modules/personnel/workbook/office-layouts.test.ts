// Tests reading the personnel workbook in the varied layouts that offices really use.
import assert from 'node:assert/strict'
import test from 'ava'
import * as fc from 'fast-check'
import {type Cell, isDateCell, type MergedRange, type Sheet} from '#lib/sheets'
import {listUnansweredImportQuestions} from '#lib/tables'
import {parseOfficialSheets} from '#modules/personnel/workbook/read-officials.ts'
import type {OfficialsWorkbookParseResult} from '#modules/personnel/workbook/reading.ts'
import {daysBetween, formatDay} from '#thai'
import {exampleUnits} from '../../../../bench/officials-generator.ts'
import {
  applyTableLayouts,
  readCleanTable,
  readSampleSpreadsheet,
  type TableHeadingsAndRows,
  tableLayouts,
} from '../../../support/formats/table-forms.ts'
import {fakeNationalId} from '../../../support/modules/personnel/personnel-file.ts'
import {getPropertyTestRunCount} from '../../../support/property-runs.ts'
import {buildTestSheet, readTestOfficial, readTestRows, readTestSheets, today, workbookTestUnits} from './one-row.ts'

const asked = ({table}: OfficialsWorkbookParseResult) => listUnansweredImportQuestions(table).map(({id}) => id)
const remarked = ({table}: OfficialsWorkbookParseResult) =>
  table.remarks.map(({problem}) => problem.key.replace('table.', ''))
const unitsOf = ({rows}: OfficialsWorkbookParseResult) => rows.map(({official}) => official.unitId)
const births = ({rows}: OfficialsWorkbookParseResult) => rows.map(({official}) => official.birthDate)

const sheet = (rows: Cell[][], name = 'Sheet1', merges: MergedRange[] = []): Sheet => ({
  name,
  from1904: false,
  merges,
  rows: rows.map((cells, at) => ({row: at + 1, cells})),
})
const head = ['ที่', 'ชื่อ-สกุล', '1. เลขประจำตัวประชาชน (13 หลัก)', 'ว/ด/ป เกิด', 'วันที่บรรจุ']
const one = (number: number, ...more: Cell[]) => [
  number,
  'นายสมชาย ณ นคร',
  fakeNationalId(number),
  '5/3/2531',
  '1/10/2555',
  ...more,
]
const treasury = 'สำนักงานคลังจังหวัดมุกดาหาร'

test('an office named only in the sheet’s title or tab name applies to all rows, and the import asks the user if title and tab disagree', (t) => {
  for (const title of [
    `บัญชีรายชื่อข้าราชการ${treasury} ปี 2570`,
    'หน่วยงาน: สนง.คลัง จ.มุกดาหาร',
    'ทะเบียนบุคลากร สำนักงานคลังจังหวัด',
  ])
    t.deepEqual(unitsOf(readTestSheets(sheet([[title], head, one(1)]))), ['treasury'], title)
  t.deepEqual(unitsOf(readTestSheets([sheet([head, one(1)], 'สสจ.'), sheet([head, one(2)], 'คลังจังหวัด')])), [
    'health',
    'treasury',
  ])
  const unsure = sheet([[treasury], head, one(1)], 'สสจ.')
  t.is(asked(readTestSheets(unsure)).length, 1)
  t.like(readTestSheets(unsure), {read: 0, problems: [{column: 'หน่วยงาน', row: 2}]})
  t.deepEqual(unitsOf(readTestSheets(unsure, {[asked(readTestSheets(unsure))[0]!]: treasury})), ['treasury'])
})

test('section rows set the office, group and staff category, and rows under an unknown section do not inherit the previous office', (t) => {
  const lines = [
    ['1. สำนักงานจังหวัด (2 คน)'],
    one(1),
    [null, 'กลุ่มงานบริหารทรัพยากรบุคคล'],
    one(2),
    [null, treasury],
    ['พนักงานราชการ'],
    one(3),
  ]
  for (const unknown of [['ด่านศุลกากร'], [null, 'ด่านศุลกากร']]) {
    const reading = readTestSheets(sheet([head, ...lines, unknown, one(4), one(5)]))
    t.deepEqual(unitsOf(reading), ['office', 'hr', 'treasury'])
    t.like(reading.rows[2]?.official, {personnelType: 'พนักงานราชการ', surname: 'ณ นคร'})
    t.like(listUnansweredImportQuestions(reading.table), [{value: 'ด่านศุลกากร', rows: 2}])
  }
})

test('a staff category from a section row does not carry over to the next office', (t) => {
  const {rows} = readTestSheets(sheet([head, [treasury], ['พนักงานราชการ'], one(1), ['สำนักงานจังหวัด'], one(2)]))
  t.deepEqual(
    rows.map(({present}) => present.includes('personnelType')),
    [true, false],
  )
})

test('a signature block between printed pages is not read as an office', (t) => {
  const foot = [
    [null, null, null, 'ลงชื่อ ........'],
    [null, null, null, 'หัวหน้าสำนักงานจังหวัดมุกดาหาร'],
  ]
  t.deepEqual(unitsOf(readTestSheets(sheet([[treasury], head, one(1), ...foot, [treasury], head, one(2)]))), [
    'treasury',
    'treasury',
  ])
})

test('vacancy, subtotal and signature rows are skipped with a remark, but a name starting with รวม (total) is read as a person', (t) => {
  const rows = [
    one(1, 'นิติกร'),
    [2, '- ว่าง -', null, null, null, 'นิติกร'],
    [3, null, null, null, null, 'นิติกร'],
    [4, 'ตำแหน่งว่าง', '-', '-', '-', 'นิติกร'],
    one(5, 'นิติกร'),
    [null, `รวม${treasury}`, '2 คน'],
    [null, 'ลงชื่อ', null, 'ผู้จัดทำ'],
    [null, 'นางวันเพ็ญ ทองดี'],
  ]
  const reading = readTestSheets(sheet([[treasury], [...head, 'ตำแหน่ง'], ...rows]))
  t.like(reading, {read: 2, refused: {length: 0}})
  t.deepEqual(
    reading.table.remarks
      .filter(({problem}) => problem.key.includes('.rows.'))
      .map(({problem}) => problem.values?.rows),
    ['4, 5, 6', '8', '9, 10'],
  )
  t.is(readTestRows({เลขประจำตัวประชาชน: null, คำนำหน้า: null, ชื่อ: 'รวมพร'}).refused.length, 1)
})

test('a second table on the sheet has its own order of columns and its own title', (t) => {
  const reading = readTestSheets(
    sheet([[treasury], head, one(1), ['สำนักงานจังหวัดมุกดาหาร'], head.toReversed(), one(2).toReversed()]),
  )
  t.deepEqual(
    [unitsOf(reading), births(reading)],
    [
      ['treasury', 'office'],
      ['1988-03-05', '1988-03-05'],
    ],
  )
})

test('names and dates split across several columns are joined, with or without merged heading cells', (t) => {
  const rows = [
    ['เลขบัตรประชาชน', 'ชื่อ - สกุล', null, null, 'วันเกิด', null, null, 'วันบรรจุ', 'สังกัด'],
    [null, null, null, null, 'วัน', 'เดือน', 'ปี'],
    [fakeNationalId(1), 'นาย', 'สมชาย', 'ใจดี', 5, 'มี.ค.', 2531, '1/10/2555', treasury],
  ]
  for (const merges of [
    [],
    [
      {top: 1, bottom: 2, left: 1, right: 3},
      {top: 1, bottom: 1, left: 4, right: 6},
    ],
  ])
    t.like(readTestSheets(sheet(rows, '', merges)).rows[0]?.official, {
      title: 'นาย',
      firstName: 'สมชาย',
      surname: 'ใจดี',
      birthDate: '1988-03-05',
    })
})

test('under an unknown heading, a required column is recognised by its values, an optional one needs the user’s confirmation, and a spouse’s column is ignored', (t) => {
  const table = sheet([
    ['ที่', 'บุคคล', 'รหัส', 'วันเกิด', 'วันบรรจุ', 'อยู่ที่', 'ติดต่อ', 'โทรศัพท์ (คู่สมรส)'],
    one(1, treasury, '0812345671', '0812345672'),
  ])
  const reading = readTestSheets(table)
  t.like(reading.rows[0]?.official, {
    nationalId: fakeNationalId(1),
    firstName: 'สมชาย',
    unitId: 'treasury',
    phone: null,
  })
  t.deepEqual(asked(reading), ['column:officials:ติดต่อ'])
  t.is(readTestSheets(table, {'column:officials:ติดต่อ': 'phone'}).rows[0]?.official.phone, '0812345671')
  t.false(JSON.stringify(reading.table).includes(fakeNationalId(1)), 'the page shows no whole id')
})

test('an ambiguous heading is resolved by its cell values, and ignored if they fit no meaning', (t) => {
  t.is(readTestOfficial({ประเภทบุคลากร: undefined, ประเภท: 'ลูกจ้างประจำ'}).personnelType, 'ลูกจ้างประจำ')
  t.is(readTestOfficial({ประเภทตำแหน่ง: undefined, ระดับ: 'สูง', ประเภท: 'อำนวยการ'}).positionType, 'อำนวยการ')
  t.is(readTestOfficial({สถานะ: undefined, สถานภาพ: 'โสด'}).status, 'ปฏิบัติราชการ')
})

test('all rows of a table without headings are read once its date columns are identified', (t) => {
  const table = sheet([one(1, treasury), one(2, treasury)])
  t.deepEqual(asked(readTestSheets(table)), ['column:officials:@D', 'column:officials:@E'])
  t.is(readTestSheets(table, {'column:officials:@D': 'birthDate', 'column:officials:@E': 'enteredOn'}).rows.length, 2)
})

test('when cells below an office name are empty, the import asks the user once whether they mean the office above', (t) => {
  const table = sheet([[...head, 'สังกัด'], one(1, treasury), one(2), one(3)])
  t.like(listUnansweredImportQuestions(readTestSheets(table).table), [{id: 'above:unit', rows: 2}])
  t.is(readTestSheets(table, {'above:unit': 'asAbove'}).rows.length, 3)
})

test('incomplete and hidden sheets are reported as not read, and the user can skip a sheet', (t) => {
  const whole = (name: string) => sheet([[...head, 'สังกัด'], one(1, treasury)], name)
  const lacking = sheet(
    [
      ['ชื่อ-สกุล', 'ตำแหน่ง'],
      ['นายสมชาย ใจดี', 'นิติกร'],
    ],
    'ย่อ',
  )
  const reading = readTestSheets([lacking, whole('2569'), whole('2570'), {...sheet([], 'ลับ'), hidden: true}], {
    'sheet:2569': 'unread',
  })
  t.like(reading, {read: 1, table: {sheets: ['2570']}})
  t.deepEqual(remarked(reading).slice(1), ['remark.lackingTable', 'remark.unreadSheet', 'remark.hiddenSheet'])
})

const born = (...cells: Cell[]) => buildTestSheet(...cells.map((วันเกิด) => ({วันเกิด, วันที่ดำรงตำแหน่งปัจจุบัน: undefined})))

test('a column with both day-first and month-first dates raises a question instead of mixing the formats', (t) => {
  const table = born('25/7/1984', '7/25/1984', '3/5/1990')
  t.deepEqual([births(readTestSheets(table)), asked(readTestSheets(table))], [[], ['order:birthDate']])
  t.deepEqual(births(readTestSheets(table, {'order:birthDate': 'monthFirst'})), ['1984-07-25', '1990-03-05'])
})

test('one Buddhist-era date written month first makes the import ask about ambiguous date columns, instead of assuming that they are month first too', (t) => {
  t.deepEqual(asked(readTestSheets(born('5/13/2531'))), [])
  t.deepEqual(asked(readTestRows({วันเกิด: '5/13/2531'})), ['order:positionSince'])
})

test('dates that a spreadsheet with US settings may have misread need an answer before they are imported', (t) => {
  const swapped = born('25/7/1984', {date: '1990-05-03'}, {date: '1975-06-12'})
  t.deepEqual(births(readTestSheets(swapped)), ['1984-07-25'])
  t.deepEqual(births(readTestSheets(swapped, {'swapped:birthDate': 'swapped'})), [
    '1984-07-25',
    '1990-03-05',
    '1975-12-06',
  ])
  const early = born({date: '1930-01-01'}, {date: '2018-12-26'})
  t.deepEqual(births(readTestSheets(early)), [])
  t.deepEqual(births(readTestSheets(early, {'typedBuddhist:birthDate': 'typedBuddhist'})), ['1987-01-01', '1975-12-26'])
})

test('error values, dates and corrupt text are rejected as position titles, even when stored as plain text', (t) => {
  for (const ตำแหน่ง of [
    '#N/A',
    'Err:502',
    'NULL',
    '1-ม.ค.',
    '5/1/2569',
    '"',
    {bad: 'bytes', text: 'นิติ\ufffdร'} as const,
  ])
    t.like(readTestRows({ตำแหน่ง}).problems, [{column: 'ตำแหน่ง'}])
})

test('a level is split off the end of a position title only if it really is a level', (t) => {
  const lacking = {ประเภทตำแหน่ง: undefined, ระดับ: undefined}
  for (const ตำแหน่ง of [
    'นิติกรชำนาญการพิเศษ',
    'นิติกร ชพ.',
    'นิติกร/ชำนาญการพิเศษ',
    'นิติกร (ระดับชำนาญการพิเศษ)',
    'นิติกร\nชำนาญการพิเศษ',
  ])
    t.like(readTestOfficial({...lacking, ตำแหน่ง}), {positionTitle: 'นิติกร', positionLevel: 'ชำนาญการพิเศษ'}, ตำแหน่ง)
  t.is(readTestOfficial({...lacking, ตำแหน่ง: 'เจ้าหน้าที่ห้องปฏิบัติการ'}).positionLevel, null)
  t.is(readTestOfficial({ประเภทบุคลากร: 'พนักงานราชการ', ตำแหน่ง: 'พนักงานปฏิบัติงาน'}).positionTitle, 'พนักงานปฏิบัติงาน')
  t.like(readTestRows({ตำแหน่ง: 'นิติกรปฏิบัติการ'}).warnings, [{problem: {key: 'workbook.positionTitle.otherLevel'}}])
})

test('an office outside the uploader’s scope is reported as out of scope rather than unknown, and raises no question', (t) => {
  const own = workbookTestUnits.map((unit) =>
    unit.id === 'treasury' ? unit : {...unit, barred: 'outOfReach' as const},
  )
  const reading = parseOfficialSheets([buildTestSheet({})], {units: own, today})
  t.deepEqual([reading.problems.map(({problem}) => problem.key), asked(reading)], [['listed.unit.outOfReach'], []])
})

test('the import asks the user once about a repeated unknown value, suggests the closest match first, and asks at most 50 questions', (t) => {
  const questions = (length: number, office: (at: number) => string) =>
    listUnansweredImportQuestions(
      readTestSheets(sheet([[...head, 'สังกัด'], ...Array.from({length}, (_, at) => one(at, office(at)))])).table,
    )
  for (const rows of [10, 3000]) {
    const all = questions(rows, (at) => (at % 2 ? 'สสจ.' : 'ส ส จ'))
    t.like(all, {length: 1, 0: {rows, choices: [{value: 'health'}]}})
  }
  t.is(questions(600, (at) => `ด่าน ${at}`).length, 50)
})

test('when one column, even an ignored one, seems to put the month before the day, the import asks the user about the other date columns', (t) => {
  const entered = {วันบรรจุ: {date: '2012-01-10'}, วันที่ดำรงตำแหน่งปัจจุบัน: undefined}
  const cells: Cell[] = ['25/7/1984', {date: '1990-05-03'}, {date: '1975-06-12'}]
  t.deepEqual(asked(readTestRows(...cells.map((วันเกิด) => ({...entered, วันเกิด})))), [
    'swapped:birthDate',
    'swapped:enteredOn',
  ])
  t.deepEqual(asked(readTestRows({...entered, วันเกิด: '11/9/1986', Timestamp: '12/25/2026 10:00:00'})), [
    'order:birthDate',
  ])
})

test('a position title that continues in the next row is not silently truncated', (t) => {
  const table = sheet([
    [treasury],
    [...head, 'ตำแหน่ง'],
    one(1, 'นิติกรชำนาญการ'),
    [null, null, null, null, null, 'พิเศษ'],
    one(2, 'นิติกร'),
  ])
  t.like(readTestSheets(table), {read: 2, refused: [{row: 3}]})
  const level = (continued: string) => readTestSheets(table, {continued}).rows[0]?.official.positionLevel
  t.deepEqual(['joined', 'apart'].map(level), ['ชำนาญการพิเศษ', 'ชำนาญการ'])
})

test('a position or note after a name is not included in the surname', (t) => {
  const named = (ชื่อ: string) => readTestRows({คำนำหน้า: undefined, นามสกุล: undefined, ตำแหน่ง: undefined, ชื่อ})
  t.like(named('นายสมชาย ใจดี\nนิติกร').rows[0]?.official, {surname: 'ใจดี', positionTitle: 'นิติกร'})
  t.is(named('นายสมชาย\nใจดี\nณ นคร').rows[0]?.official.surname, 'ใจดี ณ นคร')
  for (const note of ['(ช่วยราชการ)', '\nลาคลอด', ' *'])
    t.like(named(`นายสมชาย ใจดี${note}`), {rows: [{official: {surname: 'ใจดี'}}], warnings: [{column: 'นามสกุล'}]})
})

test('a section row names an office even with markers or a headcount, but a footnote or prepared-by line does not', (t) => {
  const under = (line: Cell[]) => unitsOf(readTestSheets(sheet([head, ['สำนักงานจังหวัด'], one(1), line, one(2)])))[1]
  for (const line of [
    [`* ${treasury}`],
    [`(${treasury})`],
    ['กระทรวงการคลัง', 'กรมบัญชีกลาง', treasury],
    [2, treasury, 'จำนวน', 4, 'คน'],
  ])
    t.is(under(line), 'treasury', String(line))
  t.is(under([`* ไปช่วยราชการที่${treasury}`]), 'office')
  t.is(readTestSheets(sheet([[`จัดทำโดย ${treasury}`], head, one(1)])).read, 0)
})

test('a plain heading takes precedence over a heading with a qualifier in brackets', (t) => {
  const seconded = {หน่วยงาน: undefined, กลุ่มงาน: undefined, 'หน่วยงาน (ที่ไปช่วยราชการ)': 'สำนักงานจังหวัด', สังกัด: treasury}
  t.is(readTestOfficial(seconded).unitId, 'treasury')
})

test('the staff category, and a currency unit other than baht, are recognised from the sheet’s title rows', (t) => {
  const reading = readTestSheets(
    sheet([[`รายชื่อพนักงานราชการ ${treasury}`], ['หน่วย : พันบาท'], [...head, 'เงินเดือน'], one(1, 18.5)]),
  )
  t.like(reading.rows[0]?.official, {personnelType: 'พนักงานราชการ', salary: null})
  t.true(remarked(reading).includes('remark.notBaht'))
})

type Change = (table: TableHeadingsAndRows) => TableHeadingsAndRows

const inColumn =
  (
    heading: string,
    write: (cell: string, beside: (other: string) => Cell) => Cell,
    renamed = heading,
    ...dropped: string[]
  ): Change =>
  ({headings, rows}) => {
    const isKept = (_: unknown, at: number) => !dropped.includes(headings[at]!)
    const written = (cells: Cell[]) =>
      cells.map((cell, at) =>
        headings[at] === heading && cell ? write(String(cell), (other) => cells[headings.indexOf(other)] ?? '') : cell,
      )
    return {
      headings: headings.map((each) => (each === heading ? renamed : each)).filter(isKept),
      rows: rows.map((cells) => written(cells).filter(isKept)),
    }
  }

const short: Record<string, string> = {
  ปฏิบัติการ: 'ปก.',
  ชำนาญการ: 'ชก',
  ชำนาญการพิเศษ: 'K3',
  ปฏิบัติงาน: 'ปง.',
  ชำนาญงาน: 'ชง.',
}
const writings: Record<string, Change> = {
  wholeName: inColumn(
    'ชื่อ',
    (name, beside) => `${beside('คำนำหน้า')}${name}  ${beside('นามสกุล')}`,
    'ชื่อ - สกุล',
    'คำนำหน้า',
    'นามสกุล',
  ),
  levelOnTitle: inColumn('ตำแหน่ง', (title, beside) => title + beside('ระดับ'), 'ชื่อตำแหน่ง', 'ประเภทตำแหน่ง', 'ระดับ'),
  shortLevels: inColumn('ระดับ', (level) => short[level]!),
  idAsNumber: inColumn('เลขประจำตัวประชาชน', Number, 'เลขบัตรประชาชน'),
  phoneAsNumber: inColumn('โทรศัพท์', Number, 'เบอร์โทร'),
  decimals: inColumn('เลขที่ตำแหน่ง', (number) => `${number}.0`, 'ตำแหน่งเลขที่'),
  office: inColumn('หน่วยงาน', (name) => name.replace('สำนักงาน', 'สนง.\n').replace('มุกดาหาร', ''), 'สังกัด'),
  status: inColumn('สถานะ', () => 'ปกติ'),
  reversed: ({headings, rows}) => ({headings: headings.toReversed(), rows: rows.map((cells) => cells.toReversed())}),
}
const days: Record<string, (day: string) => Cell> = {
  cell: (date) => ({date}),
  serial: (day) => daysBetween('1899-12-30', day),
  english: (day) => formatDay(day, 'en', 'long'),
  monthFirst: (day) => `${day.slice(5, 7)}/${day.slice(8)}/${day.slice(0, 4)}`,
  shortBuddhist: (day) => formatDay(day, 'th', 'numeric').replace(/\d\d(\d\d)$/, '$1'),
  shortChristian: (day) => formatDay(day, 'en', 'short').replace(/\d\d(\d\d)$/, '$1'),
}

test('any combination of layouts and cell formats gives the same officials as the clean table, after any date questions are answered', async (t) => {
  const clean = await readCleanTable(readSampleSpreadsheet('00-base.xlsx'))
  const options = {units: exampleUnits(), today}
  const officials = ({rows}: OfficialsWorkbookParseResult) => rows.map(({official}) => official)
  const right = officials(parseOfficialSheets(applyTableLayouts(clean, []), options))
  t.is(right.length, 8)
  const mixture = [
    fc.subarray([...tableLayouts]),
    fc.subarray(Object.keys(writings)),
    fc.constantFrom(...Object.keys(days)),
  ] as const
  await fc.assert(
    fc.property(...mixture, (layout, written, day) => {
      const dated = clean.rows.map((cells) => cells.map((cell) => (isDateCell(cell) ? days[day]!(cell.date) : cell)))
      const sheets = applyTableLayouts(
        written.reduce((table, name) => writings[name]!(table), {...clean, rows: dated}),
        layout,
      )
      const first = parseOfficialSheets(sheets, options)
      // The only permitted question is about date order, for a sheet whose dates do not show whether day or month comes
      // first.
      assert.deepEqual(
        asked(first).filter((id) => day !== 'monthFirst' || !id.startsWith('order:')),
        [],
      )
      const reading = parseOfficialSheets(sheets, {
        ...options,
        answers: Object.fromEntries(asked(first).map((id) => [id, day])),
      })
      assert.deepEqual([officials(reading), reading.problems], [right, []])
    }),
    {numRuns: getPropertyTestRunCount(150), seed: 2570},
  )
})
