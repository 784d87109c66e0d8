import {disciplinaryRegulation} from '../acts.ts'
import {determineProceedingsBasis} from '../branch/basis.ts'
import * as ask from '../step/ask.ts'
import {formatDocketDocumentDate} from '../step/paper.ts'
import {type DocketSnapshot, defineStepKind, markStepAsOptionalIf, type StepKind} from '../step/step.ts'
import {buildStepDocumentBody} from '../step/step-wording.ts'
import {buildInquiryProblem} from './appointees.ts'
import {inquiryOrderedStep, membersChangedStep} from './appointing.ts'
import {chargeIssuedStep, chargeServedStep, defenceHeardStep} from './charge.ts'
import {evidenceStep} from './evidence.ts'
import {factFindingOrderedStep, factFindingReportedStep} from './fact-finding.ts'
import {inquiryChairNotifiedStep, orderServedStep} from './informing.ts'
import {delayReportedStep, inquiryDeadlineExtendedStep, naccNotifiedStep} from './letters.ts'
import {inquiryMeetingStep, witnessStatementStep} from './meeting.ts'
import {syncInquiryMembers} from './member-sync.ts'
import {filterStepsByKind} from './members.ts'
import {memberObjectionStep, memberRemovedStep, objectionAnsweredStep, objectionDecidedStep} from './objection.ts'
import {inquiryReportedStep} from './report.ts'
import {findActiveInquiryCommittee, listAccusedUnderInquiry, requireInquiryCommittee} from './stage.ts'
import {buildHeadingAndTextBlocks, buildInquiryOrderPreamble, formatAccusedList} from './wording.ts'

/**
 * Lists the accused whose case is still undecided after the latest inquiry committee has reported. The governor can
 * order a further inquiry into them, with or without a request from the civil service sub-commission (อ.ก.พ.).
 */
const listAccusedAwaitingDecision = (now: DocketSnapshot) =>
  listAccusedUnderInquiry(now, ['report']).filter((who) => determineProceedingsBasis({...now, who}) === 'inquiry')

const inquiryResumedStep = defineStepKind({
  kind: 'inquiry-resumed',
  area: 'inquiry',
  about: 'docket',
  by: 'edit',
  signed: true,
  when: (now) => markStepAsOptionalIf(!findActiveInquiryCommittee(now) && listAccusedAwaitingDecision(now).length > 0),
  letter: 'optional',
  isOrder: true,
  words: 'required',
  own: ['words'],
  asks(at) {
    const choices = listAccusedAwaitingDecision(at).map(({id, name}) => ({value: id, label: name}))
    const accused = ask.multipleChoice(choices, {label: 'docket.accused', first: choices.map(({value}) => value)})
    return (choices.length > 1 ? {accused} : {}) as {accused: ask.StepQuestion<string[] | undefined>}
  },
  details: (at, {accused}) => ({accusedIds: accused ?? listAccusedAwaitingDecision(at).map(({id}) => id)}),
  async problems(at, {details: {accusedIds}}) {
    if (accusedIds.length === 0) return [buildInquiryProblem('accused', 'noAccused')]
    const isOpen = accusedIds.every((id) => listAccusedAwaitingDecision(at).some((who) => who.id === id))
    return isOpen ? [] : [{field: '', message: {key: 'docket.problem.overtaken'}}]
  },
  async paper(at, {details: {accusedIds}, words: wording}) {
    const committee = requireInquiryCommittee(at)
    const reportDay = formatDocketDocumentDate(
      filterStepsByKind(committee, 'inquiry-reported').at(-1)?.onDay ?? at.today,
    )
    const accused = formatAccusedList(at.accused.filter(({id}) => accusedIds.includes(id)))
    return {
      form: 'order',
      title: 'ให้สอบสวนเพิ่มเติม',
      ...buildStepDocumentBody(at, 'inquiry-resumed', {
        shipped: `
          {การอ้างคำสั่งสอบสวน} คณะกรรมการสอบสวนได้เสนอรายงานการสอบสวนลงวันที่ {วันที่รายงาน} แล้ว แต่ยังมีประเด็นที่ต้องสอบสวนเพิ่มเติม
          อาศัยอำนาจตาม${disciplinaryRegulation} จึงให้คณะกรรมการสอบสวนคณะเดิมสอบสวน {ผู้ถูกกล่าวหา} เพิ่มเติม
          {ประเด็นที่ให้สอบสวน}
          ทั้งนี้ ให้ดำเนินการให้แล้วเสร็จโดยเร็ว แล้วเสนอรายงานพร้อมพยานหลักฐานที่ได้มาเพื่อพิจารณาต่อไป`,
        required: {
          การอ้างคำสั่งสอบสวน: await buildInquiryOrderPreamble(at, committee.order),
          ผู้ถูกกล่าวหา: accused,
          ประเด็นที่ให้สอบสวน: buildHeadingAndTextBlocks('ประเด็นที่ให้สอบสวนเพิ่มเติม', wording),
        },
        optional: {วันที่รายงาน: reportDay},
      }),
    }
  },
  done: (tx, at) => syncInquiryMembers(tx, at),
})

export const inquiryStepKinds: readonly StepKind[] = [
  factFindingOrderedStep,
  factFindingReportedStep,
  inquiryOrderedStep,
  membersChangedStep,
  inquiryChairNotifiedStep,
  orderServedStep,
  naccNotifiedStep,
  memberObjectionStep,
  objectionAnsweredStep,
  objectionDecidedStep,
  memberRemovedStep,
  inquiryMeetingStep,
  witnessStatementStep,
  evidenceStep,
  chargeIssuedStep,
  chargeServedStep,
  defenceHeardStep,
  inquiryReportedStep,
  inquiryResumedStep,
  inquiryDeadlineExtendedStep,
  delayReportedStep,
]
