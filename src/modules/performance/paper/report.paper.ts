// The printed self-assessment report (รายงานการประเมินผลตนเอง) for a period, with the result and score of each
// indicator.

import type {Deps, Reader} from '#core'
import {loadUnitDirectoryOnDate} from '#modules/personnel'
import {type DocumentTemplate, loadDocumentSigning, unarchivedDocumentsQuery} from '#services/documents'
import {agreementPath} from '../agreement/agreement.ts'
import {formatOptionalScore} from '../agreement/agreements.page.ts'
import {listUnitHeadRoles} from '../agreement/parties.ts'
import {formatFullScoreTarget, formatIndicatorValue} from '../dashboard/indicator-row.ts'
import {getReportingPeriodEnd} from '../dashboard/scoring.ts'
import {formatScore, formatWeight, scoreUnitsPerPoint} from '../decimal.ts'
import {frameworkName} from '../framework/framework.ts'
import {isScoredAgainstAnnualTargets} from '../indicator/measurement.ts'
import {describeResultCalculation} from '../indicator/result.page.ts'
import {highestScore} from '../indicator/score.ts'
import {
  calculatePeriodScore,
  formatWeightedScore,
  getReportProgress,
  sumNotDueIndicatorWeights,
} from '../report/report.ts'
import type {AgreementReportTable, AgreementTable, IndicatorResultTable, IndicatorTable} from '../tables.ts'
import {formatAgreementDate, translateToThai} from './agreement.paper.ts'
import {
  agreementReportById,
  findAgreementPaperSigner,
  loadAgreementWithIndicators,
  loadPeriodReportAndResults,
} from './paper.store.ts'

type ReportPayload = {
  agreement: AgreementTable
  indicators: readonly IndicatorTable[]
  period: number
  results: readonly IndicatorResultTable[]
  report: AgreementReportTable | undefined
  unit: string
  /** `post` is set for someone who signs on the head's behalf. */
  signer?: {name: string; post?: string} | undefined
}

/**
 * Finds a report's signer: the person who signed it on paper, or else the usual signer on the submission date, because
 * the head may have changed since the agreement. A report from before the archive was never printed for a delegate.
 */
async function findReportSigner(
  deps: Deps,
  db: Reader,
  agreement: AgreementTable,
  {id, sentOn}: AgreementReportTable,
  isEarlier: boolean,
) {
  const {unitId, level, officialId, makerName} = agreement
  const onPaper = await findAgreementPaperSigner(db, agreement.id, id)
  if (onPaper || officialId) return {name: onPaper ?? makerName}
  const heads = listUnitHeadRoles(await loadUnitDirectoryOnDate(db), unitId)
  const [office = 'governor', ...others] = level === 'province' ? [] : heads
  const {signers} = await loadDocumentSigning(deps, db, {
    offices: [office, ...others],
    unitId,
    matter: 'performance-documents',
    day: sentOn,
    isBarred: ({capacity}) => isEarlier && capacity === 'delegated',
  })
  const signer = signers.find(({name}) => name)
  if (!signer?.name) return undefined
  return {name: signer.name, ...(signer.capacity !== 'holder' && {post: signer.lines.slice(1).join(' ')})}
}

export const agreementReportTemplate: DocumentTemplate = {
  name: 'agreement-report',
  view: 'performance/paper/report',
  async draw(deps, db, id, on) {
    const report = await agreementReportById(db, id)
    const found = report && (await loadAgreementWithIndicators(db, report.agreementId))
    if (!found) return null
    const {period, agreementId} = report
    const {officialId, unitId, makerName} = found.agreement
    const unit = (officialId === null && (await loadUnitDirectoryOnDate(db, on)).get(unitId)?.label) || makerName
    const {results} = await loadPeriodReportAndResults(db, agreementId, period)
    const signer = await findReportSigner(deps, db, found.agreement, report, on !== undefined)
    const model = buildAgreementReportDocument({...found, results, report, period, unit, signer})
    return {model, named: officialId === null ? [{kind: 'Unit', id: unitId, name: unit}] : []}
  },
  unkept: unarchivedDocumentsQuery('agreement-report', 'agreementReport', 'sentOn'),
}

/**
 * Builds the model of the printed report. A submitted report uses the indicators and scale that it was submitted with.
 */
export function buildAgreementReportDocument({
  agreement,
  indicators,
  period,
  results,
  report,
  unit,
  signer,
}: ReportPayload) {
  const rows = getReportProgress(report ?? {period, progress: null}, indicators, results)
  const {score, reported} = calculatePeriodScore(rows)
  const weight = sumNotDueIndicatorWeights(rows)
  const notDue = weight > 0 ? ` ${translateToThai('agreement.report.notDue', {weight: formatWeight(weight)})}` : ''
  const {fiscalYear, scale, makerName, makerPost} = agreement
  // The agreement's original signer may have had a job title such as 'acting for X'. If someone else signs this report,
  // drop the 'acting for' part and print only X.
  const post =
    signer?.post ??
    (signer?.name === makerName ? makerPost : makerPost.replace(/^.*(ราชการแทน|รักษาการในตำแหน่ง)\s*/, ''))
  const full = highestScore(report?.scale ?? scale) / scoreUnitsPerPoint
  const missing = translateToThai('setting.records.missing')
  return {
    title: `รายงานการประเมินผลตนเอง รอบ ${period} เดือน ${unit} ปีงบประมาณ พ.ศ. ${fiscalYear}`,
    crumbs: [],
    back: agreementPath(agreement.id),
    period: `รอบ ${period} เดือน สิ้นสุดวันที่ ${formatAgreementDate(getReportingPeriodEnd(fiscalYear, period))}`,
    draft: report?.sentOn ? null : 'ฉบับร่าง ยังไม่ได้ส่ง',
    unit,
    year: fiscalYear,
    summary:
      score === null
        ? `${frameworkName(agreement.framework, 'th')} ยังไม่มีผลการดำเนินงานของรอบนี้`
        : `${frameworkName(agreement.framework, 'th')} ได้คะแนน ${formatScore(score)} จาก ${full} คะแนน จากตัวชี้วัดที่รายงานแล้วน้ำหนักร้อยละ ${formatWeight(reported)}${notDue}`,
    items: rows.map(({indicator, result}) => {
      const value = result ? formatIndicatorValue(result.value, indicator, translateToThai) : '-'
      return {
        place: indicator.number,
        name: `${indicator.name} (${indicator.measure})`,
        weight: formatWeight(indicator.weight),
        target: `${formatFullScoreTarget(indicator, period, translateToThai)}${isScoredAgainstAnnualTargets(indicator, period) ? ' (ทั้งปี)' : ''}`,
        // Use a short label for 'not due', because a numeric column does not wrap. The full wording is in the notes.
        value: result?.score === null ? 'รอวัดผล' : value,
        score: formatOptionalScore(result?.score) ?? '-',
        weighted: formatWeightedScore({indicator, result}, rows) ?? '-',
      }
    }),
    notes: rows.flatMap((row) => {
      const {indicator, result, sources} = row
      const waits = result?.score === null && translateToThai('agreement.field.notDue')
      const counts = result?.rollUp && sources && {count: Object.keys(sources.values).length, of: sources.of}
      const carried = counts && translateToThai('agreement.grid.carried', counts)
      const note =
        result &&
        [waits, describeResultCalculation(row, translateToThai), carried, result.note].filter(Boolean).join(' · ')
      return note ? [`ตัวชี้วัดที่ ${indicator.number}: ${note}`] : []
    }),
    texts: report
      ? [
          {label: 'ผลการดำเนินงาน', text: report.achievements ?? missing},
          {label: 'ปัญหาและอุปสรรค', text: report.obstacles ?? missing},
          {label: 'แผนการดำเนินงานต่อไป', text: report.plans ?? missing},
        ]
      : [],
    signer: {name: signer?.name ?? '.'.repeat(40), post},
  }
}
