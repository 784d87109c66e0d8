// The page of one ledger test or sample result: its parameters, hits, Benford charts and follow-up actions.
import type {Translate} from '#core'
import {newId} from '#lib'
import {documentCell, numericCell} from '#services/approvals'
import type {JobProgress} from '#services/jobs'
import {formatWithCommas} from '#thai'
import {buildPager, pageHead, withQuery} from '#web'
import {isConsulting} from '../../fieldwork/engagement/engagement.ts'
import {workingPaperPath} from '../../fieldwork/paper/working-paper.ts'
import {acceptsDraftFindings, findingPath} from '../../follow-up/finding/finding.ts'
import {
  attachToWorkingPaperPath,
  explanationPath,
  isSampleKind,
  ledgerTestsPath,
  resultPath,
  samplesPath,
} from './analysis.ts'
import {benfordExpectedShare, calculateFirstDigitProportions, lowestDigitPair} from './first-digits.ts'
import {
  buildBreakdownTable,
  type HitTable,
  type Locale,
  limitHitsToRowCount,
  listNumberedHitsWithExplanations,
  listResultProvenance,
  type NumberedLedgerHit,
  toHitViewModel,
} from './hits.page.ts'
import {areAllHitsStored} from './outcome.ts'
import {type LedgerContext, ledgerCrumbs} from './read-ledger.ts'
import type {
  LedgerResultOverview,
  listFindingsDraftedFromLedger,
  listWorkingPapersCitingResult,
} from './result.store.ts'
import {
  describeAnalysis,
  describeAnalysisOutcome,
  describeResultCoverage,
  formatAnalysisName,
  formatHitCounts,
  formatResultRemarks,
  iterateHitLineNumbers,
  parseAnalysisQuery,
  parseResultSummary,
  parseStoredHits,
  type ResultWithExplanations,
} from './result.ts'
import type {LedgerResultTable} from './tables.ts'
import {buildAnalysisJobView, buildTestStatusBadge} from './tests.page.ts'

const plot = {left: 10, step: 46, bar: 30, top: 22, floor: 182}

/**
 * Builds the first-digit chart: a bar for each digit's share, and a line through the shares that Benford's law expects.
 */
function buildFirstDigitChart(result: LedgerResultTable) {
  const {parts} = parseResultSummary(result)
  if (result.kind !== 'firstDigits' || !parts) return null
  const shares = calculateFirstDigitProportions(parts)
  const yOf = (share: number) =>
    Math.round(plot.floor - (share / Math.max(benfordExpectedShare(1), ...shares)) * (plot.floor - plot.top))
  const bars = shares.map((share, at) => {
    const x = plot.left + at * plot.step
    const y = yOf(share)
    const expectedY = yOf(benfordExpectedShare(at + 1))
    const labelY = Math.min(y, expectedY) - 8
    return {
      digit: at + 1,
      x,
      middle: x + plot.bar / 2,
      y,
      height: plot.floor - y,
      expectedY,
      labelY,
      share: (share * 100).toFixed(1),
    }
  })
  return {bars, width: plot.bar, line: bars.map(({middle, expectedY}) => `${middle},${expectedY}`).join(' ')}
}

/**
 * Builds the Benford chart for the first two digits. Horizontal positions are percentages, so that the labels keep
 * their size on a phone.
 */
function buildDigitPairChart(result: LedgerResultTable, t: Translate) {
  const {pairs} = parseResultSummary(result)
  if (!pairs) return null
  const rows = pairs.reduce((sum, count) => sum + count, 0)
  const named = parseStoredHits(result).map(({note}) => Number(note?.pair))
  const expected = (at: number) => rows * benfordExpectedShare(lowestDigitPair + at)
  const highest = Math.max(expected(0), ...pairs)
  const yOf = (count: number) => Math.round(plot.floor - (count / highest) * (plot.floor - plot.top))
  const xOf = (at: number) => `${(3 + at * 1.04).toFixed(2)}%`
  const bars = pairs.map((count, at) => {
    const pair = lowestDigitPair + at
    const rank = named.indexOf(pair)
    const isClose = (other: number) =>
      Math.abs(other - pair) < 5 && Math.abs(yOf(pairs[other - lowestDigitPair]!) - yOf(count)) < 13
    return {
      pair,
      x: xOf(at),
      middle: xOf(at + 0.4),
      y: yOf(count),
      height: plot.floor - yOf(count),
      expectedY: yOf(expected(at)),
      isNamed: rank >= 0,
      isLabelled: rank >= 0 && !named.slice(0, rank).some(isClose),
      isTick: pair % 10 === 0,
    }
  })
  const table = {
    head: [
      documentCell(t('hit.digits.pair')),
      numericCell(t('analysis.part.rows')),
      numericCell(t('hit.digits.expected')),
    ],
    rows: pairs.map((count, at) => [
      documentCell(String(lowestDigitPair + at)),
      numericCell(formatWithCommas(count)),
      numericCell(formatWithCommas(Math.round(expected(at)))),
    ]),
  }
  return {bars, table}
}

const hitsOnPage = 50
const maxRowsPerHit = 10

/**
 * Selects the flagged items to display: the page that starts at `query.after`, or the single item numbered `query.hit`
 * with all its rows.
 */
export function selectHitsToDisplay(
  hits: readonly NumberedLedgerHit[],
  query: Record<string, string>,
): NumberedLedgerHit[] {
  const one = hits.filter(({number}) => String(number) === query.hit)
  const after = /^\d{1,6}$/.test(query.after ?? '') && Number(query.after) < hits.length ? Number(query.after) : 0
  return one.length > 0
    ? one
    : limitHitsToRowCount(hits.slice(after, after + hitsOnPage), hitsOnPage * maxRowsPerHit, maxRowsPerHit)
}

type ResultPageData = LedgerContext & {
  result: ResultWithExplanations
  table: HitTable
  beyond: {id: string; text: string}[]
  progress: JobProgress | null
  others: readonly LedgerResultOverview[]
  papers: Awaited<ReturnType<typeof listWorkingPapersCitingResult>>
  findings: Awaited<ReturnType<typeof listFindingsDraftedFromLedger>>
}

export function resultPage(read: ResultPageData, locale: Locale) {
  const {ledger, result, writes} = read
  const {t} = locale
  const {kind} = result
  const path = resultPath(ledger, result.id)
  const list = isSampleKind(kind) ? 'samples' : 'tests'
  const above = isSampleKind(kind) ? samplesPath(ledger) : ledgerTestsPath(ledger)
  const hits = listNumberedHitsWithExplanations(result)
  const isEnded = result.hitCount !== null
  const isStored = areAllHitsStored(result, hits)
  const first = hits.findIndex(({number}) => number === read.table.hits[0]?.place) + 1
  const last = Math.max(first - 1, 0) + read.table.hits.length
  const open = hits.filter(({explanation}) => !explanation).length
  const isEarlier = isEnded && !iterateHitLineNumbers(result)
  const explain = writes && !isSampleKind(kind) && !isEarlier ? explanationPath(ledger, 'new') : null
  const coverage = describeResultCoverage(ledger, result, t)
  const counts =
    coverage.tested === 0 && !result.hitCount
      ? buildTestStatusBadge(ledger, result, t).label
      : formatHitCounts(result, t)
  const origin = {result: result.id}
  const revocationOf = (id: string | null) =>
    writes && id ? withQuery(`${explanationPath(ledger, id)}/revocation`, origin) : null
  const findingOf = findingButtons(read, t)
  return {
    ...pageHead(formatAnalysisName(kind, t), ...ledgerCrumbs(read, t), {
      label: t(`analysis.${list}.title`),
      href: above,
    }),
    badge: isEnded && !isSampleKind(kind) ? buildTestStatusBadge(ledger, result, t) : null,
    lead: describeAnalysis(ledger, parseAnalysisQuery(result), t),
    means: t(`analysis.kind.${kind}.means`),
    ...buildAnalysisJobView(read.progress, path, t),
    parameters: parseAnalysisQuery(result).parameters,
    counts: isEnded ? counts : null,
    coverage: isEnded ? coverage : null,
    remarks: [
      ...formatResultRemarks(result, t),
      ...(isSampleKind(kind) && writes ? [t('sampling.nextStep')] : []),
      ...(isEnded && hits.length < (result.hitCount ?? 0) ? [t('analysis.remark.largest', {kept: hits.length})] : []),
      ...(isEarlier && writes ? [t('hit.earlier')] : []),
    ],
    explained: result.review?.explained.size ?? 0,
    toExplained: open < hits.length && open >= last ? `${withQuery(path, {after: open})}#hits` : null,
    ticks: explain && open > 1 ? {action: explain, ...origin, all: withQuery(explain, {...origin, all: 'yes'})} : null,
    pairChart: buildDigitPairChart(result, t),
    chart: buildFirstDigitChart(result),
    parts: buildBreakdownTable(result, t),
    head: read.table.head,
    hits: read.table.hits.map((hit, at) => ({
      ...toHitViewModel(hit),
      all: hit.more > 0 && hit.rows.length <= maxRowsPerHit ? `${path}?hit=${hit.place}` : null,
      finding: findingOf(hit.place, !hit.explanationId),
      explain:
        explain && !hit.explanationId ? {href: withQuery(explain, {...origin, tick: hit.place}), tick: open > 1} : null,
      related: read.findings
        .filter(({line}) => line !== null && hits[first - 1 + at]?.lines.includes(line))
        .map(({id, number}) => ({href: findingPath(id), label: t('hit.rowInFinding', {number})})),
      revoke: revocationOf(hit.explanationId),
    })),
    beyond: read.beyond.map(({id, text}) => ({text, revoke: revocationOf(id)})),
    pager: buildPager(first > 1 ? path : null, last < hits.length ? withQuery(path, {after: last}) : null),
    workbook: hits.length > 0 ? {href: `${path}/hits.xlsx`, byJob: !isStored, submission: newId()} : null,
    findingOfAll: hits.length > 1 && !isSampleKind(kind) ? findingOf(null, open > 0) : null,
    toPaper: writes && isEnded ? `${attachToWorkingPaperPath(ledger)}?result=${result.id}` : null,
    again: writes
      ? {href: `${above}/${isSampleKind(kind) ? 'new' : kind}?like=${result.id}`, label: t(`analysis.${list}.again`)}
      : null,
    facts: listResultProvenance(read, locale),
    papers: read.papers.map((paper) => ({href: workingPaperPath(paper), label: `${paper.reference} ${paper.title}`})),
    others: read.others.map((other) => ({
      href: resultPath(ledger, other.id),
      at: other.recordedAt,
      said: `${describeAnalysis(ledger, parseAnalysisQuery(other), t)} · ${describeAnalysisOutcome(ledger, other, t)}`,
    })),
  }
}

/**
 * Creates a function that returns the follow-up action for one flagged item, or for the whole result. The action is a
 * link to the audit finding already drafted from it, a button to draft a finding, or null if neither applies.
 */
function findingButtons({engagement, ledger, result, writes, findings}: ResultPageData, t: Translate) {
  const drafts = writes && acceptsDraftFindings(engagement) && !isConsulting(engagement)
  const action = `${resultPath(ledger, result.id)}/findings`
  return (hit: number | null, isOpen: boolean) => {
    const made = findings.find(
      (finding) => finding.resultId === result.id && finding.line === null && finding.hit === hit,
    )
    if (made) return {href: findingPath(made.id), label: t('analysis.finding.made', {number: made.number}), form: null}
    const ofAll = result.review?.explained.size ? 'hit.findingOfOpen' : 'analysis.finding.ofAll'
    const label = t(hit === null ? ofAll : 'analysis.finding.ofHit')
    return drafts && isOpen ? {href: null, label, form: {action, hit: hit ?? 'all', submission: newId()}} : null
  }
}
