// The public disclosure pages about internal control and risk, which are generated from the current records.
import type {YearlyReportGenerator} from '#services/live-pages'
import {listReportAssessments} from './assessment/assessment.store.ts'
import {publicRisksPage} from './plan/plan.paper.ts'
import {findControlReview} from './report/report.store.ts'
import {getReportFirstSentDate, parseMergedReport} from './report/report.ts'
import {formatLongThaiDate, getThaiInternalControlMessage} from './sheet.ts'
import {findYearlyRecord} from './year.store.ts'

/**
 * The public page of the control report. It shows only dates and counts, because agencies' statements about their own
 * weaknesses are not public.
 */
const reportPage: YearlyReportGenerator = async ({db, provinceId, fiscalYear}) => {
  const report = await findYearlyRecord(db, 'controlReport', provinceId, fiscalYear)
  if (!report) return null
  const [called, review] = await Promise.all([listReportAssessments(db, report.id), findControlReview(db, report.id)])
  const onPaper = parseMergedReport(report)?.onPaper
  const rows = (report.signedOn && !onPaper && parseMergedReport(report)?.rows) || null
  const counts = {
    หน่วยงานที่แจ้งให้ประเมิน: called,
    'หน่วยงานที่ส่ง ปค.4 และ ปค.5 แล้ว': onPaper ? null : called.filter(({state}) => state === 'submitted'),
    'รายการใน ปค.5 ของจังหวัด': rows,
    รายการที่กำหนดปรับปรุง: rows?.filter(({improvement}) => improvement !== null),
    การปรับปรุงของปีก่อนที่ติดตาม: rows?.filter(({progress}) => progress !== null),
    การปรับปรุงของปีก่อนที่แล้วเสร็จ: rows?.filter(({progress}) => progress === 'done'),
  }
  const days = {
    ...(!onPaper && {'ผู้ตรวจสอบภายในสอบทาน (ปค.6)': review?.state === 'signed' ? review.signedOn : null}),
    'ผู้ว่าราชการจังหวัดลงนาม (ปค.1)': parseMergedReport(report)?.amends?.signedOn ?? report.signedOn,
    ส่งรายงาน: getReportFirstSentDate(report),
  }
  const counted = Object.entries(counts).flatMap(([what, those]) => (those ? [[what, String(those.length)]] : []))
  const dated = Object.entries(days).map(([what, day]) => [what, day ? formatLongThaiDate(day) : 'ยังไม่ได้ดำเนินการ'])
  return [
    {
      text: `สถานะ: ${getThaiInternalControlMessage(`state.${report.state}`)}`,
      table: {head: ['รายการ', 'จำนวน'], rows: counted},
    },
    {table: {head: ['ขั้นตอน', 'วันที่'], rows: dated}},
  ]
}

export const controlDisclosurePages = {
  'control-report': reportPage,
  'risk-plan': publicRisksPage('plan'),
  'corruption-risks': publicRisksPage('plan', 'corruption'),
  'corruption-risk-report': publicRisksPage('results', 'corruption'),
}
