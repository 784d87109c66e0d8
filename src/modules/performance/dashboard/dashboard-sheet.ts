// The indicators of a year's agreements as a workbook, with targets, results and scores.

import type {WrittenCell} from '#lib/sheets'
import type {Sheet} from '#services/lists'
import {oneUnit, scoreInHundredths, wholeWeight} from '../decimal.ts'
import {frameworkName} from '../framework/framework.ts'
import {targetsIn, wholeYear} from '../indicator/measurement.ts'
import {verificationOf} from '../report/report.ts'
import {standingText, targetText, valueText} from './indicator-row.ts'
import type {YearReader} from './reading.ts'
import type {Measured, ScoredAgreement} from './standing.ts'

/** Writes numbers as numbers, so that a spreadsheet can calculate with them. */
const figure = (units: number, one: number): WrittenCell => units / one

export function dashboardSheet(scored: readonly ScoredAgreement[], unitId: string, reader: YearReader): Sheet {
  const {t, year} = reader
  const title = `${t('dashboard.title')} ${year}`
  const of = (key: string) => t(`dashboard.${key}`)
  async function* rows(): AsyncGenerator<WrittenCell[], undefined> {
    for (const each of scored) for (const measured of each.measured) yield cellsOf(each, measured, reader)
  }
  return {
    name: title,
    sheet: String(year),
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
    ],
    widths: [40, 14, 40, 6, 60, 12, 16, 14, 12, 14, 10, 20, 20],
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

function cellsOf(
  {agreement, outdated}: ScoredAgreement,
  measured: Measured,
  {t, lang, nameOf}: YearReader,
): WrittenCell[] {
  const {indicator, results} = measured
  const last = results.at(-1)
  const isNumber = indicator.direction !== 'yes-no'
  const period = last?.period ?? wholeYear
  const highest = isNumber ? targetsIn(indicator, period).at(-1) : undefined
  const change = outdated?.changes.get(indicator.id)
  const state = last ? t(`agreement.report.${verificationOf(last)}`) : null
  return [
    nameOf(agreement),
    t(`cascade.level.${agreement.level}`),
    frameworkName(agreement.framework, lang),
    indicator.number,
    indicator.name,
    figure(indicator.weight, wholeWeight / 100),
    indicator.measure,
    highest === undefined ? targetText(indicator, period, t) : figure(highest, oneUnit),
    last ? last.period : null,
    last ? (isNumber && last.value !== null ? figure(last.value, oneUnit) : valueText(last.value, indicator, t)) : null,
    last ? figure(scoreInHundredths(last.score), 100) : null,
    standingText(measured, 'standing', t),
    change ? `${t('agreement.outdated.badge')}: ${t(change.key, change.values)}` : state,
  ]
}
