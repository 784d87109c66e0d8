// The rows that fail the most tests.
import type {Reader, Translate} from '#core'
import {newId} from '#lib'
import {pagerOf, withQuery} from '#web'
import {isConsulting} from '../../fieldwork/engagement/engagement.ts'
import {findingPath, takesDrafts} from '../../follow-up/finding/finding.ts'
import {withdrawalText} from '../ledger/ledger.page.ts'
import type {LedgerTable} from '../ledger/tables.ts'
import {explanationPath, rankingPath, resultPath, testsPath} from './analysis.ts'
import {shapeOf} from './book.store.ts'
import {cellsOf, headOf, type Locale, rowsByLine, shownColumns} from './hits.page.ts'
import {offeredTests} from './ledger-tests.ts'
import {maxStoredRows} from './outcome.ts'
import {isRanked, type Ranking, rankingOf} from './ranking.ts'
import type {LedgerRead} from './read-ledger.ts'
import {findingsOfLedger} from './result.store.ts'
import {coverageOf, linesOfHits, nameOf, noteOf} from './result.ts'
import {listHead} from './tests.page.ts'

const rowsOnPage = 50

/**
 * Describes which tests the ranking includes and omits, so that readers do not assume that unlisted rows passed every
 * test.
 */
export function basisOf(ledger: LedgerTable, {results}: Ranking, t: Translate): string[] {
  const earlier = results.filter((result) => !linesOfHits(result))
  const counts = {
    tests: results.length - earlier.length,
    notRun: offeredTests(shapeOf(ledger)).filter((kind) => isRanked({kind}) && !results.some((it) => it.kind === kind))
      .length,
    partial: results.filter((result) => coverageOf(ledger, result, t).tested !== ledger.rowCount).length,
    explained: results.reduce((sum, {review}) => sum + (review?.explained.size ?? 0), 0),
    earlier: earlier.length,
  }
  const names = earlier.map(({kind}) => nameOf(kind, t)).join(', ')
  const basis = Object.entries(counts).map(([name, number]) => number > 0 && t(`hit.basis.${name}`, {number, names}))
  return [withdrawalText(ledger, t), ...basis].filter((text) => typeof text === 'string')
}

export async function rankingPage(db: Reader, read: LedgerRead, query: Record<string, string>, locale: Locale) {
  const {engagement, ledger, writes} = read
  const {t} = locale
  const path = rankingPath(ledger)
  const ranking = await rankingOf(db, ledger)
  const total = ranking.lines.length
  const after = /^\d{1,6}$/.test(query.after ?? '') && Number(query.after) < total ? Number(query.after) : 0
  const lines = [...ranking.lines.subarray(after, after + rowsOnPage)]
  const rows = await rowsByLine(db, ledger.id, lines)
  const columns = shownColumns(ledger, [], locale)
  const findings = await findingsOfLedger(db, ledger.id)
  const drafts = writes && takesDrafts(engagement) && !isConsulting(engagement)
  const explain = writes ? explanationPath(ledger, 'new') : null
  const findingLink = (finding?: {id: string; number: number}) =>
    finding ? {href: findingPath(finding.id), label: t('analysis.finding.made', {number: finding.number})} : null
  const itemOf = (line: number, at: number) => {
    const finding = findings.find((each) => each.line === line)
    return {
      place: after + at + 1,
      line,
      cells: cellsOf(columns, rows.get(line)!),
      tests: ranking.failuresOf(line).map(({result: {id, kind}, hit}) => ({
        kind,
        name: nameOf(kind, t),
        finding: findingLink(
          findings.find(
            (each) => each.resultId === id && each.line === null && (each.hit === null || each.hit === hit?.number),
          ),
        ),
        note: hit ? noteOf(kind, hit, t) : null,
        href: withQuery(resultPath(ledger, id), hit ? {hit: hit.number} : {}),
      })),
      explain: explain && withQuery(explain, {tick: line}),
      finding: findingLink(finding),
      draft: drafts && !finding ? {action: `${path}/findings`, submission: newId()} : null,
    }
  }
  const isTested = ranking.results.length > 0
  return {
    ...listHead(read, 'ranking', t),
    total,
    spread: ranking.counts
      .flatMap((rows, tests) => (tests > 0 && rows > 0 ? t('hit.ranking.spread', {tests, rows}) : []))
      .reverse()
      .join(' · '),
    basis: isTested ? basisOf(ledger, ranking, t).join(' · ') : null,
    head: headOf(columns),
    items: lines.map(itemOf),
    ticks: explain && {action: explain, result: null, all: null},
    workbook: {href: `${path}/rows.xlsx`, byJob: total > maxStoredRows, submission: newId()},
    pager: pagerOf(
      after > 0 ? path : null,
      after + rowsOnPage < total ? withQuery(path, {after: after + rowsOnPage}) : null,
    ),
    empty: {
      why: t(isTested ? 'hit.ranking.none' : 'hit.ranking.notRun'),
      action: {label: t('hit.ranking.toTests'), href: testsPath(ledger)},
    },
  }
}
