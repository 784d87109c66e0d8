// The register of purchase orders of an example engagement: its file, its tests and a sample.
import {hash} from 'node:crypto'
import type {Tx} from '#core'
import {newId} from '#lib'
import {sheetMediaTypes, writeWorkbook} from '#lib/sheets'
import {saveLedgerResult} from '#modules/audit/analytics/analysis/analysis.actions.ts'
import type {AnalysisQuery} from '#modules/audit/analytics/analysis/analysis.ts'
import {attachResultsToWorkingPaper} from '#modules/audit/analytics/analysis/attached-results.actions.ts'
import {recordLedgerHitExplanation} from '#modules/audit/analytics/analysis/explanation.actions.ts'
import {buildLedgerHitId} from '#modules/audit/analytics/analysis/explanation.page.ts'
import {runLedgerAnalyses} from '#modules/audit/analytics/analysis/outcome.ts'
import {confirmLedger} from '#modules/audit/analytics/ledger/ledger.actions.ts'
import {createLedgerAccumulator} from '#modules/audit/analytics/ledger/ledger.job.ts'
import {insertLedgerRows, ledgers} from '#modules/audit/analytics/ledger/ledger.store.ts'
import type {LedgerTable} from '#modules/audit/analytics/ledger/tables.ts'
import {storeFile} from '#services/files'
import {addDays, type Day, fiscalYearStart, weekdayOf} from '#thai'
import {type EngagementScenario, lockScenarioEngagement} from './engagement-scenario.ts'
import {workText} from './texts/engagements.ts'

const {vendors, goods} = workText.ledger

type Order = {number: string; day: Day; party: string; description: string; amount: number}

/**
 * Generates 180 purchase orders for a fiscal year, including a split purchase, a duplicate, an order dated on a Sunday
 * and two missing numbers.
 */
function generateOrders(year: number): Order[] {
  const days = Array.from({length: 365}, (_, step) => addDays(fiscalYearStart(year), step))
  const weekdays = days.filter((day) => weekdayOf(day) % 6 > 0)
  const orders = Array.from({length: 180}, (_, at) => ({
    number: workText.ledger.orderNumber(at + (at < 70 ? 1 : 3), year),
    day: weekdays[Math.floor((at * weekdays.length) / 180)] ?? '',
    party: vendors[at % vendors.length] ?? '',
    description: goods[at % goods.length] ?? '',
    amount: Math.round(10 ** (3.3 + ((at * 0.618_034) % 1) * 1.9)) * 100,
  }))
  const like = (from: number, at: number, changes: Partial<Order> = {}) =>
    Object.assign(orders[at] ?? {}, {...orders[from], number: orders[at]?.number, ...changes})
  for (const [step, amount] of [248_000_00, 196_500_00, 231_200_00].entries())
    like(41, 41 + step, {amount, day: orders[41 + step]?.day ?? ''})
  like(112, 113)
  like(150, 150, {amount: 498_500_00})
  like(95, 95, {day: addDays(orders[95]?.day ?? '', -weekdayOf(orders[95]?.day ?? ''))})
  return orders
}

async function createLedger(tx: Tx, scenario: EngagementScenario): Promise<LedgerTable> {
  const year = scenario.story.year - 1
  const {id: engagementId, unitId} = await lockScenarioEngagement(tx, scenario)
  const id = newId()
  const orders = generateOrders(year)
  const title = workText.ledger.title(year)
  const fileName = workText.ledger.fileName
  const bytes = await writeWorkbook({
    sheet: workText.ledger.sheet,
    headings: ['เลขที่ใบสั่งซื้อ', 'วันที่', 'ผู้ขาย', 'รายการ', 'จำนวนเงิน'],
    rows: orders.map(({number, day, party, description, amount}) => [
      number,
      {date: day},
      party,
      description,
      amount / 100,
    ]),
  })
  const tallied = createLedgerAccumulator(id, {
    fields: ['number', 'day', 'party', 'description', 'amount'],
    turned: [],
    marks: null,
  })
  const none = {
    dueOn: null,
    reference: null,
    account: null,
    office: null,
    opening: null,
    debit: null,
    credit: null,
    unread: null,
  }
  const rows = orders.map((order, at) =>
    tallied.add({place: at + 2, ...order, partyNo: vendors.indexOf(order.party) + 1, ...none}),
  )
  const read = {
    ...tallied.figures(),
    fileHash: hash('sha256', bytes),
    sheets: JSON.stringify([workText.ledger.sheet]),
    state: 'read',
  } as const
  const {payload} = await ledgers.insert(tx, {engagementId, unitId, kind: 'contracts', title, fileName, ...read}, id)
  ledgers.tell(tx, {id, unitId}, 'read', payload)
  await storeFile(tx, {
    id,
    name: fileName,
    bytes,
    mediaType: sheetMediaTypes.xlsx,
    subject: 'Ledger',
    subjectId: id,
    unitId,
  })
  await insertLedgerRows(tx.db, rows)
  const control = {controlTotal: read.total, controlCount: rows.length, controlSource: workText.ledger.controlSource}
  await confirmLedger(tx, await ledgers.locked(tx, id, null), {...control, differenceReason: null, version: 1})
  return ledgers.locked(tx, id, null)
}

const limit = 500_000_00
const queries: AnalysisQuery[] = [
  {kind: 'splitting', parameters: {limit, least: 150_000_00, days: 7}},
  {kind: 'underLimit', parameters: {limit, percent: 5}},
  {kind: 'doubles', parameters: {}},
  {kind: 'gaps', parameters: {longest: 100}},
  {kind: 'weekends', parameters: {}},
  {kind: 'strata', parameters: {size: 20, seed: '2468013579', bounds: [10_000_00, 100_000_00], side: 'positive'}},
]

/**
 * Adds the scenario step in which the auditor analyses the example's purchase orders. One test finds a purchase that
 * was split into smaller orders. Its result is attached to the first working paper before that paper is signed.
 */
export function addLedgerTestStep(scenario: EngagementScenario): void {
  scenario.put(3, 'auditor', async (tx) => {
    const ledger = await createLedger(tx, scenario)
    const ids: string[] = []
    for (const [at, outcome] of (await runLedgerAnalyses(tx.db, ledger, queries)).entries())
      ids.push(await saveLedgerResult(tx, ledger, queries[at] as AnalysisQuery, outcome))
    const sunday = buildLedgerHitId({id: ids[queries.findIndex(({kind}) => kind === 'weekends')] ?? ''}, {lines: [96]})
    await recordLedgerHitExplanation(tx, ledger, [sunday], workText.ledger.sundayExplanation)
    await attachResultsToWorkingPaper(tx, ledger, ids.slice(0, 1), scenario.ids.papers[0] ?? null)
  })
}
