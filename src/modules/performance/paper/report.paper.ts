// The printed self-assessment report (รายงานการประเมินผลตนเอง) for a period, with the result and score of each
// indicator.

import type {Deps, Reader} from '#core'
import {directoryOn} from '#modules/personnel'
import {holderName} from '#services/approvals'
import {type DocumentTemplate, unarchivedIn} from '#services/documents'
import {agreementPath} from '../agreement/agreement.ts'
import {scoreShown} from '../agreement/agreements.page.ts'
import {headsOf} from '../agreement/parties.ts'
import {targetText, valueText} from '../dashboard/indicator-row.ts'
import {periodEnd} from '../dashboard/standing.ts'
import {formatScore, formatWeight, onePoint} from '../decimal.ts'
import {frameworkName} from '../framework/framework.ts'
import {usesYearTargets} from '../indicator/measurement.ts'
import {basisText} from '../indicator/result.page.ts'
import {highestScore} from '../indicator/score.ts'
import {progressIn, scoreOfPeriod, weightedText, weightNotDue} from '../report/report.ts'
import type {AgreementReportTable, AgreementTable, IndicatorResultTable, IndicatorTable} from '../tables.ts'
import {long, thai} from './agreement.paper.ts'
import {agreementOnPaper, paperSigner, periodOnPaper, reportById} from './paper.store.ts'

type ReportPayload = {
  agreement: AgreementTable
  indicators: readonly IndicatorTable[]
  period: number
  results: readonly IndicatorResultTable[]
  report: AgreementReportTable | undefined
  unit: string
  signer?: string | undefined
}

/**
 * Finds a report's signer: the person who signed it on paper, or else the post holder on the submission date, because
 * the head may have changed since the agreement.
 */
async function signerOf(deps: Deps, db: Reader, agreement: AgreementTable, {id, sentOn}: AgreementReportTable) {
  const signer = await paperSigner(db, agreement.id, id)
  if (signer || agreement.officialId) return signer ?? agreement.makerName
  const heads = headsOf(await directoryOn(db), agreement.unitId)
  for (const office of agreement.level === 'province' ? (['governor'] as const) : heads) {
    const name = await holderName(deps, db, office, agreement.unitId, sentOn ?? undefined)
    if (name) return name
  }
  return undefined
}

export const reportSheet: DocumentTemplate = {
  name: 'agreement-report',
  view: 'performance/paper/report',
  async draw(deps, db, id, on) {
    const report = await reportById(db, id)
    const found = report && (await agreementOnPaper(db, report.agreementId))
    if (!found) return null
    const {period, agreementId} = report
    const {officialId, unitId, makerName} = found.agreement
    const unit = (officialId === null && (await directoryOn(db, on)).get(unitId)?.label) || makerName
    const {results} = await periodOnPaper(db, agreementId, period)
    const signer = await signerOf(deps, db, found.agreement, report)
    const model = reportDocument({...found, results, report, period, unit, signer})
    return {model, named: officialId === null ? [{kind: 'Unit', id: unitId, name: unit}] : []}
  },
  unkept: unarchivedIn('agreement-report', 'agreementReport', 'sentOn'),
}

/**
 * Builds the model of the printed report. A submitted report uses the indicators and scale that it was submitted with.
 */
export function reportDocument({agreement, indicators, period, results, report, unit, signer}: ReportPayload) {
  const rows = progressIn(report ?? {period, progress: null}, indicators, results)
  const {score, reported} = scoreOfPeriod(rows)
  const weight = weightNotDue(rows)
  const notDue = weight > 0 ? ` ${thai('agreement.report.notDue', {weight: formatWeight(weight)})}` : ''
  const {fiscalYear, scale, makerName, makerPost} = agreement
  // An 'acting for' prefix applies only to the person who made the agreement, so it is removed for any other signer.
  const post = signer === makerName ? makerPost : makerPost.replace(/^.*(ราชการแทน|รักษาการในตำแหน่ง)\s*/, '')
  const full = highestScore(report?.scale ?? scale) / onePoint
  const missing = thai('setting.records.missing')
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
        : `${frameworkName(agreement.framework, 'th')} ได้คะแนน ${formatScore(score)} จาก ${full} คะแนน จากตัวชี้วัดที่รายงานแล้วน้ำหนักร้อยละ ${formatWeight(reported)}${notDue}`,
    items: rows.map(({indicator, result}) => {
      const value = result ? valueText(result.value, indicator, thai) : '-'
      return {
        place: indicator.number,
        name: `${indicator.name} (${indicator.measure})`,
        weight: formatWeight(indicator.weight),
        target: `${targetText(indicator, period, thai)}${usesYearTargets(indicator, period) ? ' (ทั้งปี)' : ''}`,
        // Use a short label for 'not due', because a numeric column does not wrap. The full wording is in the notes.
        value: result?.score === null ? 'รอวัดผล' : value,
        score: scoreShown(result?.score) ?? '-',
        weighted: weightedText({indicator, result}, rows) ?? '-',
      }
    }),
    notes: rows.flatMap((row) => {
      const {indicator, result, sources} = row
      const waits = result?.score === null && thai('agreement.field.notDue')
      const counts = result?.rollUp && sources && {count: Object.keys(sources.values).length, of: sources.of}
      const carried = counts && thai('agreement.grid.carried', counts)
      const note = result && [waits, basisText(row, thai), carried, result.note].filter(Boolean).join(' · ')
      return note ? [`ตัวชี้วัดที่ ${indicator.number}: ${note}`] : []
    }),
    texts: report
      ? [
          {label: 'ผลการดำเนินงาน', text: report.achievements ?? missing},
          {label: 'ปัญหาและอุปสรรค', text: report.obstacles ?? missing},
          {label: 'แผนการดำเนินงานต่อไป', text: report.plans ?? missing},
        ]
      : [],
    signer: {name: signer ?? '.'.repeat(40), post},
  }
}
