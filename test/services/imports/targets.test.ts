// Each table is uploaded for a particular year, period or agency, called the import's target. These tests check what
// happens when the table's title or headings name a different one, such as six-month results uploaded for the
// nine-month report.
import test from 'ava'
import * as fc from 'fast-check'
import type {Cell, Sheet} from '#lib/sheets'
import {
  buildAuditImportTarget,
  type ImportAnswers,
  type ImportTableDefinition,
  type ImportTarget,
  listUnansweredImportQuestions,
  readTable,
} from '#lib/tables'

const nineMonths = {period: {from: '2026-10-01', to: '2027-06-30', round: 2}}

const sheetOf = (rows: Cell[][], name = 'Sheet1'): Sheet => ({
  name,
  from1904: false,
  rows: rows.map((cells, at) => ({row: at + 1, cells})),
})

function read(sheets: Sheet[], target: ImportTarget = nineMonths, answers: ImportAnswers = {}, fileName = '') {
  const form: ImportTableDefinition = {
    name: 'results',
    target,
    columns: [
      {field: 'name', heading: 'ตัวชี้วัด', kind: 'text', needed: true, key: true},
      {field: 'value', heading: 'ผล', fallback: ['รวม'], kind: 'number', needed: true},
    ],
  }
  const {rows, reading} = readTable(sheets, form, {answers, today: '2027-07-05', fileName})
  return {
    values: rows.map(({values}) => values.value),
    open: listUnansweredImportQuestions(reading),
    remarks: reading.remarks,
  }
}

const plain = [
  ['ตัวชี้วัด', 'ผล'],
  ['การเบิกจ่าย', 80],
]
const isAsked = (title: string, target: ImportTarget = nineMonths) =>
  read([sheetOf([[title], ...plain])], target).open.length > 0
const withColumns = (...headings: string[]) => [
  sheetOf([
    ['ตัวชี้วัด', ...headings],
    ['การเบิกจ่าย', ...headings.map((_, at) => 10 * (at + 1))],
  ]),
]

const seeded = {seed: 2570, numRuns: 300}
const ends = {
  3: ['2026-12-31', '31', 'ธ.ค.', 'ธันวาคม', 'Dec', 12],
  6: ['2027-03-31', '31', 'มี.ค.', 'มีนาคม', 'March', 3],
  9: ['2027-06-30', '30', 'มิ.ย.', 'มิถุนายน', 'Jun', 6],
  12: ['2027-09-30', '30', 'ก.ย.', 'กันยายน', 'September', 9],
} as const
type Months = keyof typeof ends
const lengths = fc.constantFrom<Months>(3, 6, 9, 12)

function spellings(months: Months): string[] {
  const [, day, short, long, english, month] = ends[months]
  const year = months === 3 ? 2569 : 2570
  return [
    `รอบ ${months} เดือน`,
    `(${months}เดือน)`,
    `${months} months`,
    `ไตรมาสที่ ${months / 3}`,
    `Q${months / 3}/2570`,
    `ณ วันที่ ${day} ${long} พ.ศ. ${year}`,
    `ณ ${day}/${month}/${year}`,
    `ต.ค. 69 – ${short} ${year - 2500}`,
    `ต.ค.-${short}`,
    `1 ตุลาคม 2569 ถึง ${day} ${long} ${year}`,
    `Oct 2026 - ${english} ${year - 543}`,
  ]
}

const inThaiDigits = (text: string) => text.replace(/\d/g, (digit) => '๐๑๒๓๔๕๖๗๘๙'[Number(digit)] ?? '')
const spelling = fc.tuple(fc.nat(10), fc.boolean()).map(
  ([way, isThai]) =>
    (months: Months) =>
      (isThai ? inThaiDigits : String)(spellings(months)[way] ?? ''),
)
const targetOf = (months: Months) => ({period: {from: '2026-10-01', to: ends[months][0]}})

test('the import asks for confirmation only if the table’s title names a period other than the one being imported, in any notation', async (t) => {
  for (const [written, sentFor, spell] of await fc.sample(fc.tuple(lengths, lengths, spelling), seeded))
    t.is(
      isAsked(`รายงานผล ${spell(written)}`, targetOf(sentFor)),
      written !== sentFor,
      `${spell(written)} for ${sentFor}`,
    )
})

test('among columns for several periods in any order, the column for the target period is read', async (t) => {
  const orders = fc.shuffledSubarray<Months>([3, 6, 9, 12], {minLength: 1})
  for (const [order, sentFor, spell] of await fc.sample(fc.tuple(orders, lengths, spelling), seeded)) {
    const headings = order.map((months) => `ผล ${spell(months)}`)
    const {values, open} = read(withColumns(...headings), targetOf(sentFor))
    const at = order.indexOf(sentFor)
    t.deepEqual([values, open.length > 0], at < 0 ? [[], true] : [[String(10 * (at + 1))], false], headings.join())
  }
})

test('whatever a table’s title says, the import either reads the table or asks the user exactly one question', async (t) => {
  const parts = fc.oneof(fc.constantFrom(...spellings(6), 'ปี', 'พ.ศ.', '-', '/', '31/13/2570', 'ครั้งที่'), fc.string())
  for (const words of await fc.sample(fc.array(parts, {maxLength: 40}), seeded)) {
    const {values, open} = read([sheetOf([[`รายงาน ${words.join(' ')}`], ...plain])])
    t.is(values.length + open.length, 1, words.join(' '))
  }
})

test('a table’s preparation date and the years of cited laws and orders raise no question about its period', (t) => {
  const harmless = [
    'ข้อมูล ณ วันที่ 12 มกราคม 2569',
    'ตามระเบียบสำนักนายกรัฐมนตรี พ.ศ. 2555',
    'แนบท้ายคำสั่งที่ 12/2569 ลงวันที่ 30 กันยายน 2569',
    'ตามหลักเกณฑ์ที่ ก.พ. กำหนด',
    'เปรียบเทียบปี 2569 กับปี 2570',
  ]
  t.deepEqual(
    harmless.filter((title) => isAsked(title)),
    [],
  )
  t.true(isAsked('ปีงบประมาณ 69'))
  t.true(isAsked('ต.ค. 2568 - มิ.ย. 2569', {fiscalYear: 2570}))
})

test('a title naming an agency whose name merely contains the expected agency’s name is treated as naming a different agency', (t) => {
  const agency = {name: 'สหกรณ์จังหวัด', own: ['สหกรณ์จังหวัด'], others: ['เกษตรและสหกรณ์จังหวัด']}
  t.true(isAsked('สนง.เกษตรและสหกรณ์จังหวัด', {agency}))
  t.false(isAsked('สนง.สหกรณ์จังหวัด', {agency}))
})

test('when the second heading row names periods, the column for the period being imported is read', (t) => {
  const rows = [
    ['ตัวชี้วัด', 'ผล'],
    [null, '6 เดือน', '9 เดือน', '12 เดือน'],
    ['การเบิกจ่าย', 10, 20, 30],
  ]
  t.like(read([sheetOf(rows)]), {values: ['20'], open: {length: 0}})
})

test('an exactly matching heading takes priority over a heading that names a period', (t) => {
  t.deepEqual(read(withColumns('ผล 9 เดือน', 'รวม')).values, ['20'])
})

test('among columns for numbered rounds, the column with the target round’s number is read', (t) => {
  t.deepEqual(read(withColumns('ผลรอบที่ 1', 'ผลรอบที่ 2', 'ผลรอบที่ 3')).values, ['20'])
})

test('the sheet for the period being imported is read, and a sheet for another period is held back until the user decides on it', (t) => {
  const sheets = [sheetOf(plain, '6 เดือน'), sheetOf([plain[0]!, ['การเบิกจ่าย', 95]], '9 เดือน')]
  t.like(read(sheets), {values: ['95'], open: [{id: 'target:6 เดือน:1'}]})
  t.like(read(sheets, nineMonths, {'target:6 เดือน:1': 'unread'}), {values: ['95'], open: {length: 0}})
})

test('a file name that mentions another period needs confirmation, unless the table itself names the period being imported', (t) => {
  const questions = (sheets: Sheet[], name: string) => read(sheets, nineMonths, {}, name).open.length
  t.is(questions([sheetOf(plain)], 'ผล_รอบ_6_เดือน.xlsx'), 1)
  t.is(questions([sheetOf([['ปีงบประมาณ 2570'], ...plain])], 'ผลรอบ 6 เดือน.xlsx'), 1)
  t.is(questions([sheetOf(plain)], 'ผลรอบ 9 เดือน 2569.xlsx'), 1)
  t.is(questions([sheetOf(plain)], 'ผลรอบ 9 เดือน 2570 (2).xlsx'), 0)
  t.is(questions(withColumns('ผล 6 เดือน', 'ผล 9 เดือน'), 'ผลรอบ 6 เดือน.xlsx'), 0)
})

test('the import asks for confirmation if a year column has the same value in every row and that is not the year being imported', (t) => {
  const questions = (year: number) =>
    read([
      sheetOf([
        ['ตัวชี้วัด', 'ผล', 'ปีงบประมาณ'],
        ['การเบิกจ่าย', 80, year],
      ]),
    ]).open.length
  t.deepEqual([questions(2569), questions(2570)], [1, 0])
})

test('a table titled with one month needs confirmation when imported as half-year totals, but not as cumulative results up to that month', (t) => {
  const halfYear = {period: {from: '2026-10-01', to: '2027-03-31'}}
  t.true(isAsked('ประจำเดือนมีนาคม 2570', halfYear))
  t.false(isAsked('ประจำเดือนตุลาคม 2569 - มีนาคม 2570', halfYear))
  t.false(isAsked('ประจำเดือนมิถุนายน 2570'))
})

test('an import for an audit accepts a table titled with the year in the import’s name, or by default with the audit’s year or the year before', (t) => {
  const askedYears = (name?: string) =>
    [2568, 2569, 2570].filter((year) => isAsked(`ปีงบประมาณ ${year}`, buildAuditImportTarget(2570, name)))
  t.deepEqual(askedYears(), [2568])
  t.deepEqual(askedYears('รายการจ่ายเงิน ต.ค. 2569 – มี.ค. 2570'), [2568, 2569])
  t.deepEqual(askedYears('รายการจ่ายเงิน ปี 2568'), [2569, 2570])
})

const april = {'column:results:ทำได้6เดือน': 'value', 'column:results:ทำได้9เดือน': 'unread'}

test('the column for the period being imported is read, even if the user chose another period’s column in an earlier import', (t) => {
  t.deepEqual(read(withColumns('ทำได้ 6 เดือน', 'ทำได้ 9 เดือน'), nineMonths, april).values, ['20'])
})

test('a column choice remembered from another period needs confirmation, which applies to the current file only', (t) => {
  const sheets = withColumns('ทำได้ 6 เดือน')
  const [question] = read(sheets, nineMonths, april).open
  t.like(question, {asks: {key: 'table.ask.otherHeading'}, lasting: undefined})
  const confirmed = read(sheets, nineMonths, {...april, [question!.id]: 'value'})
  t.like(confirmed, {values: ['10'], remarks: [{problem: {key: 'table.remark.otherTarget'}}]})
})

test('a remembered column choice must be confirmed again if another heading differs from that column’s heading only by a number', (t) => {
  const answers = {'column:results:ทำได้1': 'value'}
  t.is(read(withColumns('ทำได้ 1', 'ทำได้ 2'), nineMonths, answers).open.length, 2)
  t.deepEqual(read(withColumns('ทำได้ 1', 'เป้า'), nineMonths, answers).values, ['10'])
})
