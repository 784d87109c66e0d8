// Builds the text of the audit unit's annual report, always in Thai.

import {translator} from '#core'
import {cell, type DocumentBlock, figure, heading, lines} from '#services/approvals'
import {shippedBody} from '#services/documents'
import {formatBaht, formatDay} from '#thai'
import type {AnnualAuditReportTable} from '../../tables.ts'
import {tortBlocks, unreturnedBlocks} from '../finding/finding.paper.ts'
import {describeBalances} from '../finding/opening-balance.ts'
import {annualReportMatter, auditLines, type Counted, type Figures, lawParts, reportsDue} from './annual-report.ts'

const t = translator('th')

const hours = (minutes: number): string => (minutes / 60).toFixed(1)

/**
 * Formats a sum, or returns 'not recorded' in Thai if the sum is zero, because a lack of entries is not a stated zero.
 */
const recorded = (sum: number, format: (sum: number) => string): string => (sum > 0 ? format(sum) : 'ไม่มีบันทึก')

const shipped = `
  หน่วยงานตรวจสอบภายในขอรายงานผลการดำเนินงานตรวจสอบภายใน และการบริหารความเสี่ยงและการควบคุมภายใน ประจำปีงบประมาณ พ.ศ. {ปีงบประมาณ} ข้อมูล ณ วันที่ {วันที่ของข้อมูล} ดังนี้
  {ภาพรวม}
  # ผลการดำเนินงาน
  {ผลการดำเนินงาน}
  # วิธีสอบทานงานตรวจสอบ
  {วิธีสอบทาน}
  {ความเสี่ยงและการควบคุมภายใน}
  จึงเรียนมาเพื่อโปรดทราบ`

export const annualReportBody = (row: AnnualAuditReportTable, figures: Figures) =>
  shippedBody({
    kind: annualReportMatter,
    unitId: row.unitId,
    shipped,
    required: {
      ปีงบประมาณ: String(row.fiscalYear),
      วันที่ของข้อมูล: formatDay(figures.asOf, 'th', 'long'),
      ผลการดำเนินงาน: resultBlocks(figures),
      วิธีสอบทาน: reviewSentence(figures),
      ความเสี่ยงและการควบคุมภายใน: lawParts.flatMap((part) => [
        heading(t(`annualReport.part.${part}`)),
        ...lines(row[part] ?? '-'),
      ]),
    },
    optional: {ภาพรวม: row.overview ? [heading(t('annualReport.part.overview')), ...lines(row.overview)] : []},
  })

const resultBlocks = (figures: Figures): DocumentBlock[] => [
  ...(figures.gap ? lines(t('engagement.gap')) : []),
  {kind: 'facts', rows: workRows(figures)},
  ...describeBalances(figures.balances, t).flatMap((sentence) => lines(sentence)),
  ...auditBlocks(figures),
  ...counts('ข้อตรวจพบตามระดับความสำคัญ', figures.bySeverity),
  ...counts('ข้อตรวจพบตามหน่วยรับตรวจ', figures.byAgency),
  ...counts(
    'อายุของข้อตรวจพบที่ยังไม่ยุติ',
    figures.ages.map(({label, count}) => ({label: t(`annualReport.age.${label}`), count})),
  ),
  heading('จำนวนเงินตามข้อตรวจพบที่แจ้งในปี (บาท)'),
  {kind: 'facts', rows: moneyRows(figures)},
  ...unreturnedBlocks(figures.unreturned ?? []),
  ...tortBlocks(figures.tort),
  ...(figures.unitStatus ?? []).flatMap(({title, text}) => [heading(title), ...lines(text)]),
  heading('การพัฒนาผู้ตรวจสอบภายใน'),
  {
    kind: 'table',
    head: [cell('ผู้ตรวจสอบภายใน'), figure('ชั่วโมงอบรม')],
    rows: figures.training.map(({label, minutes}) => [cell(label), figure(recorded(minutes, hours))]),
  },
]

/** Builds the sentence that counts the year's reviews by colleagues, by peers and by self-check. */
const reviewSentence = ({colleagueReviews, peerReviews, secondLooks}: Figures): string =>
  `สอบทานโดยผู้ตรวจสอบภายในคนอื่น ${colleagueReviews} ครั้ง โดยผู้ตรวจสอบจากหน่วยงานอื่น ${peerReviews} ครั้ง และโดยการทบทวนซ้ำด้วยตนเองเนื่องจากไม่มีผู้อื่นสอบทานได้ ${secondLooks} ครั้ง`

const workRows = (figures: Figures) => [
  {
    label: 'งานตามแผน',
    value:
      figures.plannedItems > 0 ? `${figures.plannedItems} เรื่อง ${figures.plannedDays} คนวัน` : 'ไม่มีบันทึกแผนที่ได้รับอนุมัติ',
  },
  {label: 'เปิดตรวจ', value: `${figures.opened} เรื่อง (นอกแผน ${figures.special} เรื่อง)`},
  {label: 'รายงานแล้ว', value: `${figures.reported} เรื่อง`},
  {label: 'เสร็จสิ้นแล้ว', value: `${figures.closed} เรื่อง`},
  {label: 'เวลาที่ใช้', value: recorded(figures.minutes, (minutes) => `${hours(minutes)} ชั่วโมง`)},
  {label: 'รายงานภายในสองเดือนหลังปฏิบัติงานเสร็จ', value: `${figures.inTime} จาก ${reportsDue(figures)} ฉบับ`},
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

function auditBlocks(figures: Figures): DocumentBlock[] {
  const rows = auditLines(figures, t).map(({title, agency, origin, outcome}) =>
    [title, agency, origin, outcome].map(cell),
  )
  const head = ['เรื่อง', 'หน่วยรับตรวจ', 'ที่มา', 'ผล'].map(cell)
  return rows.length === 0 ? [] : [heading(t('annualReport.audits')), {kind: 'table', head, rows}]
}

const moneyRows = ({damage, wronglyPaid, toReturn, returned}: Figures) => [
  {label: 'ความเสียหาย', value: recorded(damage, formatBaht)},
  {label: 'จ่ายไม่ถูกต้อง', value: recorded(wronglyPaid, formatBaht)},
  {label: 'ต้องส่งคืน', value: recorded(toReturn, formatBaht)},
  {label: 'ส่งคืนแล้ว', value: recorded(returned, formatBaht)},
]

const counts = (title: string, rows: readonly Counted[]): DocumentBlock[] =>
  rows.length === 0
    ? []
    : [
        heading(title),
        {
          kind: 'table',
          head: [cell('รายการ'), figure('จำนวน')],
          rows: rows.map(({label, count}) => [cell(label), figure(String(count))]),
        },
      ]
