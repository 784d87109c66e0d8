// One result: what was looked for, what was found, and what can be made of it.

import type {Translate} from '#core'
import {newId} from '#lib'
import type {JobProgress} from '#services/jobs'
import {pagerOf, withQuery} from '#web'
import {isConsulting} from '../engagement/engagement.ts'
import {findingPath, takesDrafts} from '../finding/finding.ts'
import {paperPath} from '../paper/working-paper.ts'
import {isSample, resultPath, samplesPath, testsPath, toPaperPath} from './analysis.ts'
import {expectedShare, sharesOf} from './first-digits.ts'
import {
  firstHits,
  type HitTable,
  hitOfPage,
  type Locale,
  type NumberedHit,
  partsTable,
  sourceFacts,
} from './hits.page.ts'
import {crumbsToLedger, type LedgerRead} from './read-ledger.ts'
import type {findingsFrom, ListedResult, papersWith} from './result.store.ts'
import {
  analysisQueryOf,
  countsOf,
  coverageOf,
  hitsOf,
  isWhole,
  nameOf,
  outcomeText,
  remarksOf,
  sentenceOf,
  summaryOf,
} from './result.ts'
import type {LedgerResultTable} from './tables.ts'
import {jobOfPage, stateOf} from './tests.page.ts'

const hitsOnPage = 50
const rowsOfHit = 10

/** The hits after the one numbered `after`, or the one numbered `hit` with all its rows. */
export function requestedHits(hits: readonly NumberedHit[], query: Record<string, string>): NumberedHit[] {
  const one = hits.filter(({number}) => String(number) === query.hit)
  const after = /^\d{1,6}$/.test(query.after ?? '') && Number(query.after) < hits.length ? Number(query.after) : 0
  return one.length > 0 ? one : firstHits(hits.slice(after, after + hitsOnPage), hitsOnPage * rowsOfHit, rowsOfHit)
}

export type ResultPageRead = LedgerRead & {
  result: LedgerResultTable
  table: HitTable
  progress: JobProgress | null
  others: readonly ListedResult[]
  papers: Awaited<ReturnType<typeof papersWith>>
  findings: Awaited<ReturnType<typeof findingsFrom>>
}

export function resultPage(read: ResultPageRead, locale: Locale) {
  const {ledger, result, writes} = read
  const {t} = locale
  const {kind} = result
  const path = resultPath(ledger, result.id)
  const list = isSample(kind) ? 'samples' : 'tests'
  const above = isSample(kind) ? samplesPath(ledger) : testsPath(ledger)
  const hits = hitsOf(result)
  const isEnded = result.hitCount !== null
  const isStored = isWhole(result, hits)
  const first = read.table.hits[0]?.place ?? 1
  const last = read.table.hits.at(-1)?.place ?? hits.length
  const findingOf = findingButtons(read, t)
  return {
    title: nameOf(kind, t),
    crumbs: [
      ...crumbsToLedger(read, t),
      {label: t(`analysis.${list}.title`), href: above},
      {label: nameOf(kind, t), href: null},
    ],
    badge: isEnded && !isSample(kind) ? stateOf(ledger, result, t) : null,
    lead: sentenceOf(ledger, analysisQueryOf(result), t),
    means: t(`analysis.kind.${kind}.means`),
    ...jobOfPage(read.progress, path, t),
    parameters: analysisQueryOf(result).parameters,
    counts: isEnded ? countsOf(result, t) : null,
    coverage: isEnded ? coverageOf(ledger, result, t) : null,
    remarks: [
      ...remarksOf(result, t),
      ...(isSample(kind) && writes ? [t('sampling.nextStep')] : []),
      ...(isEnded && hits.length < (result.hitCount ?? 0) ? [t('analysis.remark.largest', {kept: hits.length})] : []),
    ],
    chart: chartOf(result),
    parts: partsTable(result, t),
    head: read.table.head,
    hits: read.table.hits.map((hit) => ({
      ...hitOfPage(hit),
      all: hit.more > 0 && hit.rows.length <= rowsOfHit ? `${path}?hit=${hit.place}` : null,
      finding: findingOf(hit.place),
    })),
    pager: pagerOf(first > 1 ? path : null, last < hits.length ? withQuery(path, {after: last}) : null),
    workbook: hits.length > 0 ? {href: `${path}/hits.xlsx`, byJob: !isStored, submission: newId()} : null,
    findingOfAll: hits.length > 1 && !isSample(kind) ? findingOf(null) : null,
    toPaper: writes && isEnded ? `${toPaperPath(ledger)}?result=${result.id}` : null,
    again: writes
      ? {href: `${above}/${isSample(kind) ? 'new' : kind}?like=${result.id}`, label: t(`analysis.${list}.again`)}
      : null,
    facts: sourceFacts(read, locale),
    papers: read.papers.map((paper) => ({href: paperPath(paper), label: `${paper.reference} ${paper.title}`})),
    others: read.others.map((other) => ({
      href: resultPath(ledger, other.id),
      at: other.recordedAt,
      said: `${sentenceOf(ledger, analysisQueryOf(other), t)} · ${outcomeText(ledger, other, t)}`,
    })),
  }
}

/** For a hit, or for all: the finding that was made of it, or the button that makes one; null if there is neither. */
function findingButtons({engagement, ledger, result, writes, findings}: ResultPageRead, t: Translate) {
  const drafts = writes && takesDrafts(engagement) && !isConsulting(engagement)
  const action = `${resultPath(ledger, result.id)}/findings`
  return (hit: number | null) => {
    const made = findings.find((finding) => finding.hit === hit)
    if (made) return {href: findingPath(made.id), label: t('analysis.finding.made', {number: made.number}), form: null}
    const label = t(hit === null ? 'analysis.finding.ofAll' : 'analysis.finding.ofHit')
    return drafts ? {href: null, label, form: {action, hit: hit ?? 'all', submission: newId()}} : null
  }
}

const plot = {left: 10, step: 46, bar: 30, top: 22, floor: 182}

/** A bar for the share of each first digit, and a line through the shares that the law expects. */
function chartOf(result: LedgerResultTable) {
  const {parts} = summaryOf(result)
  if (result.kind !== 'firstDigits' || !parts) return null
  const shares = sharesOf(parts)
  const yOf = (share: number) =>
    Math.round(plot.floor - (share / Math.max(expectedShare(1), ...shares)) * (plot.floor - plot.top))
  const bars = shares.map((share, at) => {
    const x = plot.left + at * plot.step
    const y = yOf(share)
    const expectedY = yOf(expectedShare(at + 1))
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
