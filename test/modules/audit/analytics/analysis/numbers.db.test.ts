import test from 'ava'
import * as fc from 'fast-check'
import type {AnalysisParameters, LedgerTestKind} from '#modules/audit/analytics/analysis/analysis.ts'
import {allocateNumericLedger} from '#modules/audit/analytics/analysis/book.ts'
import {createDocumentNumberParser, tokeniseDocumentNumber} from '#modules/audit/analytics/analysis/document-number.ts'
import {numberGapsTest} from '#modules/audit/analytics/analysis/numbers.ts'
import {runLedgerAnalyses} from '#modules/audit/analytics/analysis/outcome.ts'
import {setUpEngagementWithLedger} from '../../../../support/modules/audit/analysis.ts'
import type {TestLedgerRow} from '../../../../support/modules/audit/ledgers.ts'

async function missingIn(numbers: string[]) {
  const book = allocateNumericLedger(numbers.length, ['series', 'serial'])
  createDocumentNumberParser()(numbers.map(tokeniseDocumentNumber), (index, series, serial) => {
    book.series[index + 1] = series
    book.serial[index + 1] = serial
  })
  return Array.from(
    (await numberGapsTest.find(book, {longest: 100} as AnalysisParameters)).hits,
    ({note}) => note?.count,
  )
}
const upTo = (last: number) => Array.from({length: last}, (_, at) => at + 1)

test('gap detection reports missing document numbers, and ignores line-item suffixes such as -1 or /002', async (t) => {
  const writing = fc.constantFrom<(document: number, line: number) => string>(
    (document, line) => `${70011200 + document} - ${line}`,
    (document, line) => `${3600012000 + document}/00${line}`,
    (document, line) => `PV69-${document}.${line}`,
    (document, line) => `${document}/2569 (${line})`,
    (document, line) => `2569-0${document}-${line}`,
  )
  const documents = fc.array(fc.subarray([0, 1, 2, 3, 7], {minLength: 1}), {minLength: 8, maxLength: 30})
  const holds = fc.property(writing, documents, fc.nat(3), async (write, all, skipped) => {
    const numbers = all.flatMap((lines, at) => lines.map((line) => write(at + 1 + (at > 3 ? skipped : 0), line)))
    t.deepEqual(await missingIn(numbers), skipped ? [skipped] : [])
  })
  await fc.assert(holds, {numRuns: 100, seed: 46})
})

test('gap detection reports no false gap when a document has many line-item suffixes, or when only one document has any', async (t) => {
  t.deepEqual(await missingIn(['70011201-0', ...upTo(30).map((n) => `70011202-${n * 2}`), '70011203-1']), [])
  t.deepEqual(await missingIn(['PV-10', 'PV-11', 'PV-12-1', 'PV-12-3', 'PV-13']), [])
})

test('gap detection checks the document numbers of each year, month and receipt book as an independent sequence', async (t) => {
  const writings: ((series: number, n: number) => string)[] = [
    (series, n) => `${2568 + series}-000${n}`,
    (series, n) => `${n}/${2568 + series}`,
    (series, n) => `${n}/${68 + series}`,
    (series, n) => `25690${series}-${n}`,
    (series, n) => `PV690${series}-00${n}`,
    (series, n) => `${n}/${series}`,
    (series, n) => `เล่ม ${series} เลขที่ ${n}`,
  ]
  for (const write of writings) {
    const numbers = [1, 2].flatMap((series) => upTo(8).map((n) => write(series, n)))
    t.deepEqual(await missingIn(numbers.toSpliced(11, 1)), [1], numbers[0])
  }
})

async function hitsIn(
  t: Parameters<typeof setUpEngagementWithLedger>[0],
  rows: TestLedgerRow[],
  ...kinds: LedgerTestKind[]
) {
  const {deps, ledger} = await setUpEngagementWithLedger(
    t,
    'payments',
    rows.map((row) => ({day: '2026-03-02', party: 'ร้าน', ...row})),
  )
  const outcomes = await runLedgerAnalyses(
    deps.db,
    ledger,
    kinds.map((kind) => ({kind, parameters: {percent: 1}})),
  )
  return outcomes.map(({hits}) => hits.map(({lines, note}) => `${lines} ${note?.likeness ?? ''}`.trim()))
}

test('several lines of one document are not flagged as a repeated number or invoice', async (t) => {
  const rows = [
    {number: '70011201-1', reference: 'A1', amount: 1000},
    {number: '70011201-2', reference: 'A1', amount: 1001},
    ...[2000, 3000].map((amount) => ({number: '70011202-1', amount})),
    ...[4000, 4000].map((amount) => ({number: '70011203-1', amount})),
  ]
  t.deepEqual(await hitsIn(t, rows, 'repeatedNumbers', 'sameReference', 'nearAmounts'), [['5,6'], [], []])
})

test('duplicate payments that match exactly are listed before those with different invoice numbers, even if the latter are larger', async (t) => {
  const texts = ['1-1', '1-2', '2-1 A1', '3-1 A2', '4-1', '5-1 A3', '6-1 A4', '7-1 A4', '8-1 A5', '8-1 a-05']
  const rows = texts.map((text, at) => ({
    number: `7001120${text.slice(0, 3)}`,
    reference: text.slice(4) || null,
    amount: 900 - (at >> 1),
  }))
  t.deepEqual(await hitsIn(t, rows, 'doubles'), [
    ['9,10 copy', '7,8 sameInvoice', '5,6', '3,4 otherInvoices', '1,2 lines'],
  ])
})
