// Converts a working paper's samples to a common format, whether they were drawn in the working paper or from a ledger.
import {type Ability, type Reader, rowById, type Translate} from '#core'
import {formatSampleSummary} from '../../fieldwork/paper/paper-signature.page.ts'
import {parseStoredSample, type Sample} from '../../fieldwork/paper/sample.ts'
import type {WorkingPaperTable} from '../../fieldwork/paper/tables.ts'
import {parseAttachedLedgerResults} from '../../fieldwork/paper/working-paper.ts'
import {isSampleKind, type SampleKind} from '../analysis/analysis.ts'
import {getLedgerKindAndFields} from '../analysis/book.store.ts'
import {getLedgerAmountField} from '../analysis/book.ts'
import {type LedgerWithResult, type Locale, loadLedgerRowsByLine} from '../analysis/hits.page.ts'
import {ledgerResultsByIds} from '../analysis/result.store.ts'
import {
  describeAnalysis,
  describeResultCoverage,
  formatAnalysisName,
  formatResultRemarks,
  parseAnalysisQuery,
  parseResultSummary,
  parseStoredHits,
} from '../analysis/result.ts'
import {ledgerDisplayColumns} from '../ledger/ledger.page.ts'
import {ledgers} from '../ledger/ledger.store.ts'
import {type DrawnSample, workingPaperSampleKey} from './tick-sheet.ts'

/** Without `ability`, the samples of all ledgers are loaded. */
export async function loadWorkingPaperSamples(
  db: Reader,
  ability: Ability | null,
  paper: WorkingPaperTable,
  locale: Locale,
) {
  const own = parseStoredSample(paper.sample)
  const samples = own ? [fromPaper(own, locale.t)] : []
  const ids = parseAttachedLedgerResults(paper).map(({id}) => id)
  const results = await ledgerResultsByIds(db, ids)
  for (const result of results.sort((a, b) => ids.indexOf(a.id) - ids.indexOf(b.id))) {
    const {kind} = result
    if (!isSampleKind(kind)) continue
    const ledger = await (ability ? ledgers.one(db, ability, result.ledgerId) : rowById(db, 'ledger', result.ledgerId))
    if (ledger) samples.push(await fromLedger(db, {ledger, result}, kind, locale))
  }
  return samples
}

const fromPaper = (sample: Sample, t: Translate): DrawnSample => ({
  key: workingPaperSampleKey,
  title: formatSampleSummary(sample, t),
  ledgerId: null,
  kind: 'random',
  description: [
    formatSampleSummary(sample, t),
    ...(sample.source ? [t('paper.sample.from', {source: sample.source})] : []),
  ],
  omitted: 0,
  plan: sample.plan,
  headings: [t('paper.sample.number'), ...(sample.lines ? [t('paper.sample.item')] : [])],
  items: sample.drawn.map(({number, text}, at) => ({
    place: at + 1,
    number,
    cells: [String(number), ...(text === null ? [] : [text])],
    book: null,
    stratum: 0,
    draws: 1,
  })),
  strata: [{count: sample.count, amount: null}],
})

async function fromLedger(
  db: Reader,
  read: LedgerWithResult,
  kind: SampleKind,
  {lang, t}: Locale,
): Promise<DrawnSample> {
  const {ledger, result} = read
  const query = parseAnalysisQuery(result)
  const {confidence, tolerable, expected = 0} = query.parameters
  const hits = parseStoredHits(result)
  const rows = await loadLedgerRowsByLine(
    db,
    ledger.id,
    hits.flatMap(({lines}) => lines),
  )
  const columns = ledgerDisplayColumns(ledger, lang, t)
  const amountName = getLedgerAmountField(getLedgerKindAndFields(ledger))
  const {parts, population, fullFrom, said: remarks} = parseResultSummary(result)
  const coverage = describeResultCoverage(ledger, result, t)
  // Samples stored by earlier releases have no `population`. For their monetary unit samples, the population's total
  // amount is read from the values of the result's first remark.
  const total = population?.amount ?? Number(remarks?.[0]?.values?.total)
  const count = coverage.tested ?? coverage.rows
  return {
    key: result.id,
    title: `${formatAnalysisName(kind, t)} · ${ledger.title}`,
    ledgerId: ledger.id,
    kind,
    description: [
      `${ledger.title}: ${describeAnalysis(ledger, query, t)}`,
      coverage.text,
      ...formatResultRemarks(result, t),
    ],
    omitted: coverage.rows - count,
    plan: confidence && tolerable ? {confidence, tolerable, expected} : undefined,
    headings: columns.map(({label}) => label),
    items: hits.map(({lines: [number = 0], amount, note}, at) => {
      const row = rows.get(number)!
      return {
        place: at + 1,
        number,
        cells: columns.map(({of}) => of(row)),
        book: row[amountName] === null ? null : amount,
        stratum: fullFrom && amount >= fullFrom ? null : Number(note?.stratum ?? 1) - 1,
        draws: Number(note?.count ?? 1),
      }
    }),
    strata: parts ?? [{count, amount: total || null}],
  }
}
