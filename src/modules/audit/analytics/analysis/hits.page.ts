// Builds the tables of a ledger test result, shared by the result page, working papers and findings.

import type {Reader, Translate} from '#core'
import {documentCell, numericCell} from '#services/approvals'
import {formatBaht, formatInstant, formatWithCommas, type Lang} from '#thai'
import {fact} from '#web'
import {describeLedgerWithdrawal, type LedgerDisplayColumn, ledgerDisplayColumns} from '../ledger/ledger.page.ts'
import {selectLedgerRows} from '../ledger/ledger.store.ts'
import {isLedgerReconciled, type LedgerField, ledgerPath} from '../ledger/ledger.ts'
import type {LedgerRowTable, LedgerTable} from '../ledger/tables.ts'
import {type BreakdownRow, isSampleKind, type LedgerAnalysisKind, type StoredLedgerHit} from './analysis.ts'
import {getLedgerKindAndFields} from './book.store.ts'
import {getLedgerAmountField} from './book.ts'
import {ageingBandLimits} from './days.ts'
import {benfordExpectedShare, calculateFirstDigitProportions} from './first-digits.ts'
import {listTestDisplayFields} from './ledger-tests.ts'
import {
  formatHitNote,
  hitKey,
  parseAnalysisQuery,
  parseResultSummary,
  parseStoredHits,
  type ResultWithExplanations,
} from './result.ts'
import type {HitExplanationTable, LedgerResultTable} from './tables.ts'

export type LedgerWithResult = {ledger: LedgerTable; result: ResultWithExplanations}
export type Locale = {lang: Lang; t: Translate}
export type NumberedLedgerHit = StoredLedgerHit & {number: number; explanation?: HitExplanationTable | undefined}

/**
 * Numbers the items that a ledger test flagged, and attaches the auditors' explanations. Explained items keep their
 * numbers but are listed last.
 */
export const listNumberedHitsWithExplanations = (result: ResultWithExplanations): NumberedLedgerHit[] =>
  parseStoredHits(result)
    .map((hit, at) => ({...hit, number: at + 1, explanation: result.review?.explained.get(hitKey(hit))}))
    .sort((a, b) => Number(!b.explanation) - Number(!a.explanation))

export const formatHitExplanation = (
  state: 'explained' | 'grown',
  explanation: HitExplanationTable,
  t: Translate,
): string => t(`hit.${state}`, {reason: explanation.reason, by: explanation.recordedByName, at: explanation.recordedAt})

/** Returns the first hits until they total `maxRows` rows, truncating each hit to `maxRowsPerHit` rows. */
export function limitHitsToRowCount(
  hits: readonly NumberedLedgerHit[],
  maxRows: number,
  maxRowsPerHit: number,
): NumberedLedgerHit[] {
  let rows = 0
  return hits
    .map((hit) => ({...hit, lines: hit.lines.slice(0, maxRowsPerHit)}))
    .filter(({lines}) => {
      rows += lines.length
      return rows - lines.length < maxRows
    })
}

const rowBatchSize = 500

export async function loadLedgerRowsByLine(db: Reader, ledgerId: string, lines: readonly number[]) {
  const rows = new Map<number, LedgerRowTable>()
  for (let from = 0; from < lines.length; from += rowBatchSize)
    for (const row of await selectLedgerRows(db, ledgerId, lines.slice(from, from + rowBatchSize)))
      rows.set(row.line, row)
  return rows
}

/** Returns the ledger fields to display: those that identify a row, and those that the tests examined. */
function fieldsShown(ledger: LedgerTable, kinds: readonly LedgerAnalysisKind[]): readonly LedgerField[] {
  const shape = getLedgerKindAndFields(ledger)
  if (kinds.includes('unreadCells') || shape.kind === 'trialBalance') return shape.fields
  const named = shape.fields.includes('party') && shape.kind !== 'vouchers'
  const tested = kinds.flatMap((kind) => (isSampleKind(kind) ? [] : listTestDisplayFields(kind, shape)))
  return [
    'number',
    'day',
    ...(named ? ['party' as const] : (['account', 'description'] as const)),
    ...(getLedgerAmountField(shape) === 'debit' ? (['debit', 'credit'] as const) : (['amount'] as const)),
    ...tested,
  ]
}

/** Returns the table columns for the hits of these tests. The first column is the row's position in the file. */
export function listHitColumns(
  ledger: LedgerTable,
  kinds: readonly LedgerAnalysisKind[],
  {lang, t}: Locale,
): LedgerDisplayColumn[] {
  const shown = fieldsShown(ledger, kinds)
  return ledgerDisplayColumns(ledger, lang, t).filter(({field}) => field === 'place' || shown.includes(field))
}

export const buildHitTableHead = (columns: readonly LedgerDisplayColumn[]) =>
  columns.map(({field, label, isNumber}) => ({text: label, number: isNumber && field !== 'place'}))

export const buildHitRowCells = (columns: readonly LedgerDisplayColumn[], row: LedgerRowTable) =>
  columns.map(({field, label, isNumber, of}) => ({
    text: of(row),
    number: isNumber && field !== 'place',
    isDay: field === 'day' || field === 'dueOn',
    column: label,
  }))

/**
 * Builds the table of items flagged by a ledger test, each with its ledger rows. `more` is the number of an item's rows
 * that are not shown.
 */
export async function loadLedgerHitTable(
  db: Reader,
  {ledger, result}: LedgerWithResult,
  hits: readonly NumberedLedgerHit[],
  {lang, t}: Locale,
) {
  // Suspected duplicate payments are rated partly by whether their invoice references match. If they have such a
  // rating, show the reference column too.
  const isGraded = hits.some(({note}) => note?.likeness)
  const columns = listHitColumns(ledger, isGraded ? [result.kind, 'sameReference'] : [result.kind], {lang, t})
  const lines = hits.flatMap(({lines}) => lines)
  const rows = await loadLedgerRowsByLine(db, ledger.id, lines)
  return {
    head: buildHitTableHead(columns),
    hits: hits.map((hit) => ({
      place: hit.number,
      said: [
        ...(hit.count > 1 && result.amount !== null
          ? [t('analysis.hit.sum', {rows: hit.count, amount: hit.amount})]
          : []),
        ...[formatHitNote(result.kind, hit, t) ?? []].flat(),
        ...(['explained', 'grown'] as const).flatMap((state) => {
          const explanation = result.review?.[state].get(hitKey(hit))
          return explanation ? formatHitExplanation(state, explanation, t) : []
        }),
      ],
      explanationId: hit.explanation?.id ?? null,
      more: hit.count - hit.lines.length,
      rows: hit.lines.flatMap((line) => rows.get(line) ?? []).map((row) => buildHitRowCells(columns, row)),
    })),
  }
}

export type HitTable = Awaited<ReturnType<typeof loadLedgerHitTable>>

/**
 * Converts a hit (ledger rows that a test flagged together) to the view model of `_hits.hbs`. In that table, the cells
 * with the hit's number and note span all its rows.
 */
export const toHitViewModel = ({rows, ...hit}: HitTable['hits'][number]) => ({
  ...hit,
  explain: null,
  revoke: null,
  related: [],
  span: rows.length,
  first: rows[0] ?? [],
  later: rows.slice(1),
})

const percent = (share: number): string => (share * 100).toFixed(1)

/**
 * Builds a result's breakdown table by first digit, age band or stratum. Returns null if the result has no breakdown.
 */
export function buildBreakdownTable(result: LedgerResultTable, t: Translate) {
  const {parts} = parseResultSummary(result)
  if (!parts) return null
  const head = (first: string, ...more: string[]) => [
    documentCell(t(`analysis.part.${first}`)),
    ...['rows', ...more].map((name) => numericCell(t(`analysis.part.${name}`))),
  ]
  const rows = (labelOf: (at: number) => string, more: (part: BreakdownRow, at: number) => string[]) =>
    parts.map((part, at) => [
      documentCell(labelOf(at)),
      ...[formatWithCommas(part.count), ...more(part, at)].map(numericCell),
    ])
  if (result.kind === 'firstDigits') {
    const shares = calculateFirstDigitProportions(parts)
    const compared = (_: BreakdownRow, at: number) => [shares[at] ?? 0, benfordExpectedShare(at + 1)].map(percent)
    return {head: head('digit', 'share', 'expected'), rows: rows((at) => String(at + 1), compared)}
  }
  if (result.kind === 'ageing') {
    const label = (at: number) => (at === 0 ? t('analysis.part.notDue') : rangeOf('days', ageingBandLimits, at, t))
    return {head: head('age', 'amount'), rows: rows(label, ({amount}) => [formatBaht(amount)])}
  }
  const {bounds = []} = parseAnalysisQuery(result).parameters
  return {
    head: head('stratum', 'amount', 'drawn'),
    rows: rows(
      (at) => `${at + 1}. ${rangeOf('baht', bounds, at, t)}`,
      ({amount, drawn = 0}) => [formatBaht(amount), formatWithCommas(drawn)],
    ),
  }
}

function rangeOf(unit: 'days' | 'baht', bounds: readonly number[], at: number, t: Translate): string {
  const range = at === 0 ? 'upTo' : at === bounds.length ? 'above' : 'between'
  return t(`analysis.part.${unit}.${range}`, {above: bounds[at - 1] ?? 0, upTo: bounds[at] ?? 0})
}

/** Lists a result's provenance: the ledger, its file, reconciliation and hashes, and who ran the test. */
export function listResultProvenance({ledger, result}: LedgerWithResult, {lang, t}: Locale) {
  const sourceFact = (name: string, value: string | null, href: string | null = null) =>
    fact(t(name.endsWith('Hash') ? `ledger.field.${name}` : `analysis.source.${name}`), value ?? t('layout.none'), {
      href,
    })
  return [
    sourceFact(
      'ledger',
      t('analysis.source.rows', {title: ledger.title, rows: ledger.rowCount ?? 0}),
      ledgerPath(ledger),
    ),
    sourceFact('file', ledger.fileName),
    sourceFact('tie', describeLedgerWithdrawal(ledger, t) ?? describeLedgerReconciliation(ledger, t)),
    sourceFact('fileHash', formatHashBlocks(ledger.fileHash)),
    sourceFact('rowsHash', formatHashBlocks(ledger.rowsHash)),
    sourceFact('by', `${result.recordedByName} · ${formatInstant(result.recordedAt, lang)}`),
  ]
}

/** Describes whether the ledger was reconciled to a control total, which shows that its rows are complete. */
export const describeLedgerReconciliation = (ledger: LedgerTable, t: Translate): string =>
  isLedgerReconciled(ledger, ledger)
    ? t('analysis.source.tied', {total: ledger.total ?? 0, source: ledger.controlSource ?? ''})
    : t('analysis.source.notTied', {reason: ledger.differenceReason ?? ''})

/** Splits a hash into blocks of 16 characters, so that it is easy to compare and can wrap across lines. */
const formatHashBlocks = (hash: string | null) => hash?.replace(/.{16}(?=.)/g, '$& ') ?? null
