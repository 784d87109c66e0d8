// The facts that the memorandum of an annual plan states.
import {translator} from '#core'
import {readJson} from '#lib'
import {codedFact, type RequestFacts} from '#services/approvals'
import {type Day, formatBaht, formatDay} from '#thai'
import type {PlanEditionTable} from '../../tables.ts'
import {formatRiskScore} from '../risk/risk-assessment.ts'
import type {calculatePlanCapacity} from './annual-audit-plan.ts'
import type {DroppedAuditRow} from './carry-over.store.ts'
import type {OmittedHighRiskArea, PlanItemRow} from './plan-item.store.ts'

const t = translator('th')
const formatDate = (day: Day | null) => day && formatDay(day, 'th', 'long')

export const listPlanBasisFacts = (
  edition: PlanEditionTable,
  assessedOn: Day | null,
  capacity: ReturnType<typeof calculatePlanCapacity>,
): RequestFacts => ({
  เหตุผลที่แก้ไขแผน: edition.changeReason,
  หลักการและเหตุผล: edition.foundation,
  วันที่ได้รับอนุมัติแล้ว: formatDate(edition.earlierOn),
  ผู้ที่อนุมัติแล้ว: codedFact(edition.earlierBy, edition.earlierBy ? t(`audit.approver.${edition.earlierBy}`) : ''),
  หนังสือที่อนุมัติแล้ว: edition.earlierLetter,
  ประเมินความเสี่ยงเมื่อ: formatDate(assessedOn),
  แผนระยะยาวที่อ้างอิง: codedFact(Boolean(edition.longTermPlanId), edition.longTermPlanId ? 'มี' : 'ไม่มี'),
  ผู้ตรวจสอบภายใน: edition.auditors,
  คนวันที่มี: capacity.available,
  คนวันสำรองสำหรับคำสั่งพิเศษ: capacity.reserve,
})

type PlanRows = {items: PlanItemRow[]; dropped: DroppedAuditRow[]; left: OmittedHighRiskArea[]}

/** @param auditorNames the printed name of each responsible auditor, by ID */
export const listPlanRowFacts = (
  {items, dropped, left}: PlanRows,
  auditorNames: ReadonlyMap<string, string>,
): RequestFacts => ({
  รายการตรวจสอบ: items.map((item) => ({
    id: item.id,
    เรื่อง: item.what,
    ยกมาจากปี: item.carriedFromYear,
    หน่วยรับตรวจ: item.agencyName,
    ประเภท: codedFact(item.kind, t(`audit.kind.${item.kind}`)),
    เดือน: codedFact(
      item.months,
      readJson(item.months)
        .map((month) => t(`audit.month.${month}`))
        .join(' '),
    ),
    ครั้ง: item.times,
    คนวัน: item.personDays,
    งบประมาณ: formatBaht(item.budget),
    วัตถุประสงค์: item.objective,
    เหตุผล: item.why,
    ผู้สั่ง: item.orderedBy,
    หนังสือที่สั่ง: item.orderLetter,
    วันที่สั่ง: formatDate(item.orderedOn),
    ผู้รับผิดชอบ: readJson(item.auditors)
      .flatMap((id) => auditorNames.get(id) || [])
      .join(', '),
  })),
  งานค้างที่ขอยกเลิก: dropped.map(({lineageId, what, agencyName, fromYear, reason}) => ({
    id: lineageId,
    เรื่อง: what,
    หน่วยรับตรวจ: agencyName,
    ปี: fromYear,
    เหตุผล: reason,
  })),
  เรื่องที่มีความเสี่ยงสูงแต่ไม่อยู่ในแผน: left.map(({id, name, agencyName, risk, reason}) => ({
    id,
    เรื่อง: name,
    หน่วยรับตรวจ: agencyName,
    ความเสี่ยง: risk === null ? null : formatRiskScore(risk),
    เหตุผล: reason,
  })),
})
