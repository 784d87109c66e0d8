// รายงานการประเมินผลตนเอง: the report on a period, with the result and score of each indicator.
import {directoryOn} from '#modules/personnel'
import {type DocumentTemplate, unarchivedIn} from '#services/documents'
import {agreementPath} from '../agreement/agreement.ts'
import {targetText, valueText} from '../dashboard/indicator-row.ts'
import {periodEnd} from '../dashboard/standing.ts'
import {formatScore, formatWeight, onePoint, timesOver, wholeWeight} from '../decimal.ts'
import {frameworkName} from '../framework/framework.ts'
import {usesYearTargets} from '../indicator/measurement.ts'
import {basisText} from '../indicator/result.page.ts'
import {highestScore, weightedScore} from '../indicator/score.ts'
import {progressIn} from '../report/report.ts'
import type {AgreementReportTable, AgreementTable, IndicatorResultTable, IndicatorTable} from '../tables.ts'
import {long, thai} from './agreement.paper.ts'
import {agreementOnPaper, periodOnPaper, reportById} from './paper.store.ts'

type ReportPayload = {
  agreement: AgreementTable
  indicators: readonly IndicatorTable[]
  period: number
  results: readonly IndicatorResultTable[]
  report: AgreementReportTable | undefined
  unit: string
}

/** A report that was sent is printed with the indicators and scale it was sent with. */
function asSent(report: AgreementReportTable, agreement: AgreementTable) {
  if (!report.progress) return {}
  const progress = progressIn(report, [], [])
  return {
    agreement: {...agreement, scale: report.scale ?? agreement.scale},
    indicators: progress.map(({indicator}) => indicator),
    results: progress.flatMap(({result}) => result ?? []),
  }
}

export const reportSheet: DocumentTemplate = {
  name: 'agreement-report',
  view: 'performance/paper/report',
  async draw(_deps, db, id, on) {
    const report = await reportById(db, id)
    const found = report && (await agreementOnPaper(db, report.agreementId))
    if (!found) return null
    const {period, agreementId} = report
    const {officialId, unitId, makerName} = found.agreement
    const unit = (officialId === null && (await directoryOn(db, on)).get(unitId)?.label) || makerName
    const {results} = await periodOnPaper(db, agreementId, period)
    const model = reportDocument({...found, results, report, period, unit, ...asSent(report, found.agreement)})
    return {model, named: officialId === null ? [{kind: 'Unit', id: unitId, name: unit}] : []}
  },
  unkept: unarchivedIn('agreement-report', 'agreementReport', 'sentOn'),
}

export function reportDocument({agreement, indicators, period, results, report, unit}: ReportPayload) {
  const resultOf = new Map(results.map((result) => [result.indicatorId, result]))
  const rows = indicators.map(({id, weight}) => ({weight, score: resultOf.get(id)?.score ?? null}))
  const {score, reported} = weightedScore(rows)
  const {fiscalYear, scale, makerName, makerPost} = agreement
  const full = highestScore(scale) / onePoint
  return {
    title: `รายงานการประเมินผลตนเอง รอบ ${period} เดือน ${unit} ปีงบประมาณ พ.ศ. ${fiscalYear}`,
    crumbs: [],
    back: agreementPath(agreement.id),
    period: `รอบ ${period} เดือน สิ้นสุดวันที่ ${long(periodEnd(fiscalYear, period))}`,
    draft: report?.sentOn ? null : 'ฉบับร่าง ยังไม่ได้ส่ง',
    unit,
    year: fiscalYear,
    summary:
      score === null
        ? `${frameworkName(agreement.framework, 'th')} ยังไม่มีผลการดำเนินงานของรอบนี้`
        : `${frameworkName(agreement.framework, 'th')} ได้คะแนน ${formatScore(score)} จาก ${full} คะแนน จากตัวชี้วัดที่รายงานแล้วน้ำหนักร้อยละ ${formatWeight(reported)}`,
    items: indicators.map((indicator) => {
      const result = resultOf.get(indicator.id)
      return {
        place: indicator.number,
        name: `${indicator.name} (${indicator.measure})`,
        weight: formatWeight(indicator.weight),
        target: `${targetText(indicator, period, thai)}${usesYearTargets(indicator, period) ? ' (ทั้งปี)' : ''}`,
        value: result ? valueText(result.value, indicator, thai) : '-',
        score: result ? formatScore(result.score) : '-',
        weighted: result ? formatScore(timesOver(result.score, indicator.weight, wholeWeight)) : '-',
      }
    }),
    notes: indicators.flatMap(({id, number}) => {
      const result = resultOf.get(id)
      const note = result && [basisText(result, thai), result.note].filter(Boolean).join(' · ')
      return note ? [`ตัวชี้วัดที่ ${number}: ${note}`] : []
    }),
    texts: report
      ? [
          {label: 'ผลการดำเนินงาน', text: report.achievements},
          {label: 'ปัญหาและอุปสรรค', text: report.obstacles ?? 'ไม่มี'},
          {label: 'แผนการดำเนินงานต่อไป', text: report.plans ?? 'ไม่มี'},
        ]
      : [],
    signer: {name: makerName, post: makerPost},
  }
}
