// Exports all the items that a ledger test flagged as a workbook.
import {type Reader, translator, yieldToEventLoop} from '#core'
import {notFound} from '#lib'
import type {ExportCellValue} from '#lib/sheets'
import type {SpreadsheetExport, SpreadsheetExportLoader} from '#services/lists'
import {formatInstant} from '#thai'
import {type LedgerDisplayColumn, ledgerDisplayColumns} from '../ledger/ledger.page.ts'
import {ledgers} from '../ledger/ledger.store.ts'
import type {LedgerRowTable} from '../ledger/tables.ts'
import {isSampleKind, type LedgerHit} from './analysis.ts'
import {applyAuditorExplanations} from './explanation.ts'
import {
  type LedgerWithResult,
  type Locale,
  listNumberedHitsWithExplanations,
  listResultProvenance,
  loadLedgerRowsByLine,
} from './hits.page.ts'
import {areAllHitsStored, loadColumnsForAnalyses, runAnalysisQuery, summariseHits} from './outcome.ts'
import {ledgerResultsByIds} from './result.store.ts'
import {
  describeAnalysis,
  describeResultCoverage,
  formatAnalysisName,
  formatHitCounts,
  formatHitNote,
  hitKey,
  parseAnalysisQuery,
} from './result.ts'

/** Loads the sheet of a result's hits for the background export job. */
export const loadHitsSheet: SpreadsheetExportLoader = async ({db}, {ability}, {query, lang}) => {
  const [result] = await ledgerResultsByIds(db, [query.resultId ?? ''])
  const ledger = result && (await ledgers.one(db, ability, result.ledgerId))
  if (!result || !ledger) throw notFound()
  return hitsSheet(
    db,
    {ledger, result: await applyAuditorExplanations(db, ledger, result)},
    {lang, t: translator(lang)},
  )
}

export function hitsSheet(db: Reader, read: LedgerWithResult, locale: Locale): SpreadsheetExport {
  const {ledger, result} = read
  const {lang, t} = locale
  const columns = ledgerDisplayColumns(ledger, lang, t)
  const source = [
    describeAnalysis(ledger, parseAnalysisQuery(result), t),
    describeResultCoverage(ledger, result, t).text,
    ...(result.review ? [formatHitCounts(result, t)] : []),
    ...listResultProvenance(read, locale).map(({label, value}) => `${label}${t('layout.colon')}${value}`),
  ]
  const blank = isSampleKind(result.kind) ? [t('paper.sample.heading.outcome')] : []
  const explained = result.review?.explained
  const reviewHeadings = explained?.size ? ['state', 'reason', 'by', 'at'].map((name) => t(`hit.sheet.${name}`)) : []
  const reviewCells = (hit: LedgerHit) => {
    if (!explained?.size) return []
    const it = explained.get(hitKey(hit))
    return it
      ? [t('hit.state.explained'), it.reason, it.recordedByName, formatInstant(it.recordedAt, lang)]
      : [t('analysis.state.found'), null, null, null]
  }
  async function* rows() {
    const hits = await allHits(db, read)
    let text: string | null = [...(hits ? [] : [t('hit.sheet.storedOnly')]), ...source].join(' · ')
    for (const some of hitLines(hits ?? listNumberedHitsWithExplanations(result))) {
      const lines = some.map(({line}) => line)
      const found = await loadLedgerRowsByLine(db, ledger.id, lines)
      for (const {number, line, hit} of some) {
        const cells = columns.map((column) => toLedgerSheetCell(column, found.get(line) as LedgerRowTable))
        yield [
          number,
          ...cells,
          formatHitNote(result.kind, hit, t),
          ...reviewCells(hit),
          ...blank.map(() => null),
          text,
        ]
        text = null
      }
      await yieldToEventLoop()
    }
    // If nothing was flagged, still write one row that says how many ledger rows were tested. An empty sheet would
    // suggest that every row passed, even those that the test skipped.
    if (text !== null) yield [null, ...columns.map(() => null), t('analysis.found.none'), text]
  }
  return {
    name: `${formatAnalysisName(result.kind, t)} ${ledger.title}`.replaceAll('/', '-'),
    sheet: t('analysis.hit.sheet'),
    keepsStoredValues: true,
    headings: [
      t('analysis.hit.number'),
      ...columns.map(({label}) => label),
      t('analysis.hit.note'),
      ...reviewHeadings,
      ...blank,
      t('analysis.source.title'),
    ],
    widths: [
      8,
      ...columns.map(({field}) => (field === 'party' || field === 'description' ? 36 : 16)),
      36,
      ...reviewHeadings.map(() => 28),
    ],
    rows: rows(),
    count: result.rowCount,
    eventOf: (count) => ({
      type: 'audit.analysis.exported',
      subject: 'Ledger',
      subjectId: ledger.id,
      unitId: ledger.unitId,
      after: {analysis: formatAnalysisName(result.kind, translator('th')), analysisRows: count},
    }),
  }
}

export function toLedgerSheetCell({field, of}: LedgerDisplayColumn, row: LedgerRowTable): ExportCellValue {
  const value = field === 'place' ? null : row[field]
  if (typeof value === 'number') return value / 100
  return value !== null && (field === 'day' || field === 'dueOn') ? {date: value} : of(row)
}

const rowBatchSize = 500

type SheetHits = Iterable<LedgerHit & {number: number}>

function* hitLines(hits: SheetHits) {
  let some: {number: number; line: number; hit: LedgerHit}[] = []
  for (const hit of hits)
    for (const line of hit.lines) {
      if (some.push({number: hit.number, line, hit}) < rowBatchSize) continue
      yield some
      some = []
    }
  yield some
}

/**
 * Returns all items that a ledger test flagged, and reruns the test if there were too many to store. The stored items
 * keep their numbers. Returns null if the rerun gives a different result, because a signed working paper may rely on
 * the original.
 */
async function allHits(db: Reader, {ledger, result}: LedgerWithResult): Promise<SheetHits | null> {
  const stored = listNumberedHitsWithExplanations(result)
  if (areAllHitsStored(result, stored)) return stored
  const params = {...parseAnalysisQuery(result), isEarlier: result.packedHits === null}
  const book = await loadColumnsForAnalyses(db, ledger, [params])
  const again = await summariseHits(book, result.kind, await runAnalysisQuery(book, params))
  if ((['hitCount', 'rowCount', 'amount'] as const).some((name) => again[name] !== result[name])) return null
  const {hits} = await runAnalysisQuery(book, params)
  const numbers = new Map(stored.map(({lines, number}) => [lines[0], number]))
  let last = stored.length
  return Iterator.from(hits).map((hit) => ({...hit, number: numbers.get(hit.lines[0]) ?? ++last}))
}
