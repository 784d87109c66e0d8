import {can} from '#core'
import type {FileView} from '#services/files'
import {fact, type PageViewerContext} from '#web'
import type {AgreementWithUnitName} from '../agreement/agreement.store.ts'
import {isAgreementInForce} from '../agreement/agreement.ts'
import {buildAgreementCrumbs} from '../agreement/agreement-crumbs.ts'
import {formatOptionalScore} from '../agreement/agreements.page.ts'
import {formatIndicatorTargets} from '../agreement/change.ts'
import {formatIndicatorNumber, formatWeight} from '../decimal.ts'
import {resultGridPath} from '../report/grid.ts'
import type {OutdatedReport} from '../report/outdated.ts'
import {
  buildAgreementReportBadge,
  getReportProgress,
  hasReportingPeriodBegun,
  type IndicatorProgress,
} from '../report/report.ts'
import {describeReportRollUpOmissions} from '../report/sources.ts'
import type {AgreementReportTable, IndicatorResultTable, IndicatorTable} from '../tables.ts'
import {withAssessedFigures} from './assessment.ts'
import {
  describeIndicatorFormula,
  describePeriodTargets,
  describeRollUpMethod,
  formatManualEntryNote,
  formatTargetsForPeriod,
} from './measurement.ts'
import {canReportIndicator} from './result.actions.ts'
import {indicatorPath, indicatorResultPath, indicatorsPath} from './result.ts'

type IndicatorWithAgreement = {indicator: IndicatorTable; agreement: AgreementWithUnitName}

/** Builds the breadcrumbs to the agreement or, if the user may not read it, to the list of their own indicators. */
const buildCrumbs = ({agreement}: IndicatorWithAgreement, {ability, t}: Pick<PageViewerContext, 'ability' | 't'>) =>
  can(ability, 'read', 'Agreement', agreement)
    ? buildAgreementCrumbs(agreement, t)
    : [{label: t('agreement.own.title'), href: indicatorsPath}]

/** The texts and crumbs of the form for the result of a period. */
export function buildResultFormHeader(
  record: IndicatorWithAgreement & {period: number},
  reader: Pick<PageViewerContext, 'ability' | 't'>,
) {
  const {indicator, period} = record
  const {t} = reader
  const crumb = {label: t('agreement.numberOf', {number: indicator.number}), href: indicatorPath(indicator.id)}
  return {
    title: t('agreement.result.in', {months: period}),
    lead: `${indicator.name} · ${t('agreement.targetsAre', {targets: formatTargetsForPeriod(indicator, period, t)})}`,
    above: [...buildCrumbs(record, reader), crumb],
  }
}

export type IndicatorPageData = IndicatorWithAgreement & {
  owner: string | null
  baseline: string | undefined
  reports: readonly AgreementReportTable[]
  results: readonly IndicatorResultTable[]
  outdated: readonly OutdatedReport[]
  evidence: ReadonlyMap<string, FileView[]>
}

/** A result with its unit, for people to read. */
export const formatResultWithUnit = (
  {direction, measure}: IndicatorTable,
  {value, score}: IndicatorResultTable,
  t: PageViewerContext['t'],
) => {
  if (score === null) return t('agreement.field.notDue')
  if (value === null) return t('agreement.noData')
  if (direction === 'yes-no') return t(value > 0 ? 'layout.yes' : 'layout.no')
  return t('agreement.valueOf', {value: formatIndicatorNumber(value), measure})
}

/**
 * HR may replace an indicator's reported result with its own figure. This builds that figure, its score and HR's reason
 * for display. Returns null if HR has not replaced the result.
 */
export function buildResultAssessmentView(
  indicator: IndicatorTable,
  result: IndicatorResultTable | null | undefined,
  t: PageViewerContext['t'],
) {
  if (!result || result.assessedValue === null) return null
  const value = formatResultWithUnit(indicator, withAssessedFigures(result), t)
  return {value, score: formatOptionalScore(result.assessedScore), reason: result.assessmentReason}
}

/**
 * Describes how an indicator's result was calculated, such as `206 ÷ 250`. Also notes where it differs from the results
 * in subordinate performance agreements.
 */
export function describeResultCalculation(row: IndicatorProgress, t: PageViewerContext['t']): string | null {
  if (!row.result) return null
  const {numerator, denominator, rollUp} = row.result
  const parts =
    numerator === null || denominator === null
      ? null
      : `${formatIndicatorNumber(numerator)} ÷ ${formatIndicatorNumber(denominator)}`
  const method = rollUp ? t(`agreement.rolledUp.${rollUp}`) : formatManualEntryNote(row.indicator, row.result, t)
  const remarks = describeReportRollUpOmissions('remark', row).map(({key, values}) => t(key, values))
  return [parts, method, ...remarks].filter(Boolean).join(' · ') || null
}

/** Builds the model of an indicator's page, `/indicators/:id`. */
export function indicatorPage(read: IndicatorPageData, reader: PageViewerContext) {
  const {indicator, agreement, owner, reports, results, evidence} = read
  const {ability, t} = reader
  const writes = isAgreementInForce(agreement) && canReportIndicator(ability, agreement, indicator)
  // A user responsible only for individual indicators gets the single-result form, because the grid would show the
  // other indicators.
  const formOf = (period: number) =>
    can(ability, 'report', 'Agreement', agreement)
      ? `${resultGridPath(agreement.id, period)}#row-${indicator.id}`
      : indicatorResultPath(indicator.id, period)
  return {
    title: indicator.name,
    crumbs: [...buildCrumbs(read, reader), {label: t('agreement.numberOf', {number: indicator.number}), href: null}],
    lead: [t('agreement.targetsAre', {targets: formatIndicatorTargets(indicator, t)}), read.baseline]
      .filter(Boolean)
      .join(' · '),
    periods: reports.map((report) => {
      const result = results.find(({period}) => period === report.period) ?? null
      const asSent = getReportProgress(report, [], []).find((row) => row.indicator.id === indicator.id)
      const isOpen = writes && report.sentOn === null && hasReportingPeriodBegun(reports, report.period, reader.today)
      const change = read.outdated.find(({period}) => period === report.period)?.changes.get(indicator.id)
      return {
        name: t('agreement.months', {months: report.period}),
        endsOn: report.endsOn,
        badge: buildAgreementReportBadge(report, reader.today, t, Boolean(change)),
        outdated: change ? t(change.key, change.values) : null,
        targets: formatTargetsForPeriod(indicator, report.period, t),
        value: result ? formatResultWithUnit(indicator, result, t) : null,
        basis: describeResultCalculation({indicator, ...asSent, result}, t),
        score: formatOptionalScore(result?.score),
        note: result?.note ?? null,
        assessed: buildResultAssessmentView(indicator, result, t),
        by: result ? {name: result.recordedByName, at: result.recordedAt} : null,
        files: result ? (evidence.get(result.id) ?? []) : [],
        enter: isOpen ? formOf(report.period) : null,
        record: isOpen ? indicatorResultPath(indicator.id, report.period) : null,
        verb: t(result ? 'agreement.result.correct' : 'agreement.result.title'),
      }
    }),
    none: t('agreement.notInForce'),
    changeOwner: can(ability, 'draft', 'Agreement', agreement) ? `${indicatorPath(indicator.id)}/owner` : null,
    facts: [
      fact(t('agreement.field.weight'), formatWeight(indicator.weight)),
      fact(t('agreement.field.measure'), indicator.measure),
      fact(t('agreement.field.direction'), t(`agreement.direction.${indicator.direction}`)),
      fact(t('agreement.field.dataSource'), indicator.dataSource),
      fact(t('agreement.field.evidence'), indicator.evidence),
      fact(t('agreement.field.owner'), owner),
      ...[
        fact(t('agreement.field.periodTargets'), describePeriodTargets(indicator, t)),
        fact(t('agreement.field.fraction'), describeIndicatorFormula(indicator, t)),
        fact(t('agreement.field.combining'), describeRollUpMethod(indicator, t)),
      ].filter(({value}) => value),
    ],
  }
}
