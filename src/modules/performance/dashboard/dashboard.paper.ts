// The performance report on agreements (ผลการปฏิบัติราชการตามคำรับรอง): the dashboard printed for a meeting, always in
// Thai, and a workbook of the year's indicators, targets, results and scores.

import {type Reader, translator} from '#core'
import type {ExportCellValue} from '#lib/sheets'
import type {SpreadsheetExport} from '#services/lists'
import {formatDay} from '#thai'
import {
  formatScore,
  hundredPercentWeight,
  indicatorValueScale,
  scoreInHundredths,
  scoreUnitsPerPoint,
} from '../decimal.ts'
import {frameworkName} from '../framework/framework.ts'
import {listAgreementIndicators, loadIndicatorOwnerNames} from '../indicator/indicator.store.ts'
import {fullYearPeriod, getTargetsForPeriod, parseYearlyTargets} from '../indicator/measurement.ts'
import {highestScore, levelPointsByScale} from '../indicator/score.ts'
import {getReportVerificationState} from '../report/report.ts'
import {type AgreementDashboardData, buildAgreementSummary} from './dashboard.page.ts'
import {
  buildDashboardIndicatorRow,
  describeScoreSource,
  formatFullScoreTarget,
  formatIndicatorStatus,
  formatIndicatorValue,
} from './indicator-row.ts'
import type {IndicatorWithResultsAndStatus, ScoredAgreement} from './scoring.ts'
import {type AgreementYearContext, dashboardPath} from './year-context.ts'

/**
 * Converts a fixed-point integer to a numeric cell that a spreadsheet can calculate with. `one` is the integer that
 * represents 1.
 */
const toNumberCell = (units: number, one: number): ExportCellValue => units / one

export function dashboardSheet(
  db: Reader,
  scored: readonly ScoredAgreement[],
  unitId: string,
  reader: AgreementYearContext,
): SpreadsheetExport {
  const {t, year} = reader
  const title = `${t('dashboard.title')} ${year}`
  const of = (key: string) => t(`dashboard.${key}`)
  // The export has one target column for each level of the scoring scale. The targets and the four columns before them
  // are included so that the workbook can be used to import indicators.
  const points = [...new Set(scored.flatMap(({agreement}) => levelPointsByScale[agreement.scale]))].sort(
    (a, b) => a - b,
  )
  async function* rows(): AsyncGenerator<ExportCellValue[], undefined> {
    for (const each of scored) {
      const indicators = await listAgreementIndicators(db, each.agreement.id)
      const owners = await loadIndicatorOwnerNames(db, indicators)
      for (const measured of each.measured) {
        const {indicator} = measured
        const row = indicators.find(({id}) => id === indicator.id)
        const targets = parseYearlyTargets(indicator).map((target) => toNumberCell(target, indicatorValueScale))
        yield [
          ...buildIndicatorCells(each, measured, reader),
          t(`agreement.direction.${indicator.direction}`),
          row?.dataSource ?? null,
          row?.evidence ?? null,
          owners.get(row?.ownerOfficialId ?? '') ?? null,
          ...points.map((level) => targets[levelPointsByScale[each.agreement.scale].indexOf(level)] ?? null),
          each.score === null ? null : toNumberCell(scoreInHundredths(each.score), 100),
          describeScoreSource(each, t),
        ]
      }
    }
  }
  return {
    name: title,
    sheet: String(year),
    keepsStoredValues: true,
    headings: [
      of('agency.title'),
      t('cascade.level.title'),
      of('frameworks'),
      of('number'),
      of('indicator'),
      of('weightTitle'),
      of('measure'),
      of('target'),
      of('periodTitle'),
      of('value'),
      of('score'),
      of('standing.title'),
      of('reportTitle'),
      ...['direction', 'dataSource', 'evidence', 'owner'].map((name) => t(`agreementImport.column.${name}`)),
      ...points.map((level) => t('agreementImport.target', {points: level / scoreUnitsPerPoint})),
      of('agreementScore'),
      of('scoreSource'),
    ],
    widths: [40, 14, 40, 6, 60, 12, 16, 14, 12, 14, 10, 20, 20, 22, 30, 30, 30, ...points.map(() => 16), 16, 60],
    rows: rows(),
    count: scored.reduce((sum, {measured}) => sum + measured.length, 0),
    eventOf: (count) => ({
      type: 'performance.agreements.exported',
      subject: 'Unit',
      subjectId: unitId,
      unitId,
      after: {fiscalYear: year, rows: count},
    }),
  }
}

function buildIndicatorCells(
  {agreement, outdated}: ScoredAgreement,
  measured: IndicatorWithResultsAndStatus,
  {t, lang, nameOf}: AgreementYearContext,
): ExportCellValue[] {
  const {indicator, results} = measured
  const last = results.at(-1)
  const isNumber = indicator.direction !== 'yes-no'
  const period = last?.period ?? fullYearPeriod
  const highest = isNumber ? getTargetsForPeriod(indicator, period).at(-1) : undefined
  const change = outdated?.changes.get(indicator.id)
  const reported =
    last?.assessment &&
    t('dashboard.assessedValue', {value: formatIndicatorValue(last.assessment.reportedValue, indicator, t)})
  const state = last
    ? [t(`agreement.report.${getReportVerificationState(last)}`), reported].filter(Boolean).join(' · ')
    : null
  return [
    nameOf(agreement),
    t(`cascade.level.${agreement.level}`),
    frameworkName(agreement.framework, lang),
    indicator.number,
    indicator.name,
    toNumberCell(indicator.weight, hundredPercentWeight / 100),
    indicator.measure,
    highest === undefined ? formatFullScoreTarget(indicator, period, t) : toNumberCell(highest, indicatorValueScale),
    last ? last.period : null,
    last
      ? isNumber && last.value !== null
        ? toNumberCell(last.value, indicatorValueScale)
        : formatIndicatorValue(last.value, indicator, t)
      : null,
    last ? toNumberCell(scoreInHundredths(last.score), 100) : null,
    formatIndicatorStatus(measured, 'standing', t),
    change ? `${t('agreement.outdated.badge')}: ${t(change.key, change.values)}` : state,
  ]
}

const thai = translator('th')

export function dashboardDocument(
  {scored}: AgreementDashboardData,
  chosen: ScoredAgreement,
  context: AgreementYearContext,
) {
  const reader: AgreementYearContext = {...context, t: thai, lang: 'th'}
  const {year, today, nameOf} = reader
  const {agreement, score, measured} = chosen
  const shown = buildAgreementSummary(chosen, scored, reader)
  const name = nameOf(agreement)
  return {
    title: `ผลการปฏิบัติราชการตามคำรับรอง ${name} ปีงบประมาณ พ.ศ. ${year}`,
    crumbs: [],
    back: `${dashboardPath}?year=${year}&of=${agreement.id}`,
    name,
    framework: frameworkName(agreement.framework, 'th'),
    year,
    asOf: formatDay(today, 'th', 'long'),
    summary:
      score === null
        ? 'ยังไม่มีผลการดำเนินงานให้คิดคะแนน'
        : `ได้คะแนน ${formatScore(score)} จาก ${highestScore(agreement.scale) / 100_000} คะแนน ${chosen.scorePeriod === null ? 'เป็น' : 'ตามรายงาน'}${shown.source} (${shown.ended})`,
    changes: shown.outdated?.items ?? [],
    endangering: shown.endangering,
    items: measured.map((each) => buildDashboardIndicatorRow(each, agreement.scale, thai)),
    agencies: shown.agencies,
  }
}
