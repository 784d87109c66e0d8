// Builds the tables of a ledger test result, shared by the result page, working papers and findings.

import type {Reader, Translate} from '#core'
import {cell, figure} from '#services/approvals'
import {formatBaht, formatInstant, grouped, type Lang} from '#thai'
import {fact} from '#web'
import {type RowColumn, rowColumns, withdrawalText} from '../ledger/ledger.page.ts'
import {rowsAt} from '../ledger/ledger.store.ts'
import {isTied, type LedgerField, ledgerPath} from '../ledger/ledger.ts'
import type {LedgerRowTable, LedgerTable} from '../ledger/tables.ts'
import {isSample, type Part, type ResultKind, type StoredHit} from './analysis.ts'
import {shapeOf} from './book.store.ts'
import {amountField} from './book.ts'
import {ages} from './days.ts'
import {expectedShare, sharesOf} from './first-digits.ts'
import {fieldsShownBy} from './ledger-tests.ts'
import {analysisQueryOf, hitKey, hitsOf, noteOf, type Reviewed, summaryOf} from './result.ts'
import type {HitExplanationTable, LedgerResultTable} from './tables.ts'

export type ResultRead = {ledger: LedgerTable; result: Reviewed}
export type Locale = {lang: Lang; t: Translate}
export type NumberedHit = StoredHit & {number: number; explanation?: HitExplanationTable | undefined}

/**
 * Numbers a result's stored hits and attaches their explanations. Explained hits keep their numbers but are listed
 * last.
 */
export const numberedHits = (result: Reviewed): NumberedHit[] =>
  hitsOf(result)
    .map((hit, at) => ({...hit, number: at + 1, explanation: result.review?.explained.get(hitKey(hit))}))
    .sort((a, b) => Number(!b.explanation) - Number(!a.explanation))

export const explanationText = (state: 'explained' | 'grown', explanation: HitExplanationTable, t: Translate): string =>
  t(`hit.${state}`, {reason: explanation.reason, by: explanation.recordedByName, at: explanation.recordedAt})

/** Returns the first hits until they total `maxRows` rows, truncating each hit to `maxRowsPerHit` rows. */
export function firstHits(hits: readonly NumberedHit[], most: number, mostEach: number): NumberedHit[] {
  let rows = 0
  return hits
    .map((hit) => ({...hit, lines: hit.lines.slice(0, mostEach)}))
    .filter(({lines}) => {
      rows += lines.length
      return rows - lines.length < most
    })
}

const linesATime = 500

export async function rowsByLine(db: Reader, ledgerId: string, lines: readonly number[]) {
  const rows = new Map<number, LedgerRowTable>()
  for (let from = 0; from < lines.length; from += linesATime)
    for (const row of await rowsAt(db, ledgerId, lines.slice(from, from + linesATime))) rows.set(row.line, row)
  return rows
}

/** Returns the ledger fields to display: those that identify a row, and those that the tests examined. */
function fieldsShown(ledger: LedgerTable, kinds: readonly ResultKind[]): readonly LedgerField[] {
  const shape = shapeOf(ledger)
  if (kinds.includes('unreadCells') || shape.kind === 'trialBalance') return shape.fields
  const named = shape.fields.includes('party') && shape.kind !== 'vouchers'
  const tested = kinds.flatMap((kind) => (isSample(kind) ? [] : fieldsShownBy(kind, shape)))
  return [
    'number',
    'day',
    ...(named ? ['party' as const] : (['account', 'description'] as const)),
    ...(amountField(shape) === 'debit' ? (['debit', 'credit'] as const) : (['amount'] as const)),
    ...tested,
  ]
}

/** Returns the table columns for the hits of these tests. The first column is the row's position in the file. */
export function shownColumns(ledger: LedgerTable, kinds: readonly ResultKind[], {lang, t}: Locale): RowColumn[] {
  const shown = fieldsShown(ledger, kinds)
  return rowColumns(ledger, lang, t).filter(({field}) => field === 'place' || shown.includes(field))
}

export const headOf = (columns: readonly RowColumn[]) =>
  columns.map(({field, label, isNumber}) => ({text: label, number: isNumber && field !== 'place'}))

export const cellsOf = (columns: readonly RowColumn[], row: LedgerRowTable) =>
  columns.map(({field, label, isNumber, of}) => ({
    text: of(row),
    number: isNumber && field !== 'place',
    isDay: field === 'day' || field === 'dueOn',
    column: label,
  }))

/**
 * Builds the table of the given hits with their ledger rows. `more` is the number of a hit's rows that are not shown.
 */
export async function hitTable(
  db: Reader,
  {ledger, result}: ResultRead,
  hits: readonly NumberedHit[],
  {lang, t}: Locale,
) {
  // Show the invoice reference for duplicate payments that were graded by it.
  const isGraded = hits.some(({note}) => note?.likeness)
  const columns = shownColumns(ledger, isGraded ? [result.kind, 'sameReference'] : [result.kind], {lang, t})
  const lines = hits.flatMap(({lines}) => lines)
  const rows = await rowsByLine(db, ledger.id, lines)
  return {
    head: headOf(columns),
    hits: hits.map((hit) => ({
      place: hit.number,
      said: [
        ...(hit.count > 1 && result.amount !== null
          ? [t('analysis.hit.sum', {rows: hit.count, amount: hit.amount})]
          : []),
        ...[noteOf(result.kind, hit, t) ?? []].flat(),
        ...(['explained', 'grown'] as const).flatMap((state) => {
          const explanation = result.review?.[state].get(hitKey(hit))
          return explanation ? explanationText(state, explanation, t) : []
        }),
      ],
      explanationId: hit.explanation?.id ?? null,
      more: hit.count - hit.lines.length,
      rows: hit.lines.flatMap((line) => rows.get(line) ?? []).map((row) => cellsOf(columns, row)),
    })),
  }
}

export type HitTable = Awaited<ReturnType<typeof hitTable>>

/** Converts a hit to the view model of `_hits.hbs`, in which the hit's number and note span all its rows. */
export const hitOfPage = ({rows, ...hit}: HitTable['hits'][number]) => ({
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
export function partsTable(result: LedgerResultTable, t: Translate) {
  const {parts} = summaryOf(result)
  if (!parts) return null
  const head = (first: string, ...more: string[]) => [
    cell(t(`analysis.part.${first}`)),
    ...['rows', ...more].map((name) => figure(t(`analysis.part.${name}`))),
  ]
  const rows = (labelOf: (at: number) => string, more: (part: Part, at: number) => string[]) =>
    parts.map((part, at) => [cell(labelOf(at)), ...[grouped(part.count), ...more(part, at)].map(figure)])
  if (result.kind === 'firstDigits') {
    const shares = sharesOf(parts)
    const compared = (_: Part, at: number) => [shares[at] ?? 0, expectedShare(at + 1)].map(percent)
    return {head: head('digit', 'share', 'expected'), rows: rows((at) => String(at + 1), compared)}
  }
  if (result.kind === 'ageing') {
    const label = (at: number) => (at === 0 ? t('analysis.part.notDue') : rangeOf('days', ages, at, t))
    return {head: head('age', 'amount'), rows: rows(label, ({amount}) => [formatBaht(amount)])}
  }
  const {bounds = []} = analysisQueryOf(result).parameters
  return {
    head: head('stratum', 'amount', 'drawn'),
    rows: rows(
      (at) => `${at + 1}. ${rangeOf('baht', bounds, at, t)}`,
      ({amount, drawn = 0}) => [formatBaht(amount), grouped(drawn)],
    ),
  }
}

function rangeOf(unit: 'days' | 'baht', bounds: readonly number[], at: number, t: Translate): string {
  const range = at === 0 ? 'upTo' : at === bounds.length ? 'above' : 'between'
  return t(`analysis.part.${unit}.${range}`, {above: bounds[at - 1] ?? 0, upTo: bounds[at] ?? 0})
}

/** Lists a result's provenance: the ledger, its file, reconciliation and hashes, and who ran the test. */
export function sourceFacts({ledger, result}: ResultRead, {lang, t}: Locale) {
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
    sourceFact('tie', withdrawalText(ledger, t) ?? tieText(ledger, t)),
    sourceFact('fileHash', inBlocks(ledger.fileHash)),
    sourceFact('rowsHash', inBlocks(ledger.rowsHash)),
    sourceFact('by', `${result.recordedByName} · ${formatInstant(result.recordedAt, lang)}`),
  ]
}

/** Describes whether the ledger was reconciled to a control total, which shows that its rows are complete. */
export const tieText = (ledger: LedgerTable, t: Translate): string =>
  isTied(ledger, ledger)
    ? t('analysis.source.tied', {total: ledger.total ?? 0, source: ledger.controlSource ?? ''})
    : t('analysis.source.notTied', {reason: ledger.differenceReason ?? ''})

/** Splits a hash into blocks of 16 characters, so that it is easy to compare and can wrap across lines. */
const inBlocks = (hash: string | null) => hash?.replace(/.{16}(?=.)/g, '$& ') ?? null
