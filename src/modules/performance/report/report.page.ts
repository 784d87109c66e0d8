import {can} from '#core'
import type {Message} from '#lib'
import {callout, confirmButton, type FormState, type PageViewerContext, pageHead} from '#web'
import type {AgreementWithUnitName} from '../agreement/agreement.store.ts'
import {agreementPath} from '../agreement/agreement.ts'
import {buildAgreementCrumbs, formatShortAgreementTitle} from '../agreement/agreement-crumbs.ts'
import {formatOptionalScore} from '../agreement/agreements.page.ts'
import {formatIndicatorTargets} from '../agreement/change.ts'
import type {CascadedResult} from '../cascade/roll-up.ts'
import {formatWeight, hundredPercentWeight} from '../decimal.ts'
import {agreementImportsPath} from '../import/agreement-import.ts'
import {resultAssessmentPath} from '../indicator/assessment.ts'
import {getTargetsForPeriod, isScoredAgainstAnnualTargets} from '../indicator/measurement.ts'
import {buildResultAssessmentView, describeResultCalculation, formatResultWithUnit} from '../indicator/result.page.ts'
import {indicatorPath} from '../indicator/result.ts'
import type {AgreementReportTable, IndicatorResultTable, IndicatorTable} from '../tables.ts'
import {resultGridPath} from './grid.ts'
import {buildOutdatedReportNotice, detectOutdatedReport, type OutdatedReport} from './outdated.ts'
import {
  agreementReportPath,
  buildAgreementReportBadge,
  calculatePeriodScore,
  formatIndicatorWeightNotDue,
  formatRevisedScore,
  formatWeightedScore,
  getAgreementReportStatus,
  getReportProgress,
  getReportVerificationState,
  type IndicatorProgress,
  sumNotDueIndicatorWeights,
} from './report.ts'
import {describeReportRollUpOmissions, withRollUpSourceValues} from './sources.ts'

type ReportPageData = {
  agreement: AgreementWithUnitName
  report: AgreementReportTable
  progress: readonly IndicatorProgress[]
  /** The current indicators and results, which may differ from those frozen in a submitted report. */
  indicators: readonly IndicatorTable[]
  results: readonly IndicatorResultTable[]
  /**
   * The results of indicators that were passed down to subordinates' agreements, keyed by the ID of the parent
   * indicator.
   */
  carriers: ReadonlyMap<string, CascadedResult[]>
  formState: FormState
}

/** Builds the page of a self-assessment report (รายงานการประเมินตนเอง), `/agreements/:id/reports/:period`. */
export function reportPage(data: ReportPageData, reader: PageViewerContext) {
  const {agreement, report, progress, indicators, results, carriers, formState} = data
  const {ability, today, t} = reader
  const path = agreementReportPath(agreement.id, report.period)
  const sent = report.sentOn !== null
  const reports = can(ability, 'report', 'Agreement', agreement)
  const writes = !sent && reports
  const verifies = can(ability, 'verify', 'Agreement', agreement)
  const state = getAgreementReportStatus(report)
  const textOf = (text: string | null) => (sent || reports ? text : null)
  const {score, reported} = calculatePeriodScore(progress)
  const notDue = sumNotDueIndicatorWeights(progress)
  const complete = reported + notDue === hundredPercentWeight
  const outdated = detectOutdatedReport({...report, scale: report.scale ?? agreement.scale}, progress, carriers)
  const rows = sent ? progress : progress.map((row) => withRollUpSourceValues(row, carriers.get(row.indicator.id)))
  const questions = rows
    .flatMap((row) => describeReportRollUpOmissions('question', row))
    .map(({key, values}) => t(key, values))
  const changeText = (change?: Message) => (change ? t(change.key, change.values) : null)
  const currentResult = ({id}: IndicatorTable) =>
    results.find((each) => each.indicatorId === id && each.period === report.period)
  const assesses = sent && verifies
  return {
    ...pageHead(t('agreement.report.title', {months: report.period}), ...buildAgreementCrumbs(agreement, t)),
    lead: t('agreement.report.lead', {name: formatShortAgreementTitle(agreement, t), day: report.endsOn}),
    state,
    badge: buildAgreementReportBadge(report, today, t, sent && outdated !== null),
    notice: sent && outdated ? buildOutdatedReportNotice(outdated, t) : buildNotice(report, reports, t),
    menu: [
      ...(writes
        ? [
            {
              label: t('agreementImport.resultsShort'),
              href: agreementImportsPath(agreement.id, String(report.period)),
              icon: 'upload',
            },
          ]
        : []),
      ...(writes && today >= report.endsOn && can(ability, 'reopen', 'Agreement', agreement)
        ? [{label: t('agreement.report.letter.title'), href: `${path}/from-paper`, icon: 'pencil'}]
        : []),
      {label: t('print.print'), href: `${path}/print`, icon: 'printer'},
    ],
    edit: writes ? `${path}/edit` : null,
    grid: writes ? resultGridPath(agreement.id, report.period) : null,
    complete,
    send: writes && today >= report.endsOn ? button('send', `${path}/sending`, report, t, questions) : null,
    verify: verifies && state === 'sent' && !outdated ? button('verify', `${path}/verification`, report, t) : null,
    unverify:
      verifies && state === 'verified' ? button('unverify', `${path}/verification/withdrawal`, report, t) : null,
    reopen: sent && can(ability, 'reopen', 'Agreement', agreement) ? `${path}/reopening` : null,
    problems:
      formState.problems.length === 0 && formState.refused === null
        ? null
        : {
            tone: 'attention',
            title: t(formState.refused?.key ?? 'agreement.report.notYet', formState.refused?.values),
            text: null,
            items: formState.problems.map(({message}) => ({text: t(message.key, message.values), href: null})),
          },
    score: formatOptionalScore(report.score ?? score),
    revisedScore: formatRevisedScore(report, indicators, results),
    showsAssessment: assesses || rows.some(({indicator}) => currentResult(indicator)?.assessedValue != null),
    partly: complete || score === null ? null : t('agreement.report.partly', {weight: formatWeight(reported)}),
    notDue: notDue > 0 ? t('agreement.report.notDue', {weight: formatWeight(notDue)}) : null,
    items: rows.map(({indicator, result, ...rest}) => ({
      name: `${indicator.number}. ${indicator.name}`,
      href: indicatorPath(indicator.id),
      weight: formatWeight(indicator.weight),
      targets: formatIndicatorTargets(
        {...indicator, targets: JSON.stringify(getTargetsForPeriod(indicator, report.period))},
        t,
      ),
      hasYearTargets: isScoredAgainstAnnualTargets(indicator, report.period),
      value: result ? formatResultWithUnit(indicator, result, t) : null,
      basis: describeResultCalculation({indicator, result, ...rest}, t),
      outdated: changeText(outdated?.changes.get(indicator.id)),
      note: result?.note ?? null,
      score: formatOptionalScore(result?.score),
      weighted: formatWeightedScore({indicator, result}, progress),
      assessed: buildResultAssessmentView(indicator, currentResult(indicator), t),
      assess: assesses && result?.score != null ? resultAssessmentPath(indicator.id, report.period) : null,
    })),
    parts: [
      {title: t('agreement.field.achievements'), text: textOf(report.achievements)},
      {title: t('agreement.field.obstacles'), text: textOf(report.obstacles)},
      {title: t('agreement.field.plans'), text: textOf(report.plans)},
    ],
    noText: t(sent || reports ? 'setting.records.missing' : 'agreement.report.open'),
    back: agreementPath(agreement.id),
    by: report.sentOn ? t('agreement.report.by', {name: report.recordedByName, day: report.sentOn}) : null,
    verifiedBy: formatReportVerification(report, t),
  }
}

function button(
  name: string,
  action: string,
  {version}: AgreementReportTable,
  t: PageViewerContext['t'],
  more: string[] = [],
) {
  const what = [...more, t(`agreement.report.${name}What`)].join(' ')
  return confirmButton({action, label: t(`agreement.report.${name}`), what, version}, t)
}

export function formatReportVerification(report: AgreementReportTable, t: PageViewerContext['t']): string | null {
  const key =
    getReportVerificationState(report) === 'verified'
      ? 'agreement.report.verifiedBy'
      : 'agreement.report.selfVerifiedBy'
  return report.verifiedOn && t(key, {name: report.verifiedByName ?? '', day: report.verifiedOn})
}

/** Builds the notice that explains why a report was returned, or that the user can see it only after submission. */
function buildNotice({sentOn, returnReason}: AgreementReportTable, reports: boolean, t: PageViewerContext['t']) {
  if (sentOn !== null) return null
  if (!reports) return callout('info', null, t('agreement.report.onlySent'))
  if (returnReason === null) return null
  return callout('attention', t('agreement.report.returnedWhy'), returnReason)
}

type OfAgreement = {
  row: AgreementWithUnitName
  indicators: readonly IndicatorTable[]
  results: readonly IndicatorResultTable[]
  outdated: readonly OutdatedReport[]
}

/** A report as a row on the page of its agreement. */
export function buildAgreementReportRow(
  report: AgreementReportTable,
  {row, indicators, results, outdated}: OfAgreement,
  {today, t}: PageViewerContext,
) {
  const progress = getReportProgress(report, indicators, results)
  const done = progress.filter(({result}) => result?.score != null).length
  const score = formatOptionalScore(report.score ?? calculatePeriodScore(progress).score)
  const isOutdated = outdated.some(({period}) => period === report.period)
  const isOnFormerScale = score !== null && report.scale !== null && report.scale !== row.scale
  return {
    name: t('agreement.months', {months: report.period}),
    href: agreementReportPath(row.id, report.period),
    endsOn: report.endsOn,
    done: t('agreement.report.done', {done, count: progress.length}),
    score: isOnFormerScale
      ? t('agreement.report.onScale', {score, scale: t(`agreement.scale.${report.scale}`)})
      : score,
    revisedScore: formatRevisedScore(report, indicators, results),
    notDue: formatIndicatorWeightNotDue(sumNotDueIndicatorWeights(progress), t),
    badge: buildAgreementReportBadge(report, today, t, isOutdated),
  }
}
