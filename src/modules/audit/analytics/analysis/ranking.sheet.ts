// The whole ranking as a workbook, with a column for each test to filter by.
import {type Reader, translator, yieldToEventLoop} from '#core'
import {orNotFound} from '#lib'
import type {SpreadsheetExport, SpreadsheetExportLoader} from '#services/lists'
import {ledgerDisplayColumns} from '../ledger/ledger.page.ts'
import {ledgers} from '../ledger/ledger.store.ts'
import type {LedgerTable} from '../ledger/tables.ts'
import {type Locale, loadLedgerRowsByLine} from './hits.page.ts'
import {toLedgerSheetCell} from './hits.sheet.ts'
import {describeRankingBasis} from './ranking.page.ts'
import {rankLedgerRows} from './ranking.ts'
import {describeAnalysis, formatAnalysisName, parseAnalysisQuery} from './result.ts'

const rowBatchSize = 500

/** Loads the ranking sheet for the background export job. */
export const loadRankingSheet: SpreadsheetExportLoader = async ({db}, {ability}, {query, lang}) => {
  const ledger = orNotFound(await ledgers.one(db, ability, query.ledgerId ?? ''))
  return rankingSheet(db, ledger, {lang, t: translator(lang)})
}

export async function rankingSheet(db: Reader, ledger: LedgerTable, {lang, t}: Locale): Promise<SpreadsheetExport> {
  const ranking = await rankLedgerRows(db, ledger)
  const tests = ranking.results.filter(({hitCount}) => hitCount)
  const columns = ledgerDisplayColumns(ledger, lang, t)
  const source = [
    ledger.fileName,
    ...describeRankingBasis(ledger, ranking, t),
    ...tests.map((result) => describeAnalysis(ledger, parseAnalysisQuery(result), t)),
  ].join(' · ')
  async function* rows() {
    for (let from = 0; from < ranking.lines.length; from += rowBatchSize) {
      const lines = [...ranking.lines.subarray(from, from + rowBatchSize)]
      const found = await loadLedgerRowsByLine(db, ledger.id, lines)
      for (const [at, line] of lines.entries()) {
        const failed = ranking.failuresOf(line).map(({result}) => result)
        const cells = columns.map((column) => toLedgerSheetCell(column, found.get(line)!))
        const marks = tests.map((result) => (failed.includes(result) ? 1 : null))
        yield [from + at + 1, failed.length, ...cells, ...marks, from + at === 0 ? source : null]
      }
      await yieldToEventLoop()
    }
    // If no row was flagged, still write one row that says which tests the ranking is based on. An empty sheet would
    // suggest that every row passed every test.
    if (ranking.lines.length === 0) yield [null, null, ...[...columns, ...tests].map(() => null), source]
  }
  return {
    name: `${t('analysis.ranking.title')} ${ledger.title}`.replaceAll('/', '-'),
    sheet: t('analysis.ranking.title'),
    keepsStoredValues: true,
    headings: [
      t('analysis.hit.number'),
      t('hit.ranking.score'),
      ...columns.map(({label}) => label),
      ...tests.map(({kind}) => formatAnalysisName(kind, t)),
      t('analysis.source.title'),
    ],
    widths: [
      8,
      16,
      ...columns.map(({field}) => (field === 'party' || field === 'description' ? 36 : 16)),
      ...tests.map(() => 24),
    ],
    rows: rows(),
    count: ranking.lines.length,
    eventOf: (count) => ({
      type: 'audit.analysis.exported',
      subject: 'Ledger',
      subjectId: ledger.id,
      unitId: ledger.unitId,
      after: {analysis: translator('th')('analysis.ranking.title'), analysisRows: count},
    }),
  }
}
