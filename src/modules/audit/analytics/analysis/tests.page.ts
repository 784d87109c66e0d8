// The pages that list a ledger's available tests with their latest results, and its samples.
import type {Translate} from '#core'
import {newId} from '#lib'
import type {JobProgress} from '#services/jobs'
import {callout, pageHead} from '#web'
import {ledgerFieldLabel} from '../ledger/ledger.page.ts'
import type {LedgerTable} from '../ledger/tables.ts'
import {
  attachToWorkingPaperPath,
  isSampleKind,
  type LedgerTestKind,
  ledgerRowRankingPath,
  ledgerTestGroups,
  ledgerTestsPath,
  resultPath,
  samplesPath,
} from './analysis.ts'
import {questionedAmountBasisByTest} from './at-issue.ts'
import {getLedgerKindAndFields} from './book.store.ts'
import type {LedgerTestDefaults} from './book.ts'
import {ledgerTests, listTestsWithMissingFields} from './ledger-tests.ts'
import {type LedgerContext, ledgerCrumbs} from './read-ledger.ts'
import type {LedgerResultOverview} from './result.store.ts'
import {
  describeAnalysis,
  describeResultCoverage,
  formatAnalysisName,
  formatHitCounts,
  parseAnalysisQuery,
  parseResultSummary,
  type ResultWithExplanations,
  withoutTotalAmount,
} from './result.ts'

const listPaths = {tests: ledgerTestsPath, samples: samplesPath, ranking: ledgerRowRankingPath}

/** Builds the heading and tabs shared by a ledger's tests, ranking and samples pages. */
export function buildAnalysisPageHead(read: LedgerContext, which: keyof typeof listPaths, t: Translate) {
  const {ledger, why} = read
  return {
    ...pageHead(t(`analysis.${which}.title`), ...ledgerCrumbs(read, t)),
    lead: t(`analysis.${which}.lead`, {title: ledger.title, rows: ledger.rowCount ?? 0}),
    why: why && t(why.key),
    tabs: (['tests', 'ranking', 'samples'] as const).map((each) => ({
      label: t(`analysis.${each}.title`),
      href: listPaths[each](ledger),
      current: each === which,
    })),
  }
}

/** Builds the progress bar of a running test job, or the error callout of a failed job. */
export function buildAnalysisJobView(progress: JobProgress | null, href: string, t: Translate) {
  const failed = progress?.state === 'failed'
  const why = progress?.error ? t(progress.error.key, progress.error.values) : null
  return {
    running:
      progress && !failed
        ? {href, id: 'progress', label: t('analysis.running'), percent: progress.percent, note: t('job.mayLeave')}
        : null,
    failed: failed ? callout('attention', t('analysis.failed'), why) : null,
  }
}

type TestsPageData = {
  ended: readonly ResultWithExplanations<LedgerResultOverview>[]
  usual: LedgerTestDefaults
  progress: JobProgress | null
}

export function testsPage(read: LedgerContext, {ended, usual, progress}: TestsPageData, t: Translate) {
  const {ledger, writes} = read
  const path = ledgerTestsPath(ledger)
  const tests = ledger.confirmedOn ? listTestsWithMissingFields(getLedgerKindAndFields(ledger)) : []
  const rowOf = (kind: LedgerTestKind) => {
    const last = ended.find((result) => result.kind === kind)
    const open = last?.review?.open ?? last
    const params = last ? parseAnalysisQuery(last) : {kind, parameters: ledgerTests[kind].defaults?.(usual) ?? {}}
    return {
      kind,
      name: formatAnalysisName(kind, t),
      does: describeAnalysis(ledger, params, t),
      href: last ? resultPath(ledger, last.id) : writes ? `${path}/${kind}` : null,
      explained: last?.review?.explained.size ?? 0,
      hits: open?.hitCount ?? null,
      rows: open?.rowCount ?? null,
      amount: open?.amount ?? null,
      state: buildTestStatusBadge(ledger, last, t),
      coverage: last ? describeResultCoverage(ledger, last, t) : null,
      counts: last?.hitCount ? foundText(last, t) : null,
    }
  }
  const offered = (kind: LedgerTestKind) => tests.some((test) => test.kind === kind && test.lacks.length === 0)
  const job = buildAnalysisJobView(progress, path, t)
  return {
    ...buildAnalysisPageHead(read, 'tests', t),
    ...job,
    runAll: writes && !job.running ? {action: path, submission: newId(), again: ended.length > 0} : null,
    toPaper: writes && ended.length > 0 ? attachToWorkingPaperPath(ledger) : null,
    groups: Object.entries(ledgerTestGroups)
      .map(([group, kinds]) => ({name: t(`analysis.group.${group}`), tests: kinds.filter(offered).map(rowOf)}))
      .filter((group) => group.tests.length > 0),
    lacking: tests
      .filter(({lacks}) => lacks.length > 0)
      .map(({kind, lacks}) => ({
        kind,
        text: t('analysis.tests.lacks', {
          name: formatAnalysisName(kind, t),
          fields: lacks.map((field) => ledgerFieldLabel(ledger, field, t)).join(', '),
        }),
      })),
  }
}

function foundText(result: ResultWithExplanations<LedgerResultOverview>, t: Translate): string {
  const {atIssue: amount} = parseResultSummary(result)
  if (!amount) return formatHitCounts(result, t)
  const key = result.review?.explained.size ? 'analysis.atIssue.ofAll' : 'analysis.atIssue.total'
  return `${formatHitCounts(withoutTotalAmount(result), t)} ${t(key, {what: t(`analysis.atIssue.${questionedAmountBasisByTest[result.kind]}`), amount})}`
}

/** Builds the status badge of a test result. The badge is green only if every row was tested and none was flagged. */
export function buildTestStatusBadge(
  ledger: LedgerTable,
  result: ResultWithExplanations<LedgerResultOverview> | undefined,
  t: Translate,
) {
  if (result?.hitCount == null) return {tone: 'neutral', label: t('analysis.state.notRun')}
  if (result.review?.open.hitCount === 0) return {tone: 'info', label: t('hit.state.allExplained')}
  if (result.hitCount > 0) return {tone: 'attention', label: t('analysis.state.found')}
  const remarks = parseResultSummary(result).said ?? []
  if (remarks.some(({key, values}) => key === 'hit.digits.often' || values?.verdict === 'none'))
    return {tone: 'attention', label: t('hit.state.deviates')}
  if (remarks.some(({key}) => key === 'analysis.remark.tooFew'))
    return {tone: 'neutral', label: t('analysis.state.tooFew')}
  const {tested, rows} = describeResultCoverage(ledger, result, t)
  if (tested === rows) return {tone: 'good', label: t('analysis.found.none')}
  return {tone: 'neutral', label: t(tested === 0 ? 'analysis.state.noRows' : 'analysis.state.someRows')}
}

/** Builds the page that lists a ledger's samples. */
export function samplesPage(read: LedgerContext, results: readonly LedgerResultOverview[], t: Translate) {
  const {ledger, writes} = read
  return {
    ...buildAnalysisPageHead(read, 'samples', t),
    draw: writes ? `${samplesPath(ledger)}/new` : null,
    items: results
      .filter(({kind}) => isSampleKind(kind))
      .map((result) => ({
        href: resultPath(ledger, result.id),
        name: formatAnalysisName(result.kind, t),
        rows: result.rowCount,
        amount: result.amount,
        coverage: describeResultCoverage(ledger, result, t),
        seed: parseAnalysisQuery(result).parameters.seed ?? '',
        by: result.recordedByName,
        at: result.recordedAt,
      })),
    empty: {why: t('paper.sample.none'), todo: t('paper.sample.lead'), action: null},
  }
}
