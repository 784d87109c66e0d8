// The page that ranks a ledger's rows by how many audit tests they fail.
import type {Reader, Translate} from '#core'
import {newId} from '#lib'
import {buildPager, withQuery} from '#web'
import {isConsulting} from '../../fieldwork/engagement/engagement.ts'
import {acceptsDraftFindings, findingPath} from '../../follow-up/finding/finding.ts'
import {describeLedgerWithdrawal} from '../ledger/ledger.page.ts'
import type {LedgerTable} from '../ledger/tables.ts'
import {explanationPath, ledgerRowRankingPath, ledgerTestsPath, resultPath} from './analysis.ts'
import {getLedgerKindAndFields} from './book.store.ts'
import {buildHitRowCells, buildHitTableHead, type Locale, listHitColumns, loadLedgerRowsByLine} from './hits.page.ts'
import {listAvailableLedgerTests} from './ledger-tests.ts'
import {maxStoredAnalysisRows} from './outcome.ts'
import {isTestUsedInRowRanking, type LedgerRowRanking, rankLedgerRows} from './ranking.ts'
import type {LedgerContext} from './read-ledger.ts'
import {listFindingsDraftedFromLedger} from './result.store.ts'
import {describeResultCoverage, formatAnalysisName, formatHitNote, iterateHitLineNumbers} from './result.ts'
import {buildAnalysisPageHead} from './tests.page.ts'

const rowsOnPage = 50

/**
 * Describes which tests the ranking includes and omits, so that readers do not assume that unlisted rows passed every
 * test.
 */
export function describeRankingBasis(ledger: LedgerTable, {results}: LedgerRowRanking, t: Translate): string[] {
  const earlier = results.filter((result) => !iterateHitLineNumbers(result))
  const counts = {
    tests: results.length - earlier.length,
    notRun: listAvailableLedgerTests(getLedgerKindAndFields(ledger)).filter(
      (kind) => isTestUsedInRowRanking({kind}) && !results.some((it) => it.kind === kind),
    ).length,
    partial: results.filter((result) => describeResultCoverage(ledger, result, t).tested !== ledger.rowCount).length,
    explained: results.reduce((sum, {review}) => sum + (review?.explained.size ?? 0), 0),
    earlier: earlier.length,
  }
  const names = earlier.map(({kind}) => formatAnalysisName(kind, t)).join(', ')
  const basis = Object.entries(counts).map(([name, number]) => number > 0 && t(`hit.basis.${name}`, {number, names}))
  return [describeLedgerWithdrawal(ledger, t), ...basis].filter((text) => typeof text === 'string')
}

export async function rankingPage(db: Reader, read: LedgerContext, query: Record<string, string>, locale: Locale) {
  const {engagement, ledger, writes} = read
  const {t} = locale
  const path = ledgerRowRankingPath(ledger)
  const ranking = await rankLedgerRows(db, ledger)
  const total = ranking.lines.length
  const after = /^\d{1,6}$/.test(query.after ?? '') && Number(query.after) < total ? Number(query.after) : 0
  const lines = [...ranking.lines.subarray(after, after + rowsOnPage)]
  const rows = await loadLedgerRowsByLine(db, ledger.id, lines)
  const columns = listHitColumns(ledger, [], locale)
  const findings = await listFindingsDraftedFromLedger(db, ledger.id)
  const drafts = writes && acceptsDraftFindings(engagement) && !isConsulting(engagement)
  const explain = writes ? explanationPath(ledger, 'new') : null
  const findingLink = (finding?: {id: string; number: number}) =>
    finding ? {href: findingPath(finding.id), label: t('analysis.finding.made', {number: finding.number})} : null
  const itemOf = (line: number, at: number) => {
    const finding = findings.find((each) => each.line === line)
    return {
      place: after + at + 1,
      line,
      cells: buildHitRowCells(columns, rows.get(line)!),
      tests: ranking.failuresOf(line).map(({result: {id, kind}, hit}) => ({
        kind,
        name: formatAnalysisName(kind, t),
        finding: findingLink(
          findings.find(
            (each) => each.resultId === id && each.line === null && (each.hit === null || each.hit === hit?.number),
          ),
        ),
        note: hit ? formatHitNote(kind, hit, t) : null,
        href: withQuery(resultPath(ledger, id), hit ? {hit: hit.number} : {}),
      })),
      explain: explain && withQuery(explain, {tick: line}),
      finding: findingLink(finding),
      draft: drafts && !finding ? {action: `${path}/findings`, submission: newId()} : null,
    }
  }
  const isTested = ranking.results.length > 0
  return {
    ...buildAnalysisPageHead(read, 'ranking', t),
    total,
    spread: ranking.counts
      .flatMap((rows, tests) => (tests > 0 && rows > 0 ? t('hit.ranking.spread', {tests, rows}) : []))
      .reverse()
      .join(' · '),
    basis: isTested ? describeRankingBasis(ledger, ranking, t).join(' · ') : null,
    head: buildHitTableHead(columns),
    items: lines.map(itemOf),
    ticks: explain && {action: explain, result: null, all: null},
    workbook: {href: `${path}/rows.xlsx`, byJob: total > maxStoredAnalysisRows, submission: newId()},
    pager: buildPager(
      after > 0 ? path : null,
      after + rowsOnPage < total ? withQuery(path, {after: after + rowsOnPage}) : null,
    ),
    empty: {
      why: t(isTested ? 'hit.ranking.none' : 'hit.ranking.notRun'),
      action: {label: t('hit.ranking.toTests'), href: ledgerTestsPath(ledger)},
    },
  }
}
