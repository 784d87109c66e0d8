// Builds the text of the audit unit's annual report, always in Thai.

import {translator} from '#core'
import {documentCell, headingBlock, linesToBlocks, numericCell} from '#services/approvals'
import {buildBodyFromStandardWording, type DocumentBlock} from '#services/documents'
import {formatBaht, formatDay} from '#thai'
import type {AnnualAuditReportTable} from '../../tables.ts'
import {buildTortTotalsSection, findingDebtBlocks} from '../finding/finding.paper.ts'
import {describeFindingPeriodBalances} from '../finding/opening-balance.ts'
import {
  type AnnualAuditFigures,
  annualReportApprovalKey,
  countSubmittedOrOverdueReports,
  formatAuditOutcomes,
  type LabelledCount,
  requiredAnnualReportParts,
} from './annual-report.ts'
import {formatCategoryTable, formatComparison} from './comparison.ts'
import {mainFindingsBlocks} from './main-findings.ts'

const t = translator('th')

const hours = (minutes: number): string => (minutes / 60).toFixed(1)

/**
 * Formats a total for the report. A total of zero is printed as 'not recorded' in Thai, because it may only mean that
 * no one entered any amounts.
 */
const formatRecordedSum = (sum: number, format: (sum: number) => string): string => (sum > 0 ? format(sum) : 'ไม่มีบันทึก')

const defaultWording = `
  หน่วยงานตรวจสอบภายในขอรายงานผลการดำเนินงานตรวจสอบภายใน และการบริหารความเสี่ยงและการควบคุมภายใน ประจำปีงบประมาณ พ.ศ. {ปีงบประมาณ} ข้อมูล ณ วันที่ {วันที่ของข้อมูล} ดังนี้
  {ภาพรวม}
  # ผลการดำเนินงาน
  {ผลการดำเนินงาน}
  # วิธีสอบทานงานตรวจสอบ
  {วิธีสอบทาน}
  {ความเสี่ยงและการควบคุมภายใน}
  จึงเรียนมาเพื่อโปรดทราบ`

export const annualReportBody = (row: AnnualAuditReportTable, figures: AnnualAuditFigures) =>
  buildBodyFromStandardWording({
    kind: annualReportApprovalKey,
    unitId: row.unitId,
    shipped: defaultWording,
    required: {
      ปีงบประมาณ: String(row.fiscalYear),
      วันที่ของข้อมูล: formatDay(figures.asOf, 'th', 'long'),
      ผลการดำเนินงาน: resultBlocks(figures, row.mainFindings),
      วิธีสอบทาน: reviewSentence(figures),
      ความเสี่ยงและการควบคุมภายใน: requiredAnnualReportParts.flatMap((part) => [
        headingBlock(t(`annualReport.part.${part}`)),
        ...linesToBlocks(row[part] ?? '-'),
      ]),
    },
    optional: {
      ภาพรวม: row.overview ? [headingBlock(t('annualReport.part.overview')), ...linesToBlocks(row.overview)] : [],
    },
  })

const resultBlocks = (figures: AnnualAuditFigures, mainFindings: string | null): DocumentBlock[] => [
  ...(figures.gap ? linesToBlocks(t('engagement.gap')) : []),
  {kind: 'facts', rows: workRows(figures)},
  ...describeFindingPeriodBalances(figures.balances, t).flatMap((sentence) => linesToBlocks(sentence)),
  ...mainFindingsBlocks(mainFindings),
  ...comparisonBlocks(figures),
  ...auditBlocks(figures),
  ...countTableBlocks('ข้อตรวจพบตามระดับความสำคัญ', figures.bySeverity),
  ...categoryBlocks(figures),
  ...countTableBlocks('ข้อตรวจพบตามหน่วยรับตรวจ', figures.byAgency),
  ...countTableBlocks(
    'อายุของข้อตรวจพบที่ยังไม่ยุติ',
    figures.ages.map(({label, count}) => ({label: t(`annualReport.age.${label}`), count})),
  ),
  headingBlock('จำนวนเงินตามข้อตรวจพบที่แจ้งในปี (บาท)'),
  {kind: 'facts', rows: moneyRows(figures)},
  ...findingDebtBlocks(figures.unreturned ?? []),
  ...buildTortTotalsSection(figures.tort),
  ...(figures.unitStatus ?? []).flatMap(({title, text}) => [headingBlock(title), ...linesToBlocks(text)]),
  headingBlock('การพัฒนาผู้ตรวจสอบภายใน'),
  {
    kind: 'table',
    head: [documentCell('ผู้ตรวจสอบภายใน'), numericCell('ชั่วโมงอบรม')],
    rows: figures.training.map(({label, minutes}) => [
      documentCell(label),
      numericCell(formatRecordedSum(minutes, hours)),
    ]),
  },
]

/** Builds the sentence that counts the year's reviews by colleagues, by peers and by self-check. */
const reviewSentence = ({colleagueReviews, peerReviews, secondLooks}: AnnualAuditFigures): string =>
  `สอบทานโดยผู้ตรวจสอบภายในคนอื่น ${colleagueReviews} ครั้ง โดยผู้ตรวจสอบจากหน่วยงานอื่น ${peerReviews} ครั้ง และโดยการทบทวนซ้ำด้วยตนเองเนื่องจากไม่มีผู้อื่นสอบทานได้ ${secondLooks} ครั้ง`

const workRows = (figures: AnnualAuditFigures) => [
  {
    label: 'งานตามแผน',
    value:
      figures.plannedItems > 0 ? `${figures.plannedItems} เรื่อง ${figures.plannedDays} คนวัน` : 'ไม่มีบันทึกแผนที่ได้รับอนุมัติ',
  },
  {label: 'เปิดตรวจ', value: `${figures.opened} เรื่อง (นอกแผน ${figures.special} เรื่อง)`},
  {label: 'รายงานแล้ว', value: `${figures.reported} เรื่อง`},
  {label: 'เสร็จสิ้นแล้ว', value: `${figures.closed} เรื่อง`},
  {label: 'เวลาที่ใช้', value: formatRecordedSum(figures.minutes, (minutes) => `${hours(minutes)} ชั่วโมง`)},
  {
    label: 'รายงานภายในสองเดือนหลังปฏิบัติงานเสร็จ',
    value: `${figures.inTime} จาก ${countSubmittedOrOverdueReports(figures)} ฉบับ`,
  },
  ...(figures.ordered
    ? [{label: t('annualReport.fact.orderedInTime'), value: `${figures.orderedInTime} จาก ${figures.ordered} ฉบับ`}]
    : []),
  ...(figures.reportsOverdue ? [{label: 'พ้นกำหนดแล้วยังไม่ได้เสนอรายงาน', value: `${figures.reportsOverdue} ฉบับ`}] : []),
  {label: 'ข้อตรวจพบที่แจ้งในปี', value: `${figures.issued} ข้อ`},
  {label: 'แก้ไขแล้วและยืนยันผล', value: `${figures.implemented} ข้อ`},
  {label: 'ยังไม่ยุติทั้งหมด', value: `${figures.open} ข้อ`},
  ...(figures.openVerified ? [{label: 'ในจำนวนนี้ยืนยันผลแล้ว รอยุติ', value: `${figures.openVerified} ข้อ`}] : []),
  ...(figures.openOfOthers ? [{label: 'ในจำนวนนี้หน่วยงานอื่นตรวจพบ', value: `${figures.openOfOthers} ข้อ`}] : []),
]

function comparisonBlocks(figures: AnnualAuditFigures): DocumentBlock[] {
  const comparison = formatComparison(figures, t)
  if (!comparison) return []
  const {title, source, head, rows} = comparison
  const lead = [headingBlock(title), ...linesToBlocks(source)]
  return rows.length === 0 ? lead : [...lead, {kind: 'table', head, rows}]
}

function categoryBlocks(figures: AnnualAuditFigures): DocumentBlock[] {
  const table = formatCategoryTable(figures, t)
  return table ? [headingBlock(table.title), {kind: 'table', head: table.head, rows: table.rows}] : []
}

function auditBlocks(figures: AnnualAuditFigures): DocumentBlock[] {
  const rows = formatAuditOutcomes(figures, t).map(({title, agency, origin, outcome}) =>
    [title, agency, origin, outcome].map(documentCell),
  )
  const head = ['เรื่อง', 'หน่วยรับตรวจ', 'ที่มา', 'ผล'].map(documentCell)
  return rows.length === 0 ? [] : [headingBlock(t('annualReport.audits')), {kind: 'table', head, rows}]
}

const moneyRows = ({damage, wronglyPaid, toReturn, returned}: AnnualAuditFigures) => [
  {label: 'ความเสียหาย', value: formatRecordedSum(damage, formatBaht)},
  {label: 'จ่ายไม่ถูกต้อง', value: formatRecordedSum(wronglyPaid, formatBaht)},
  {label: 'ต้องส่งคืน', value: formatRecordedSum(toReturn, formatBaht)},
  {label: 'ส่งคืนแล้ว', value: formatRecordedSum(returned, formatBaht)},
]

const countTableBlocks = (title: string, rows: readonly LabelledCount[]): DocumentBlock[] =>
  rows.length === 0
    ? []
    : [
        headingBlock(title),
        {
          kind: 'table',
          head: [documentCell('รายการ'), numericCell('จำนวน')],
          rows: rows.map(({label, count}) => [documentCell(label), numericCell(String(count))]),
        },
      ]
