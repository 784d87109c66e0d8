import test from 'ava'
import type {Cell} from '#lib/sheets'
import {type ImportAnswers, type ImportTableDefinition, listUnansweredImportQuestions, readTable} from '#lib/tables'
import {buildLedgerImportDefinition} from '#modules/audit/analytics/ledger/ledger-form.ts'
import {buildPersonnelImportFormat} from '#modules/personnel/workbook/officials-form.ts'
import {isReusableAnswer} from '#services/imports/answer/answer.ts'

const today = '2027-01-15'

function read(form: ImportTableDefinition, lines: Cell[][], answers: ImportAnswers = {}) {
  const sheet = {name: 'ก', from1904: false, rows: lines.map((cells, at) => ({row: at + 1, cells}))}
  const {reading, rows} = readTable([sheet], form, {answers, today})
  const open = listUnansweredImportQuestions(reading)
  return {open, columns: open.map(({column}) => column), values: rows[0]?.values, problems: reading.problems}
}

const contracts = buildLedgerImportDefinition('contracts') as ImportTableDefinition
const payments = buildLedgerImportDefinition('payments') as ImportTableDefinition

test('in a file from the e-GP procurement system, the amount is read from the contract’s column and not from the project total', (t) => {
  const {columns, values} = read(contracts, [
    [
      'รหัสโครงการ',
      'ชื่อโครงการจัดซื้อจัดจ้าง',
      'วงเงินงบประมาณ (บาท)',
      'ราคากลาง (บาท)',
      'ราคาที่ตกลงซื้อ / จ้าง ซึ่งรวมทุกสัญญาในโครงการ (บาท)',
      'วันที่ลงนามในสัญญา',
      'วงเงินงบประมาณในสัญญา (บาท)',
    ],
    ['68010000001', 'ซื้อกระดาษ', 9000, 8000, 7000, '2/12/2568', 1500],
  ])
  t.deepEqual(columns, [])
  t.like(values, {amount: '1500', description: 'ซื้อกระดาษ'})
})

test('if two columns could be the amount, the import asks about only those two, and one answer resolves both', (t) => {
  const pairs = [
    [contracts, 'ราคาตกลงซื้อ/จ้าง', 'งบสัญญา(บาท)'],
    [contracts, 'ราคาที่ตกลง', 'มูลค่างานตามสัญญา'],
    [payments, 'จำนวนเงิน', 'ยอดสุทธิ'],
    [payments, 'จำนวนเงิน', 'จำนวนเงิน (หลังหักภาษี)'],
    [payments, 'ยอดขอเบิก', 'ยอดเงินที่โอนจริง'],
  ] as const
  for (const [form, one, other] of pairs) {
    const lines = [
      ['วันที่', 'ปีงบประมาณ', one, other],
      ['2/12/2568', 2569, 700, 150],
    ]
    const {open, columns, values, problems} = read(form, lines)
    t.deepEqual(columns, [one, other])
    t.is(values, undefined)
    t.like(problems, [{problem: {key: 'workbook.heading.rivals', values: {names: `“${one}”, “${other}”`}}}])
    for (const [at, {id}] of open.entries())
      t.like(read(form, lines, {[id]: 'amount'}), {columns: {length: 0}, values: {amount: ['700', '150'][at]}})
  }
})

test('the user’s mapping of a column that already has a standard heading applies to that file only, and is not remembered for later imports', (t) => {
  const {open} = read(payments, [
    ['วันที่', 'จำนวนเงิน', 'ยอดสุทธิ'],
    ['2/12/2568', 700, 150],
  ])
  t.deepEqual(open.map(isReusableAnswer), [false, true])
})

test('the import asks which column to use when two common headings match the same field, in any table', (t) => {
  const days = [
    ['วันที่เอกสาร', 'วันที่จ่าย', 'จำนวนเงิน'],
    ['2/12/2568', '9/12/2568', 700],
  ]
  t.deepEqual(read(payments, days).columns, ['วันที่เอกสาร', 'วันที่จ่าย'])
  const officials = buildPersonnelImportFormat([], today) as ImportTableDefinition
  const optional = {...officials, columns: officials.columns.map((column) => ({...column, needed: false}))}
  const {columns, values} = read(optional, [
    ['ชื่อ', 'นามสกุล', 'เงินเดือน', 'อัตราเงินเดือน', 'วุฒิ', 'ระดับการศึกษา'],
    ['สมชาย', 'ใจดี', 21_180, 22_000, 'ศศ.บ.', 'ปริญญาตรี'],
  ])
  t.deepEqual(columns, ['เงินเดือน', 'อัตราเงินเดือน', 'วุฒิ', 'ระดับการศึกษา'])
  t.is(values?.salary, undefined)
})

test('an empty column, a tax column, or a loan amount beside the outstanding balance does not make the amount ambiguous', (t) => {
  const paid = [
    ['วันที่', 'จำนวนเงิน', 'ยอดสุทธิ', 'จำนวนเงินภาษี'],
    ['2/12/2568', 700, null, 7],
  ]
  t.like(read(payments, paid), {columns: {length: 0}, values: {amount: '700'}})
  const lent = [
    ['วันที่', 'จำนวนเงินยืม', 'คงค้าง'],
    ['2/12/2568', 700, 150],
  ]
  t.like(read(buildLedgerImportDefinition('advances') as ImportTableDefinition, lent), {
    columns: {length: 0},
    values: {amount: '150'},
  })
})
