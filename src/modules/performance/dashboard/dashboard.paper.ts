// ผลการปฏิบัติราชการตามคำรับรอง: the dashboard printed for a meeting. Official papers are always in Thai.
import {translator} from '#core'
import {formatDay} from '#thai'
import {formatScore} from '../decimal.ts'
import {frameworkName} from '../framework/framework.ts'
import {highestScore} from '../indicator/score.ts'
import {type DashboardRead, shownOf} from './dashboard.page.ts'
import {indicatorRow} from './indicator-row.ts'
import {dashboardPath, type YearReader} from './reading.ts'
import type {ScoredAgreement} from './standing.ts'

const thai = translator('th')

export function dashboardDocument({scored}: DashboardRead, chosen: ScoredAgreement, context: YearReader) {
  const reader: YearReader = {...context, t: thai, lang: 'th'}
  const {year, today, nameOf} = reader
  const {agreement, score, measured} = chosen
  const shown = shownOf(chosen, scored, reader)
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
        : `ได้คะแนน ${formatScore(score)} จาก ${highestScore(agreement.scale) / 100_000} คะแนน ตามรายงาน${shown.source} (${shown.ended})`,
    changes: shown.outdated?.items ?? [],
    endangering: shown.endangering,
    items: measured.map((each) => indicatorRow(each, agreement.scale, thai)),
    agencies: shown.agencies,
  }
}
