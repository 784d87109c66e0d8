import test from 'ava'
import {type Cell, unpackRows} from '#lib/sheets'
import {type ImportAnswers, listUnansweredImportQuestions} from '#lib/tables'
import {createLedgerAccumulator} from '#modules/audit/analytics/ledger/ledger.job.ts'
import type {LedgerKind} from '#modules/audit/analytics/ledger/ledger.ts'
import {type ParsedLedgerRow, parseLedgerRows} from '#modules/audit/analytics/ledger/read-rows.ts'

function read(kind: LedgerKind, lines: Cell[][], answers: ImportAnswers = {}) {
  const sheet = {name: 'ก', from1904: false, merges: [], rows: lines.map((cells, at) => ({row: at + 1, cells}))}
  const all = parseLedgerRows([sheet], {kind, answers, today: '2027-01-15'})
  const tallied = createLedgerAccumulator('', all)
  const rows = all.pieces.flatMap((piece) => unpackRows<ParsedLedgerRow>(piece)).map(tallied.add)
  const remark = (name: string) =>
    all.reading.remarks.find(({problem}) => problem.key === `ledger.remark.marks.${name}`)?.problem.values
  const baht = rows.map(({amount}) => amount && amount / 100)
  return {rows, baht, remark, asked: listUnansweredImportQuestions(all.reading), ...tallied.figures()}
}

/** Builds a table whose rows have a number and a date before the given cells. */
const table = (headings: string[], ...rows: Cell[][]): Cell[][] => [
  ['เลขที่เอกสาร', 'วันที่', ...headings],
  ...rows.map((cells, at) => [`JV-${at}`, '5/10/2569', ...cells]),
]
const marked = (...rows: Cell[][]) => table(['D/C', 'จำนวนเงิน'], ...rows)

test('a column of marks gives each amount its sign, under the usual headings and with the usual marks', (t) => {
  for (const [heading, debit, credit] of [
    ['S/H', 'S', 'H'],
    ['D/C Ind.', 'd', 'c'],
    ['Dr./Cr.', 'Dr.', 'CR'],
    ['Debit/Credit Indicator', 'Debit', 'Credit'],
    ['เดบิต/เครดิต', 'เดบิต', 'เครดิต'],
    ['ตัวบ่งชี้เดบิท/เครดิท', 'S - เดบิท', 'H - เครดิท'],
    ['SHKZG', 'S', 'H'],
    ['PK', 40, 50],
    ['คีย์ผ่านรายการ', '๒๑', '31'],
  ] as const) {
    const lines = table([heading, 'จำนวนเงิน'], [debit, 1000], [credit, 1000], [debit, 500])
    t.like(read('payments', lines), {baht: [1000, -1000, 500], total: 500_00, asked: []}, heading)
    t.like(read('vouchers', lines), {baht: [1000, -1000, 500], total: 1500_00, asked: []}, heading)
    const bare = lines.map((cells) => cells.slice(2))
    t.deepEqual(read('payments', bare).baht, [1000, -1000, 500], heading)
  }
})

test('vouchers with marks have the same rows, total and hash as with debit and credit columns', (t) => {
  for (const amounts of [
    [1000, 1000, 500, 300],
    [1000, -1000, 500, -300],
    [1000, 1000, -500, -300],
    [1000, 'ยกเลิก', 0, 300],
  ]) {
    const withMarks = read('vouchers', marked(...amounts.map((amount, at) => [at % 2 ? 'H' : 'S', amount])))
    const inColumns = amounts.map((amount, at) => (at % 2 ? [null, amount] : [amount, null]))
    const {fields, total, rowsHash, unreadCount, baht} = read('vouchers', table(['เดบิต', 'เครดิต'], ...inColumns))
    t.like(withMarks, {fields, total, rowsHash, unreadCount, baht}, amounts.join())
  }
})

test('a minus sign repeats the mark if most credits have one, and is otherwise a reversal whose row is named', (t) => {
  const signed = read('payments', marked(['S', 900], ['H', -100], ['H', '200.00-'], ['H', 50]))
  t.deepEqual([signed.baht, signed.remark('reversed')?.rows], [[900, -100, -200, 50], '5'])
  const plain = read('payments', marked(['S', 900], ['S', -30], ['H', 100], ['H', 200], ['H', -50]))
  t.deepEqual([plain.baht, plain.remark('reversed')?.rows], [[900, -30, -100, -200, 50], '3, 6'])
})

test('payments that are mostly credits are positive, but a credit balance in a trial balance stays negative', (t) => {
  const payments = read('payments', marked(['H', 1000], ['H', 300], ['S', 300]))
  t.deepEqual([payments.baht, payments.remark('netCredit')?.net], [[1000, 300, -300], 1000_00])
  const balances = [
    ['รหัสบัญชี', 'ชื่อบัญชี', 'ยอดยกไป', 'Dr/Cr'],
    ['1101', 'เงินสด', 100, 'Dr'],
    ['2101', 'เจ้าหนี้', 700, 'Cr'],
  ]
  t.deepEqual(read('trialBalance', balances).baht, [100, -700])
})

test('an amount with an empty or unknown mark counts in no total, and a remark names its row and the cause', (t) => {
  const lines = marked(['S', 1000], [null, 200], ['X', 30], [null, 0], ['H', 400])
  const {baht, total, rows, remark} = read('payments', lines)
  t.deepEqual([baht, total], [[1000, null, null, 0, -400], 600_00])
  t.deepEqual(
    [remark('blank'), remark('unknown')],
    [
      {count: 1, rows: '3'},
      {count: 1, rows: '4', marks: 'X'},
    ],
  )
  t.is(rows[2]?.unread, '{"amount":"30 (X)"}')
  t.like(read('vouchers', lines), {total: 1000_00, unreadCount: 2})
})

test('totals are left out with or without a mark', (t) => {
  const totals = [
    [null, null, 'S', 1500],
    [null, null, 'เครดิต', 1000, 'รวมทั้งเดือน'],
    ['รวมเดบิต', null, 'S', 1500],
    [null, null, 'รวม', 500],
    ['รวมทั้งสิ้น', null, null, 500],
  ]
  const lines = [...table(['D/C', 'จำนวนเงิน', 'รายการ'], ['S', 1000], ['H', 1000], ['S', 500]), ...totals]
  for (const kind of ['payments', 'vouchers'] as const) t.deepEqual(read(kind, lines).baht, [1000, -1000, 500])
})

test('marks under an unknown heading, and amounts under a heading of marks, are asked about', (t) => {
  const lines = table(['ประเภท', 'จำนวนเงิน'], ['S', 1000], ['H', 400])
  const [{id = ''} = {}] = read('payments', lines).asked
  t.is(read('payments', lines, {[id]: 'side'}).total, 600_00)
  t.is(read('payments', lines, {[id]: 'unread'}).total, 1400_00)
  t.is(read('payments', table(['Dr/Cr', 'จำนวนเงิน'], [1000, 1000], [-400, 400])).asked.length, 1)
})

test('vouchers with debit and credit columns ignore a column of marks', (t) => {
  const lines = table(['D/C', 'เดบิต', 'เครดิต', 'จำนวนเงิน'], ['S', 70, null, 70], [null, null, 70, -70])
  t.like(read('vouchers', lines), {baht: [70, -70], unreadCount: 0})
})

test('an advance is a debit even if the credits are larger', (t) => {
  t.deepEqual(read('advances', marked(['S', 1000], ['H', 3000], ['S', 500])).baht, [1000, -3000, 500])
})
