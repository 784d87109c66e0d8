// The facts that the request to sign the province's internal control forms states.
import {codedFact, type RequestFacts} from '#services/approvals'
import {internalControlComponents} from '../control.ts'
import {formatLongThaiDate, formatShortThaiDate, getThaiInternalControlMessage as label} from '../sheet.ts'
import type {ReportTable, ReviewTable} from '../tables.ts'
import type {MergedReport} from './report.ts'

const describeAdequacy = (isInadequate: boolean) => (isInadequate ? 'ยังไม่เพียงพอ' : 'เพียงพอ')

export const listControlReportFacts = (
  report: ReportTable,
  {province, rows, missing, uncalled, inadequate, amends}: MergedReport,
  {opinion, risksSeen, observations}: ReviewTable,
): RequestFacts => ({
  // This sentence follows from the two conclusions below.
  ความเห็นต่างของผู้ตรวจสอบภายใน: undefined,
  จังหวัด: province,
  ปีงบประมาณ: report.fiscalYear,
  เรียน: report.addressee,
  วันที่ลงนามฉบับเดิม: amends ? formatLongThaiDate(amends.signedOn) : null,
  เหตุที่แก้ไข: amends?.reason ?? null,
  การควบคุมภายใน: codedFact(inadequate, describeAdequacy(inadequate === true)),
  ผลการประเมินโดยรวม: report.conclusion,
  หน่วยงานที่ยังไม่ได้ส่ง: missing.join('\n'),
  จำนวนหน่วยงานที่ไม่ได้แจ้ง: uncalled || null,
  ความเห็นของผู้ตรวจสอบภายใน: codedFact(opinion === 'inadequate', describeAdequacy(opinion === 'inadequate')),
  ความเสี่ยงที่ผู้ตรวจสอบภายในพบ: risksSeen,
  ข้อสังเกตของผู้ตรวจสอบภายใน: observations,
  องค์ประกอบของการควบคุมภายใน: internalControlComponents.map((component) => ({
    id: component,
    องค์ประกอบ: codedFact(component, label(`field.${component}`)),
    ผลการประเมิน: report[component],
  })),
  การประเมินผลการควบคุมภายใน: rows.map((row) => ({
    id: row.id,
    ความเสี่ยง: row.risk,
    ภารกิจ: row.process,
    การควบคุมที่มีอยู่: row.control,
    การประเมินผล: row.evaluation,
    ความเสี่ยงที่ยังมีอยู่: row.remaining,
    การปรับปรุง: row.improvement,
    หน่วยงาน: row.agency ?? null,
    ผู้รับผิดชอบ: row.owner,
    กำหนดเสร็จ: formatShortThaiDate(row.dueOn),
    การปรับปรุงของปีก่อน: row.earlierImprovement,
    สถานะการดำเนินการ: codedFact(row.progress, row.progress ? label(`progress.${row.progress}`) : ''),
    ผลการติดตาม: row.progressWords,
  })),
})
