// A stored result, and how it is put into words.
import {createHash} from 'node:crypto'
import type {Translate} from '../../platform/messages/index.ts'
import {formatBaht} from '../../platform/thai/money.ts'
import {fieldLabel} from '../ledger/rows.page.ts'
import type {LedgerTable} from '../ledger/tables.ts'
import {type Asked, isSample, type KeptHit, type ResultKind, type Summary} from './analysis.ts'
import {shapeOf} from './book.store.ts'
import {sinceField} from './book.ts'
import {filledFields} from './cells.ts'
import {ledgerTests} from './ledger-tests.ts'
import type {Outcome} from './outcome.ts'
import type {LedgerResultTable} from './tables.ts'

export const askedOf = ({kind, parameters}: Pick<LedgerResultTable, 'kind' | 'parameters'>): Asked => ({
  kind,
  parameters: JSON.parse(parameters),
})

export const hitsOf = ({hits}: Pick<LedgerResultTable, 'hits'>): KeptHit[] => JSON.parse(hits ?? '[]')
export const summaryOf = ({summary}: Pick<LedgerResultTable, 'summary'>): Summary => JSON.parse(summary ?? '{}')

export const storedOutcome = ({summary, hits, ...counts}: Outcome) => ({
  ...counts,
  summary: JSON.stringify(summary),
  hits: JSON.stringify(hits),
})

/** Whether every hit is stored with all its rows. */
export const isWhole = ({hitCount}: Pick<LedgerResultTable, 'hitCount'>, hits: readonly KeptHit[]): boolean =>
  hits.length === hitCount && hits.every(({lines, count}) => lines.length === count)

/** Stands for a result, with the rows in which it was found, in what a signature covers. */
export function hashOfResult({fileHash, rowsHash}: LedgerTable, result: LedgerResultTable): string {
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
  ]
  return createHash('sha256').update(JSON.stringify(all)).digest('hex')
}

export const nameOf = (kind: ResultKind, t: Translate): string => t(`analysis.kind.${kind}.name`)

/** What a test looks for or how a sample is drawn, with all its parameters, in the words of this kind of ledger. */
export function sentenceOf(ledger: LedgerTable, {kind, parameters}: Asked, t: Translate): string {
  const {holidays: _, years: __, bounds = [], ...plain} = parameters
  const shape = shapeOf(ledger)
  return t(`analysis.kind.${kind}.does`, {
    ...plain,
    bounds: bounds.map(formatBaht).join(' / '),
    rows: ledger.rowCount ?? 0,
    party: fieldLabel(ledger, 'party', t),
    since: fieldLabel(ledger, sinceField(shape), t),
    fields: filledFields(shape)
      .map((field) => fieldLabel(ledger, field, t))
      .join(', '),
  })
}

type Counted = Pick<LedgerResultTable, 'kind' | 'hitCount' | 'rowCount' | 'amount'>

/** How much was found: hits, rows where these are more, and their sum. */
export function countsOf({kind, hitCount, rowCount, amount}: Counted, t: Translate): string {
  if (!hitCount) return t('analysis.found.none')
  const values = {hits: hitCount, rows: rowCount ?? 0}
  const way = isSample(kind)
    ? 'drawn'
    : ledgerTests[kind].unsummed
      ? 'places'
      : hitCount === rowCount
        ? 'rows'
        : 'groups'
  return [t(`analysis.found.${way}`, values), ...(amount === null ? [] : [t('analysis.found.sum', {amount})])].join(' ')
}

export const noteOf = (kind: ResultKind, {note}: Pick<KeptHit, 'note'>, t: Translate): string | null =>
  note ? t(`analysis.kind.${kind}.note`, note) : null

export const remarksOf = (result: Pick<LedgerResultTable, 'summary'>, t: Translate): string[] =>
  (summaryOf(result).said ?? []).map(({key, values}) => t(key, values))
