// Displays the ledger results attached to a working paper, on screen and in print.
import {type Ability, type Reader, translator} from '#core'
import {newId} from '#lib'
import {documentCell, headingBlock, numericCell, textBlock} from '#services/approvals'
import type {DocumentBlock} from '#services/documents'
import {confirmButton} from '#web'
import type {WorkingPaperTable} from '../../fieldwork/paper/tables.ts'
import {parseAttachedLedgerResults, workingPaperPath} from '../../fieldwork/paper/working-paper.ts'
import {ledgers} from '../ledger/ledger.store.ts'
import {findTickSheet} from '../sampling/tick-sheet.ts'
import {attachToWorkingPaperPath, isSampleKind, resultPath} from './analysis.ts'
import {applyAuditorExplanations} from './explanation.ts'
import {
  buildBreakdownTable,
  type LedgerWithResult,
  type Locale,
  limitHitsToRowCount,
  listNumberedHitsWithExplanations,
  listResultProvenance,
  loadLedgerHitTable,
  toHitViewModel,
} from './hits.page.ts'
import {ledgerResultsByIds} from './result.store.ts'
import {
  describeAnalysis,
  describeAnalysisOutcome,
  describeResultCoverage,
  formatAnalysisName,
  formatHitCounts,
  formatResultRemarks,
  hashOfResult,
  parseAnalysisQuery,
} from './result.ts'

/** Loads the results attached to a working paper, in attachment order, each with its first rows. */
async function attachedResults(
  db: Reader,
  ability: Ability,
  paper: WorkingPaperTable,
  rowsOf: (read: LedgerWithResult) => number,
  locale: Locale,
) {
  const ids = parseAttachedLedgerResults(paper).map(({id}) => id)
  if (ids.length === 0) return []
  const results = await ledgerResultsByIds(db, ids)
  const sources = await ledgers.all(db, ability).where('engagementId', '=', paper.engagementId).execute()
  const attached = []
  for (const stored of ids.flatMap((id) => results.filter((each) => each.id === id))) {
    const ledger = sources.find(({id}) => id === stored.ledgerId)
    if (!ledger) continue
    const {revision = 0} = parseAttachedLedgerResults(paper).find(({id}) => id === stored.id) ?? {}
    const result = await applyAuditorExplanations(db, ledger, stored, revision)
    const present = await applyAuditorExplanations(db, ledger, stored)
    const isStale = hashOfResult(ledger, present) !== hashOfResult(ledger, result)
    const read = {ledger, result}
    const table = await loadLedgerHitTable(
      db,
      read,
      limitHitsToRowCount(listNumberedHitsWithExplanations(result), rowsOf(read), 10),
      locale,
    )
    const isCut = table.hits.length < (result.hitCount ?? 0) || table.hits.some(({more}) => more > 0)
    attached.push({
      id: result.id,
      href: resultPath(ledger, result.id),
      isSample: isSampleKind(result.kind),
      name: formatAnalysisName(result.kind, locale.t),
      does: describeAnalysis(ledger, parseAnalysisQuery(result), locale.t),
      counts: [describeAnalysisOutcome(ledger, result, locale.t), ...formatResultRemarks(result, locale.t)].join(' '),
      coverage: describeResultCoverage(ledger, result, locale.t),
      stale: isStale
        ? {
            text: locale.t('hit.stale', {counts: formatHitCounts(present, locale.t)}),
            action: attachToWorkingPaperPath(ledger),
          }
        : null,
      facts: listResultProvenance(read, locale),
      parts: buildBreakdownTable(result, locale.t),
      cut: isCut ? locale.t('analysis.paper.cut', {shown: table.hits.length, all: result.hitCount ?? 0}) : null,
      ...table,
    })
  }
  return attached
}

type Shown = {paper: WorkingPaperTable; writes: boolean}

export async function buildAttachedResultViews(
  db: Reader,
  {paper, writes}: Shown,
  reader: Locale & {ability: Ability},
) {
  const {t} = reader
  return (await attachedResults(db, reader.ability, paper, () => 10, reader)).map((result) => ({
    ...result,
    hits: result.hits.map((hit) => ({...toHitViewModel(hit), all: null, finding: null})),
    refresh: writes && result.stale ? {paperId: paper.id, submission: newId()} : null,
    removal:
      writes && !findTickSheet(paper, result.id)
        ? confirmButton(
            {
              action: `${workingPaperPath(paper)}/results/${result.id}/removal`,
              label: t('analysis.paper.remove'),
              what: t('analysis.paper.removeWhat', {name: result.name}),
            },
            t,
          )
        : null,
  }))
}

const maxPrintedRows = 200

/**
 * Builds the print blocks for a working paper's ledger results. A sample is printed in full, with a blank column for
 * the outcome of each item.
 */
export async function buildAttachedResultBlocks(
  db: Reader,
  ability: Ability,
  paper: WorkingPaperTable,
): Promise<DocumentBlock[]> {
  const t = translator('th')
  const rowsOf = ({result}: LedgerWithResult) => (isSampleKind(result.kind) ? (result.rowCount ?? 0) : maxPrintedRows)
  const all = await attachedResults(db, ability, paper, rowsOf, {lang: 'th', t})
  return all.flatMap((result, at): DocumentBlock[] => {
    const blank = result.isSample ? [documentCell('')] : []
    const hasNotes = result.hits.some(({said}) => said.length > 0)
    const noted = (text: string) => (hasNotes ? [documentCell(text)] : [])
    // Omit the rows of a sample that has a test sheet, because the sheet lists the items itself.
    const rows = (findTickSheet(paper, result.id) ? [] : result.hits).flatMap(({place, said, rows}) =>
      rows.map((cells, row) => [
        numericCell(row === 0 ? String(place) : ''),
        ...cells,
        ...noted(row === 0 ? said.join(' ') : ''),
        ...blank,
      ]),
    )
    const head = [
      numericCell(t('analysis.hit.number')),
      ...result.head,
      ...noted(t('analysis.hit.note')),
      ...blank.map(() => documentCell(t('paper.sample.heading.outcome'))),
    ]
    const same = all.findIndex(({facts}) => JSON.stringify(facts) === JSON.stringify(result.facts))
    const source =
      same < at
        ? [{label: t('analysis.source.title'), value: t('analysis.paper.sameSource', {number: same + 1})}]
        : result.facts
    return [
      headingBlock(t('analysis.paper.table', {number: at + 1, name: result.name})),
      {
        kind: 'facts',
        rows: [
          {label: t('analysis.paper.how'), value: result.does},
          ...source,
          {label: t('analysis.paper.found'), value: result.counts},
        ],
      },
      ...(result.parts ? [{kind: 'table' as const, ...result.parts}] : []),
      ...(result.parts && rows.length > 0
        ? [textBlock(t(result.isSample ? 'paper.sample.one' : 'analysis.hit.sheet'))]
        : []),
      ...(rows.length > 0 ? [{kind: 'table' as const, head, rows}] : []),
      ...(result.cut ? [textBlock(result.cut)] : []),
    ]
  })
}
