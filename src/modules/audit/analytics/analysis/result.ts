// Parses stored ledger results and describes them in text.

import {createHash} from 'node:crypto'
import type {Translate} from '#core'
import {readJson} from '#lib'
import {formatBaht} from '#thai'
import {ledgerFieldLabel} from '../ledger/ledger.page.ts'
import {ledgerFields} from '../ledger/ledger.ts'
import type {LedgerTable} from '../ledger/tables.ts'
import {
  type AnalysisParameters,
  type AnalysisQuery,
  type AnalysisSummary,
  isSampleKind,
  type LedgerAnalysisKind,
  type LedgerHit,
  ledgerTestKinds,
  type RowSkipReason,
  type StoredLedgerHit,
} from './analysis.ts'
import {questionedAmountBasisByTest} from './at-issue.ts'
import {getLedgerKindAndFields} from './book.store.ts'
import {ageingStartField} from './book.ts'
import {listExpectedLedgerFields} from './cells.ts'
import {ledgerTests} from './ledger-tests.ts'
import {type AnalysisOutcome, areAllHitsStored} from './outcome.ts'
import {unpackHitLines} from './packed-hits.ts'
import type {HitExplanationTable, LedgerResultTable} from './tables.ts'

export const parseAnalysisQuery = ({
  kind,
  parameters,
}: Pick<LedgerResultTable, 'kind' | 'parameters'>): AnalysisQuery => ({
  kind,
  parameters: readJson<Partial<AnalysisParameters>>(parameters),
})

export const parseStoredHits = ({hits}: Pick<LedgerResultTable, 'hits'>): StoredLedgerHit[] => readJson(hits ?? '[]')
export const parseResultSummary = ({summary}: Pick<LedgerResultTable, 'summary'>): AnalysisSummary =>
  readJson(summary ?? '{}')

export const serialiseAnalysisOutcome = ({summary, hits, coverage, ...counts}: AnalysisOutcome) => ({
  ...counts,
  summary: JSON.stringify(summary),
  hits: JSON.stringify(hits),
  coverage: JSON.stringify(coverage),
})

/**
 * Which of a ledger test's flagged items the auditors have explained, keyed by `getFlaggedItemKey`. `grown` holds the
 * items that have gained rows since they were explained. `open` holds the totals of the unexplained items.
 */
type Review = {
  explained: ReadonlyMap<string, HitExplanationTable>
  grown: ReadonlyMap<string, HitExplanationTable>
  open: Pick<LedgerResultTable, 'hitCount' | 'rowCount' | 'amount'>
}
export type ResultWithExplanations<Result = LedgerResultTable> = Result & {review?: Review}

/**
 * Returns a key that identifies a flagged item within its test result. The key uses the first row number and the row
 * count, so it is the same whether or not `lines` was truncated for storage.
 */
export const hitKey = ({lines, count}: LedgerHit & {count?: number}): string => `${lines[0]}-${count ?? lines.length}`

/**
 * Returns the line numbers of every hit. Returns null for a large result from an earlier release, which did not store
 * them all.
 */
export function iterateHitLineNumbers(result: LedgerResultTable): IteratorObject<number[]> | null {
  if (result.packedHits) return unpackHitLines(result.packedHits)
  const hits = parseStoredHits(result)
  return areAllHitsStored(result, hits) ? hits.values().map(({lines}) => lines) : null
}

/** Returns the latest completed result of each test. `results` must be ordered newest first. */
export const latestTestResults = <Result extends ResultCounts>(results: readonly Result[]): Result[] =>
  ledgerTestKinds.flatMap((kind) => results.find((each) => each.kind === kind && each.hitCount !== null) ?? [])

/**
 * Hashes a ledger test's result, the auditors' explanations and the ledger's own hashes. The hash is part of what is
 * signed when a working paper with this result is signed off.
 */
export function hashOfResult({fileHash, rowsHash}: LedgerTable, result: ResultWithExplanations): string {
  const {kind, parameters, hitCount, rowCount, amount, summary, hits, recordedAt, recordedByName} = result
  const all = [
    fileHash,
    rowsHash,
    kind,
    parameters,
    hitCount,
    rowCount,
    amount,
    summary,
    hits,
    recordedAt,
    recordedByName,
    ...Array.from(result.review?.explained ?? [], ([key, it]) => [key, it.reason, it.recordedByName, it.recordedAt]),
  ]
  return createHash('sha256').update(JSON.stringify(all)).digest('hex')
}

export const formatAnalysisName = (kind: LedgerAnalysisKind, t: Translate): string => t(`analysis.kind.${kind}.name`)

/**
 * Describes what a test looks for or how a sample is drawn, with all parameters and this ledger type's field labels.
 */
export function describeAnalysis(ledger: LedgerTable, {kind, parameters}: AnalysisQuery, t: Translate): string {
  const {holidays: _, years: __, bounds = [], ...plain} = parameters
  const shape = getLedgerKindAndFields(ledger)
  return t(plain.perPair ? 'hit.digits.does' : `analysis.kind.${kind}.does`, {
    ...plain,
    bounds: bounds.map(formatBaht).join(' / '),
    rows: ledger.rowCount ?? 0,
    party: ledgerFieldLabel(ledger, 'party', t),
    since: ledgerFieldLabel(ledger, ageingStartField(shape), t),
    fields: listExpectedLedgerFields(shape)
      .map((field) => ledgerFieldLabel(ledger, field, t))
      .join(', '),
  })
}

type ResultCounts = ResultWithExplanations<Pick<LedgerResultTable, 'kind' | 'hitCount' | 'rowCount' | 'amount'>>

/**
 * Returns a test result without the total amount of its flagged rows. Use this where readers could mistake that total
 * for the questionable amount, which may be only the excess over a limit.
 */
export const withoutTotalAmount = ({review, ...result}: ResultCounts): ResultCounts => ({
  ...result,
  amount: null,
  ...(review && {review: {...review, open: {...review.open, amount: null}}}),
})

/** Formats the number of hits, the number of rows if that differs, and their total amount. */
export function formatHitCounts({kind, hitCount, rowCount, amount, review}: ResultCounts, t: Translate): string {
  if (review?.explained.size) {
    const values = {open: formatHitCounts({kind, ...review.open}, t), explained: review.explained.size}
    return t(review.open.hitCount ? 'hit.someExplained' : 'hit.allExplained', values)
  }
  if (!hitCount) return t('analysis.found.none')
  const values = {hits: hitCount, rows: rowCount ?? 0}
  const variant = isSampleKind(kind)
    ? 'drawn'
    : ledgerTests[kind].unsummed
      ? 'places'
      : hitCount === rowCount
        ? 'rows'
        : 'groups'
  return [t(`analysis.found.${variant}`, values), ...(amount === null ? [] : [t('analysis.found.sum', {amount})])].join(
    ' ',
  )
}

type ResultCoverage = Pick<LedgerResultTable, 'kind' | 'coverage'>

/**
 * Describes how many of the ledger's rows were tested and why the others were skipped. Earlier releases did not store
 * these counts, so `tested` is null for an old result until they are backfilled.
 */
export function describeResultCoverage(ledger: LedgerTable, {kind, coverage}: ResultCoverage, t: Translate) {
  const rows = ledger.rowCount ?? 0
  if (coverage === null) return {tested: null, rows, untested: [], text: t('analysis.coverage.unknown', {rows})}
  const {tested, untested} = readJson(coverage)
  const why = (reason: RowSkipReason) => {
    const field = ledgerFields.find((each) => each === reason)
    return field
      ? t('analysis.coverage.lacks', {field: ledgerFieldLabel(ledger, field, t)})
      : t(`analysis.coverage.reason.${reason}`)
  }
  const reasons = untested
    .map((each) => t('analysis.coverage.rows', {why: why(each.reason), rows: each.rows}))
    .join(', ')
  const key = `analysis.coverage.${isSampleKind(kind) ? 'sample' : 'test'}.${tested === rows ? 'all' : 'some'}`
  const text = t(key, {tested, rows, others: rows - tested, reasons})
  // The ledger's withdrawal is noted in this text, because the text is shown wherever the result appears.
  return {tested, rows, untested, text: ledger.withdrawnOn ? `${text} · ${t('ledger.resultWithdrawn')}` : text}
}

/** Describes what a test found, always together with how many rows it covered. */
export function describeAnalysisOutcome(
  ledger: LedgerTable,
  result: ResultCounts & ResultCoverage,
  t: Translate,
): string {
  const {tested, text} = describeResultCoverage(ledger, result, t)
  return `${tested === 0 && !result.hitCount ? t('analysis.state.noRows') : formatHitCounts(result, t)} · ${text}`
}

export const formatHitNote = (
  kind: LedgerAnalysisKind,
  {note}: Pick<StoredLedgerHit, 'note'>,
  t: Translate,
): string | null => (note ? t(note.pair ? 'hit.digits.note' : `analysis.kind.${kind}.note`, note) : null)

const repeatsCoverage = /\.(?:noSeries|noHolidays|noClass)$/

export function formatResultRemarks(
  result: Pick<LedgerResultTable, 'kind' | 'summary' | 'coverage'>,
  t: Translate,
): string[] {
  const {said = [], atIssue: amount} = parseResultSummary(result)
  return [
    ...(amount
      ? [t('analysis.atIssue.ofAll', {what: t(`analysis.atIssue.${questionedAmountBasisByTest[result.kind]}`), amount})]
      : []),
    ...said
      .filter(({key}) => result.coverage === null || !repeatsCoverage.test(key))
      .map(({key, values}) => t(key, values)),
  ]
}
