import {
  type ApprovalKind,
  type ApprovalRouteTemplate,
  buildLabelledDocumentBlocks,
  textBlock,
} from '#services/approvals'
import {formatDay} from '#thai'
import {compliancePaths} from '../addresses.ts'
import {loadUnitNamesById} from '../result-list.store.ts'
import {applyExceptionDecision, correctExceptionApprover, reopenException} from './exception.actions.ts'
import {loadExceptionConflictsOfInterest} from './exception-signer.ts'
import {exceptionById} from './follow-up.store.ts'
import {exceptionSubject} from './follow-up.ts'

/**
 * Builds an approval route that goes directly to a single approver. No other officials are asked for their opinion on
 * the way, because they might not be allowed to read the record.
 */
const directRouteTo = (office: 'governor' | 'deputy-governor'): ApprovalRouteTemplate => ({
  id: office,
  label: `role.${office}`,
  steps: [{office, kind: 'decision'}],
})

export const exceptionApproval: ApprovalKind = {
  label: 'resultFollowUp.exception',
  subject: exceptionSubject,
  routes: [directRouteTo('governor'), directRouteTo('deputy-governor')],
  href: compliancePaths.result,
  async draw(db, id) {
    const exception = await exceptionById(db, id)
    if (!exception) return null
    const {unitId, ruleTitle, recordLabel, justification, evidence, untilOn} = exception
    const until = formatDay(untilOn, 'th', 'long')
    return {
      unitId,
      unitName: (await loadUnitNamesById(db, [unitId])).get(unitId) ?? '',
      // The front office can read the title, so it names neither the record nor the rule.
      title: 'ขออนุมัติข้อยกเว้นสำหรับผลการตรวจตามเกณฑ์',
      amount: null,
      facts: {กรณี: recordLabel, เกณฑ์: ruleTitle, เหตุผลและความจำเป็น: justification, หลักฐาน: evidence, ยกเว้นถึงวันที่: until},
      document: {
        opening: `ด้วยกรณี “${recordLabel}” มีเหตุที่ไม่อาจดำเนินการให้เป็นไปตามเกณฑ์ “${ruleTitle}” ได้ จึงขออนุมัติข้อยกเว้น โดยมีรายละเอียด ดังนี้`,
        blocks: [
          ...buildLabelledDocumentBlocks('เหตุผลและความจำเป็น', justification),
          ...buildLabelledDocumentBlocks('หลักฐาน', evidence),
          ...buildLabelledDocumentBlocks('ระยะเวลา', `ตั้งแต่วันที่อนุมัติถึงวันที่ ${until}`),
          textBlock('ข้อยกเว้นนี้ไม่ทำให้พ้นจากหน้าที่ตามกฎหมาย และรายการนี้ยังปรากฏในผลการตรวจว่าไม่เป็นไปตามเกณฑ์โดยมีข้อยกเว้น'),
        ],
        closing: 'จึงเรียนมาเพื่อโปรดพิจารณาอนุมัติ',
      },
    }
  },
  stake: loadExceptionConflictsOfInterest,
  ended: applyExceptionDecision,
  reopen: reopenException,
  correctSigner: correctExceptionApprover,
}
