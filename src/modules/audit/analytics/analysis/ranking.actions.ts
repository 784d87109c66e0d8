import {type Tx, translator} from '#core'
import {conflict} from '#lib'
import {selectLedgerRows} from '../ledger/ledger.store.ts'
import type {LedgerTable} from '../ledger/tables.ts'
import {lockEngagementForLedgerTests} from './analysis.actions.ts'
import {draftFindingFromResults} from './attached-results.actions.ts'
import {describeLedgerHits} from './explanation.page.ts'
import {ledgerFindingColumns, toTabSeparatedText} from './finding-text.ts'
import {rankLedgerRows} from './ranking.ts'
import {listFindingsDraftedFromLedger} from './result.store.ts'
import {
  describeAnalysis,
  describeResultCoverage,
  formatAnalysisName,
  formatHitNote,
  parseAnalysisQuery,
} from './result.ts'

const t = translator('th')
const locale = {lang: 'th', t} as const

/**
 * Drafts a finding from a ledger row and all the tests that it fails.
 * @returns the finding's id
 * @throws Refusal as `lockEngagementForLedgerTests` and `addFinding` do; conflict if the row fails no test or already has a
 * finding
 */
export async function draftFindingFromRow(tx: Tx, ledger: LedgerTable, line: number): Promise<string> {
  const engagement = await lockEngagementForLedgerTests(tx, ledger)
  const failures = (await rankLedgerRows(tx.db, ledger)).failuresOf(line)
  const [row] = await selectLedgerRows(tx.db, ledger.id, [line])
  if (!row || failures.length === 0) throw conflict('hit.problem.notOpen')
  if ((await listFindingsDraftedFromLedger(tx.db, ledger.id)).some((finding) => finding.line === line))
    throw conflict('hit.problem.findingAlready')
  const kinds = failures.map(({result}) => result.kind)
  const columns = ledgerFindingColumns(ledger, kinds)
  const cells = columns.cellsOf(row)
  const described = await describeLedgerHits(
    tx.db,
    ledger,
    failures.map(({result, hit}) => ({kind: result.kind, lines: [line], ...hit})),
    locale,
  )
  const items = failures.map(({result, hit}, at) => {
    const how = `(${describeAnalysis(ledger, parseAnalysisQuery(result), t)} ${describeResultCoverage(ledger, result, t).text})`
    return ['-', described[at]?.label, hit && formatHitNote(result.kind, hit, t), how].filter(Boolean).join(' ')
  })
  const opening = t('hit.ranking.opening', {title: ledger.title, row: cells[0]!, tests: kinds.length})
  const texts = {
    title: `${kinds.map((kind) => formatAnalysisName(kind, t)).join(', ')} (${cells[0]})`.slice(0, 240),
    conditionFound: [opening, toTabSeparatedText([columns.head, cells]), ...items].join('\n'),
  }
  return draftFindingFromResults(
    tx,
    engagement,
    ledger,
    failures.map(({result}) => result.id),
    {hit: null, line},
    texts,
  )
}
