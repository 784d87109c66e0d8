// Drafts a finding's text from ledger test hits. The table is tab-separated text, like a pasted table, so that the
// auditor can edit it.

import {type Reader, translator} from '#core'
import {truncateAndMaskIds} from '#lib/tables'
import {formatBahtWithSatang, ledgerDisplayColumns} from '../ledger/ledger.page.ts'
import type {LedgerRowTable, LedgerTable} from '../ledger/tables.ts'
import {isSampleKind, type LedgerAnalysisKind, ledgerTestGroups} from './analysis.ts'
import {calculateQuestionedAmount, questionedAmountBasisByTest} from './at-issue.ts'
import {describeLedgerHits} from './explanation.page.ts'
import {
  type LedgerWithResult,
  limitHitsToRowCount,
  listHitColumns,
  listNumberedHitsWithExplanations,
  loadLedgerRowsByLine,
  type NumberedLedgerHit,
} from './hits.page.ts'
import type {LedgerRowRanking} from './ranking.ts'
import {
  describeAnalysis,
  describeResultCoverage,
  formatAnalysisName,
  formatHitCounts,
  formatHitNote,
  parseAnalysisQuery,
  parseResultSummary,
  type ResultWithExplanations,
  withoutTotalAmount,
} from './result.ts'

const t = translator('th')
const maxRows = 50
const maxRowsPerHit = 15
/** The maximum length of the generated table, which leaves room for the auditor's own text. */
const maxLength = 6000

const inBaht = (label: string) => t('analysis.finding.inBaht', {label})

const toTabSeparatedText = (rows: readonly string[][]): string => rows.map((cells) => cells.join('\t')).join('\n')

/**
 * Chooses the columns of a finding's table so that it fits A4: the row's identifier, its other values combined in one
 * cell, and its amount.
 */
function ledgerFindingColumns(ledger: LedgerTable, kinds: readonly LedgerAnalysisKind[]) {
  const [place, ...columns] = listHitColumns(ledger, kinds, {lang: 'th', t})
  const project =
    ledger.kind === 'contracts' && ledgerDisplayColumns(ledger, 'th', t).find(({field}) => field === 'reference')
  const key = project || columns.find(({field}) => field === 'number' || field === 'account') || place!
  const money = columns.filter(({isNumber}) => isNumber).slice(-1)
  const others = columns.filter((it) => it.field !== key.field && !money.includes(it))
  // For procurement tests, limit the table's text columns to the date, party, office and description. These tests read
  // many more fields, but the test's own description already covers those.
  const isPurchase = kinds.some((kind) => ['splitting', ...ledgerTestGroups.procurement].includes(kind))
  const texts = isPurchase
    ? others.filter(({field}) => ['day', 'party', 'office', 'description'].includes(field))
    : others
  return {
    head: [
      project ? t('analysis.finding.project') : key.label,
      texts.map(({label}) => label).join(' / '),
      ...money.map(({label}) => inBaht(label)),
    ],
    cellsOf: (row: LedgerRowTable) => [
      truncateAndMaskIds(key.of(row), 40) || `${place!.label} ${place!.of(row)}`,
      texts.map(({of}) => truncateAndMaskIds(of(row), 60) || '-').join(' / '),
      ...money.map(({of}) => of(row) || '-'),
    ],
  }
}

const sumAtIssue = (kind: LedgerAnalysisKind, hits: readonly NumberedLedgerHit[]): number =>
  hits.reduce((sum, hit) => sum + calculateQuestionedAmount(kind, hit), 0)

/**
 * Returns the total amount of the flagged ledger items that no auditor has explained. A large test result does not
 * store every item, so the explained amounts are subtracted from the result's overall total. Returns null if that
 * total, or one of the explained items, was not stored.
 */
function openAtIssue(result: ResultWithExplanations): number | null {
  const {atIssue} = parseResultSummary(result)
  const explained = listNumberedHitsWithExplanations(result).filter(({explanation}) => explanation)
  const isKnown = atIssue !== undefined && explained.length === (result.review?.explained.size ?? 0)
  return isKnown ? atIssue - sumAtIssue(result.kind, explained) : null
}

/**
 * Drafts the title of an audit finding and its description of what was found. `hits` holds the flagged items that the
 * finding is about: a single item or, with `isAll`, all stored items that no auditor has explained.
 */
export async function draftLedgerFindingTexts(
  db: Reader,
  read: LedgerWithResult,
  hits: readonly NumberedLedgerHit[],
  isAll: boolean,
) {
  const {ledger, result} = read
  const {kind, review} = result
  const what = questionedAmountBasisByTest[kind] && t(`analysis.atIssue.${questionedAmountBasisByTest[kind]}`)
  const count = isAll ? ((review?.open ?? result).hitCount ?? 0) : 1
  const total = count === hits.length ? sumAtIssue(kind, hits) : openAtIssue(result)
  const {head, listed, sumRow} = await buildHitTable(
    db,
    read,
    hits,
    isAll ? listNumberedHitsWithExplanations(result) : hits,
  )
  const rest = count - listed.length
  const restAtIssue = what && total !== null ? formatBahtWithSatang(total - sumAtIssue(kind, listed)) : ''
  const table = [
    [...head, what ? inBaht(what) : ''],
    ...listed.flatMap(({rows}) => rows),
    ...(rest > 0 ? [[...sumRow(t('analysis.finding.more', {rest})), restAtIssue]] : []),
    ...(what && total !== null && count > 1
      ? [[...sumRow(t('analysis.finding.total')), formatBahtWithSatang(total)]]
      : []),
  ]
  const opening = [
    t('analysis.finding.opening', {
      title: ledger.title,
      coverage: describeResultCoverage(ledger, result, t).text,
      does: describeAnalysis(ledger, parseAnalysisQuery(result), t),
    }),
    isAll ? formatHitCounts(what ? withoutTotalAmount(result) : result, t) : t('analysis.finding.these'),
    what &&
      t(`analysis.atIssue.${total === null ? 'atLeast' : 'total'}`, {what, amount: total ?? sumAtIssue(kind, hits)}),
  ]
  const name = isSampleKind(kind) ? t('analysis.finding.sampled') : formatAnalysisName(kind, t)
  return {
    title: `${name} (${(!isAll && table[1]?.[1]) || ledger.title})`.slice(0, 240),
    conditionFound: `${opening.filter(Boolean).join(' ')}\n${toTabSeparatedText(table)}`,
  }
}

/**
 * Builds a finding's table of the most significant flagged items, as many as fit the length limit. A project priced
 * above its reference price or budget is summarised in one table row. An item is numbered by its rank in `ranked`, so
 * that it keeps its number when another item is explained.
 */
async function buildHitTable(
  db: Reader,
  {ledger, result: {kind, amount}}: LedgerWithResult,
  hits: readonly NumberedLedgerHit[],
  ranked: readonly NumberedLedgerHit[],
) {
  const columns = ledgerFindingColumns(
    ledger,
    ranked.some(({note}) => note?.likeness) ? [kind, 'sameReference'] : [kind],
  )
  const ceiling = kind === 'aboveReference' ? 'referencePrice' : kind === 'aboveBudget' && 'budget'
  const prices = ceiling && [ceiling, 'projectPrice'].map((field) => inBaht(t(`ledger.column.${field}`)))
  const head = [t('analysis.hit.number'), ...(prices ? [columns.head[0]!, ...prices] : columns.head)]
  const sumRow = (label: string) => head.map((_, at) => (at === (ceiling ? 1 : 2) ? label : ''))
  const sorted = ranked.toSorted(
    (a, b) =>
      (a.grade ?? 0) - (b.grade ?? 0) || calculateQuestionedAmount(kind, b) - calculateQuestionedAmount(kind, a),
  )
  const ranks = new Map(sorted.map(({number}, at) => [number, at + 1]))
  const included = new Set(hits.map(({number}) => number))
  const first = limitHitsToRowCount(
    sorted.filter(({number}) => included.has(number)),
    maxRows,
    ceiling ? 1 : maxRowsPerHit,
  )
  const byLine = await loadLedgerRowsByLine(
    db,
    ledger.id,
    first.flatMap(({lines}) => lines),
  )
  function rowsOf(hit: NumberedLedgerHit, number: string): string[][] {
    const {lines, count, note} = hit
    const rows = lines.map((line, at) => [at === 0 ? number : '', ...columns.cellsOf(byLine.get(line)!)])
    const price = Number(note?.price ?? hit.amount)
    if (ceiling)
      return [
        [...rows[0]!.slice(0, 2), ...[price - calculateQuestionedAmount(kind, hit), price].map(formatBahtWithSatang)],
      ]
    if (count > lines.length) rows.push(sumRow(t('analysis.hit.more', {rows: count - lines.length})))
    const label = note?.price ? t('ledger.column.projectPrice') : t('analysis.finding.sum', {rows: count})
    if (amount !== null && (count > 1 || price !== hit.amount))
      rows.push(sumRow(`${label} ${formatBahtWithSatang(price)}`))
    if (note && (note.likeness || !questionedAmountBasisByTest[kind]))
      rows.at(-1)![2] += ` (${formatHitNote(kind, hit, t)})`
    return rows
  }
  let length = 0
  const listed = first.flatMap((hit, place) => {
    const rows = rowsOf(hit, String(ranks.get(hit.number)))
    for (const row of rows)
      row.push(
        row === rows.at(-1) && questionedAmountBasisByTest[kind]
          ? formatBahtWithSatang(calculateQuestionedAmount(kind, hit))
          : '',
      )
    length += toTabSeparatedText(rows).length
    return place === 0 || length <= maxLength ? {...hit, rows} : []
  })
  return {head, listed, sumRow}
}

/** Drafts the title and description of a finding about one ledger row, from all the tests that the row fails. */
export async function draftRowFindingTexts(
  db: Reader,
  ledger: LedgerTable,
  row: LedgerRowTable,
  failures: ReturnType<LedgerRowRanking['failuresOf']>,
) {
  const kinds = failures.map(({result}) => result.kind)
  const columns = ledgerFindingColumns(ledger, kinds)
  const cells = columns.cellsOf(row)
  const described = await describeLedgerHits(
    db,
    ledger,
    failures.map(({result, hit}) => ({kind: result.kind, lines: [row.line], ...hit})),
    {lang: 'th', t},
  )
  const items = failures.map(({result, hit}, at) => {
    const how = `(${describeAnalysis(ledger, parseAnalysisQuery(result), t)} ${describeResultCoverage(ledger, result, t).text})`
    return ['-', described[at]?.label, hit && formatHitNote(result.kind, hit, t), how].filter(Boolean).join(' ')
  })
  const opening = t('hit.ranking.opening', {title: ledger.title, row: cells[0]!, tests: kinds.length})
  return {
    title: `${kinds.map((kind) => formatAnalysisName(kind, t)).join(', ')} (${cells[0]})`.slice(0, 240),
    conditionFound: [opening, toTabSeparatedText([columns.head, cells]), ...items].join('\n'),
  }
}
