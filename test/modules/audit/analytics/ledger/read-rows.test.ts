import test from 'ava'
import * as fc from 'fast-check'
import {type Cell, type MergedRange, unpackRows} from '#lib/sheets'
import {listUnansweredImportQuestions} from '#lib/tables'
import {getNormalBalanceSide} from '#modules/audit/analytics/analysis/balances.ts'
import {listExpectedLedgerFields} from '#modules/audit/analytics/analysis/cells.ts'
import {createLedgerAccumulator} from '#modules/audit/analytics/ledger/ledger.job.ts'
import type {LedgerKind} from '#modules/audit/analytics/ledger/ledger.ts'
import {type ParsedLedgerRow, parseLedgerRows} from '#modules/audit/analytics/ledger/read-rows.ts'
import {formatBaht, readLedgerAmount, thaiDigits} from '#thai'

const read = (kind: LedgerKind, ...lines: Cell[][]) => readMerged(kind, [], lines)

/**
 * Reads a ledger with two header rows. The heading at column `left` spans two columns, and every other heading spans
 * both rows.
 */
function readGrouped(kind: LedgerKind, left: number, ...lines: Cell[][]) {
  const merges = [...(lines[0] ?? []).keys()]
    .filter((at) => at !== left + 1)
    .map((at) => ({top: 1, left: at, ...(at === left ? {bottom: 1, right: at + 1} : {bottom: 2, right: at})}))
  return readMerged(kind, merges, lines)
}

function readMerged(kind: LedgerKind, merges: MergedRange[], lines: Cell[][]) {
  const sheet = {name: 'ก', from1904: false, merges, rows: lines.map((cells, at) => ({row: at + 1, cells}))}
  const all = parseLedgerRows([sheet], {kind, answers: {}, today: '2027-01-15'})
  const tallied = createLedgerAccumulator('', all)
  const rows = all.pieces.flatMap((piece) => unpackRows<ParsedLedgerRow>(piece)).map(tallied.add)
  const remarks = tallied.remarks().map(({problem}) => problem.key)
  const carried = all.reading.remarks.find(({problem}) => problem.key === 'ledger.remark.carried')?.problem.values
  return {rows, remarks, carried, asked: listUnansweredImportQuestions(all.reading), ...tallied.figures()}
}

test('an amount is parsed identically in all accounting notations', async (t) => {
  await fc.assert(
    fc.property(fc.integer({min: 1, max: 99_999_999_999_999}), (satang) => {
      const text = formatBaht(satang)
      for (const written of [satang / 100, text, thaiDigits(text), `${text} บาท`, `${text} Dr`])
        t.is(readLedgerAmount(written), satang)
      for (const written of [-satang / 100, `-${text}`, `(${text})`, `${text}-`, `${text} Cr`, `−${text}`])
        t.is(readLedgerAmount(written), -satang)
    }),
    {seed: 2570, numRuns: 200},
  )
  t.deepEqual(['1,250.-', 0.1 + 0.2, 1.005, '33.333333', '(0.00)'].map(readLedgerAmount), [125_000, 30, 101, 3333, 0])
  for (const written of ['1.250', '12,34', 'ห้าร้อย', '--5', '(5', '()', 1e12]) t.is(readLedgerAmount(written), null)
})

test('a trial balance with bracketed credits is read without its title and total rows', (t) => {
  const {rows, total, remarks, asked} = read(
    'trialBalance',
    ['รายงานงบทดลองหน่วยเบิกจ่ายรายเดือน'],
    ['บัญชีแยกประเภท', 'ชื่อบัญชีแยกประเภท', 'ยอดยกมา', 'เดบิต', 'เครดิต', 'ยอดยกไป'],
    [1101010101, 'เงินสดในมือ', '1,000.00', '500.00', '(200.00)', '1,300.00'],
    [2101010102, 'เจ้าหนี้การค้า', '(1,000.00)', '200.00', '(500.00)', '(1,300.00)'],
    [null, 'รวม', 0, 700, -700, 0],
  )
  t.like(rows, [
    {account: '1101010101', description: 'เงินสดในมือ', opening: 100_000, debit: 50_000, credit: 20_000, amount: 130_000},
    {place: 4, opening: -100_000, credit: 50_000, amount: -130_000},
  ])
  t.deepEqual([rows.length, total, remarks, asked], [2, 70_000, ['ledger.remark.turned.credit'], []])
})

test('separate debit and credit balance columns are combined, and unequal totals cause a warning', (t) => {
  const {rows, remarks, fields} = read(
    'trialBalance',
    ['รหัสบัญชี', 'ชื่อบัญชี', 'ยอดยกมา', null, 'ระหว่างงวด', null, 'ยอดยกไป', null],
    [null, null, 'เดบิต', 'เครดิต', 'เดบิต', 'เครดิต', 'เดบิต', 'เครดิต'],
    ['1101', 'เงินสด', 1000, null, 500, 200, 1300, null],
    ['2101', 'เจ้าหนี้', '-', 1000, 200, 400, null, 1200],
  )
  t.like(rows, [
    {opening: 100_000, debit: 50_000, amount: 130_000},
    {opening: -100_000, credit: 40_000, amount: -120_000},
  ])
  t.deepEqual(JSON.parse(fields), ['account', 'description', 'opening', 'debit', 'credit', 'amount'])
  t.deepEqual(remarks, ['ledger.remark.uneven'])
})

test('each type of ledger is recognised by its usual column headings', (t) => {
  const first = (kind: LedgerKind, ...lines: Cell[][]) => read(kind, ...lines).rows[0]
  t.like(
    first(
      'contracts',
      [
        'เลขที่โครงการ',
        'ชื่อโครงการ',
        'วงเงินงบประมาณ',
        'ผู้ชนะการเสนอราคา',
        'ราคาที่ตกลงซื้อหรือจ้าง',
        'เลขที่สัญญา/ใบสั่งซื้อ',
        'วันที่ทำสัญญา',
      ],
      [69107012345, 'ซื้อครุภัณฑ์', 500_000, 'หจก. ริมโขง', 498_000, '12/2570', '5 ต.ค. 69'],
    ),
    {reference: '69107012345', party: 'หจก. ริมโขง', amount: 49_800_000, number: '12/2570', day: '2026-10-05'},
  )
  t.like(
    first(
      'advances',
      ['สัญญายืมเลขที่', 'วันที่ยืม', 'ชื่อผู้ยืม', 'จำนวนเงินยืม', 'วันครบกำหนด', 'คงค้าง'],
      ['3/2570', '05.10.2026', 'นายสมชาย ใจดี', 9000, '04.11.2026', 2500],
    ),
    {number: '3/2570', dueOn: '2026-11-04', amount: 250_000},
  )
  t.like(
    first(
      'fuel',
      ['ว/ด/ป', 'เล่มที่/เลขที่', 'หมายเลขทะเบียน', 'จำนวนลิตร', 'เป็นเงิน'],
      ['5/10/2569', '4/151', 'กข 1234', 40, 1320],
    ),
    {number: '4/151', party: 'กข 1234', amount: 132_000},
  )
  t.like(first('vouchers', ['วันที่', 'เลขที่ใบสำคัญ', 'เดบิต', 'เครดิต'], ['5/10/2569', 'JV-1', null, 70]), {amount: -7000})
})

const head = ['เลขที่เอกสาร', 'วันที่', 'ผู้ขาย', 'จำนวนเงิน']

test('a row with an unreadable cell stays in the population and keeps the cell’s original text', (t) => {
  const {rows, total, unreadCount} = read(
    'payments',
    head,
    ['1', '5/10/2569', 'ก', 100],
    ['3.6E+11', '31/9/2569', 'ข', 200],
    ['3', '6/10/2569', 'ค', {bad: 'error', text: '#REF!'}],
    ['4', '6/10/2569', 'ง', 'ยกเลิก'],
  )
  t.deepEqual(
    rows.map(({unread}) => JSON.parse(unread ?? 'null')),
    [null, {day: '31/9/2569', number: '3.6E+11'}, {amount: '#REF!'}, {amount: 'ยกเลิก'}],
  )
  t.deepEqual([total, unreadCount], [30_000, 3])
})

test('different spellings of one payee’s name are assigned the same payee number (`partyNo`)', (t) => {
  const names = ['หจก. ริมโขง การค้า', 'ห้างหุ้นส่วนจำกัด ริมโขงการค้า', 'บริษัท มุกดา จำกัด', 'บจก.มุกดา', 'มุกดาวัสดุ']
  const {rows} = read('payments', head, ...names.map((name, at) => [at, '5/10/2569', name, 100]))
  t.deepEqual(
    rows.map(({partyNo}) => partyNo),
    [1, 1, 2, 2, 3],
  )
})

test('if a ledger has no positive payment, its negative amounts are converted to positive; otherwise all signs are preserved', (t) => {
  const amounts = (...all: number[]) =>
    read('payments', head, ...all.map((amount, at) => [at, '5/10/2569', 'ก', amount])).rows.map(({amount}) => amount)
  t.deepEqual(amounts(-5, 0, -7), [500, 0, 700])
  t.deepEqual(amounts(-5, 7), [-500, 700])
})

test('a voucher’s continuation lines without a number and date inherit both from the first line', (t) => {
  for (const code of ['1101010101', null]) {
    const {rows, remarks, carried} = read(
      'vouchers',
      ['วันที่', 'เลขที่ใบสำคัญ', 'รหัสบัญชี', 'รายการ', 'เดบิต', 'เครดิต'],
      ['1/10/2568', 'JV69-001', code, 'ค่าวัสดุ', 1000, null],
      [null, null, code, 'เงินสด', null, 1000],
      ['2/10/2568', null, code, 'ค่าวัสดุ', 700, null],
      [null, null, code, 'เงินสด', null, 700],
      [null, null, null, 'ยอดยกไป', 1700, 1700],
    )
    t.deepEqual(
      rows.map(({number, day}) => [number, day]),
      [...Array(2).fill(['JV69-001', '2025-10-01']), ...Array(2).fill([null, '2025-10-02'])],
    )
    t.deepEqual([remarks, carried], [['ledger.remark.derived'], {rows: 2}])
  }
})

test('subtotal rows are skipped, but an ordinary amount without a date, number or payee is kept as a row', (t) => {
  const payments = read(
    'payments',
    ['วันที่', 'เลขที่', 'ผู้รับเงิน', 'รายการ', 'จำนวนเงิน'],
    ['1/10/2568', 1, 'รวมช่าง', null, 100],
    [null, null, null, 'ค่าขนส่ง', 20],
    ['รวมเดือน ตุลาคม 2568', null, null, null, 120],
    [null, 2, 'รวมช่าง', null, 3],
    [null, null, 'รวมเดือนพฤศจิกายน', null, 3],
    [null, null, null, 'หนึ่งร้อยยี่สิบสามบาทถ้วน', 123],
    [null, null, null, null, 123],
  )
  t.deepEqual([payments.rowCount, payments.total], [3, 123_00])
  const balances = read(
    'trialBalance',
    ['รหัสบัญชี', 'ชื่อบัญชี', 'ยอดยกมา', 'เดบิต', 'เครดิต', 'ยอดยกไป'],
    [1101010101, 'เงินสด', 0, 500, 0, 500],
    [null, 'รวมสินทรัพย์', 0, 500, 0, 500],
    [2101010102, 'เจ้าหนี้', 0, 0, 500, -500],
    ['รวมหนี้สิน', null, 0, 0, 500, -500],
  )
  t.deepEqual([balances.rowCount, balances.total], [2, 500_00])
})

test('in a ledger of cash advances, a row’s date is the date of the advance and not the date of its repayment', (t) => {
  const {rows, asked} = readGrouped(
    'advances',
    4,
    ['วัน เดือน ปี', 'สัญญายืมเลขที่', 'ชื่อผู้ยืม', 'จำนวนเงิน', 'การส่งใช้', null, 'คงค้าง'],
    [null, null, null, null, 'วันที่', 'เงินสด', null],
    ['3/11/2568', '1/2569', 'นายสมชาย ใจดี', 12000, '18/11/2568', 2000, 10000],
  )
  t.like(rows, [{day: '2025-11-03', amount: 10_000_00}])
  t.deepEqual(asked, [])
})

test('a fuel slip’s number combines its book number and its slip number', (t) => {
  const {rows, asked} = readGrouped(
    'fuel',
    1,
    ['วัน เดือน ปี', 'ใบสั่งจ่ายน้ำมัน', null, 'หมายเลขทะเบียนรถ', 'จำนวนเงิน (บาท)'],
    [null, 'เล่มที่', 'เลขที่', null, null],
    ['1/10/2568', 12, 1, 'กข 1234', 1280],
    ['3/11/2568', 13, 1, 'กข 1234', 1600],
  )
  t.deepEqual([rows.map(({number}) => number), asked], [['12/1', '13/1'], []])
})

test('an account is treated as accumulated depreciation wherever the abbreviation appears in its name', (t) => {
  for (const name of ['คสส-ครุภัณฑ์', 'อาคารพักอาศัย-คสส.', 'คตส-โปรแกรมคอมพิวเตอร์'])
    t.is(getNormalBalanceSide('1205010103', name), -1)
  t.is(getNormalBalanceSide('1205010101', 'อาคารพักอาศัย'), 1)
})

test('the outstanding amount is not required in an advances ledger, because a repaid advance has none', (t) => {
  t.deepEqual(listExpectedLedgerFields({kind: 'advances', fields: ['day', 'party', 'amount']}), ['day', 'party'])
})
