import {regulation} from '../acts.ts'
import {basisOf} from '../branch/basis.ts'
import * as ask from '../step/ask.ts'
import {longDay} from '../step/paper.ts'
import {type Now, possible, type StepKind, stepKind} from '../step/step.ts'
import {stepBody} from '../step/step-wording.ts'
import {inquiryOrdered, membersChanged} from './appointing.ts'
import {charged, chargeServed, heard} from './charge.ts'
import {evidence} from './evidence.ts'
import {factFindingOrdered, factFindingReported} from './fact-finding.ts'
import {followMembers} from './follow.ts'
import {chairInformed, orderServed} from './informing.ts'
import {delayReported, extended, naccTold} from './letters.ts'
import {meeting, statement} from './meeting.ts'
import {within} from './members.ts'
import {problem} from './naming.ts'
import {memberOut, objection, objectionAnswered, objectionDecided} from './objection.ts'
import {inquiryReported} from './report.ts'
import {inquiredInto, sitting, sittingOf} from './stage.ts'
import {accusedListed, part, underOrder} from './wording.ts'


/**
 * Lists the accused on whom the latest committee has reported and whose case is still undecided. The governor can order
 * a further inquiry into them, independently or at the request of the อ.ก.พ.
 */
const reportedOn = (now: Now) => inquiredInto(now, ['report']).filter((who) => basisOf({...now, who}) === 'inquiry')

const inquiryResumed = stepKind({
  kind: 'inquiry-resumed',
  area: 'inquiry',
  about: 'docket',
  by: 'edit',
  signed: true,
  when: (now) => possible(!sittingOf(now) && reportedOn(now).length > 0),
  letter: 'optional',
  isOrder: true,
  words: 'required',
  own: ['words'],
  asks(at) {
    const choices = reportedOn(at).map(({id, name}) => ({value: id, label: name}))
    const accused = ask.some(choices, {label: 'docket.accused', first: choices.map(({value}) => value)})
    return (choices.length > 1 ? {accused} : {}) as {accused: ask.Ask<string[] | undefined>}
  },
  details: (at, {accused}) => ({accusedIds: accused ?? reportedOn(at).map(({id}) => id)}),
  async problems(at, {details: {accusedIds}}) {
    if (accusedIds.length === 0) return [problem('accused', 'noAccused')]
    const isOpen = accusedIds.every((id) => reportedOn(at).some((who) => who.id === id))
    return isOpen ? [] : [{field: '', message: {key: 'docket.problem.overtaken'}}]
  },
  async paper(at, {details: {accusedIds}, words: wording}) {
    const committee = sitting(at)
    const reportDay = longDay(within(committee, 'inquiry-reported').at(-1)?.onDay ?? at.today)
    const accused = accusedListed(at.accused.filter(({id}) => accusedIds.includes(id)))
    return {
      form: 'order',
      title: 'ให้สอบสวนเพิ่มเติม',
      ...stepBody(at, 'inquiry-resumed', {
        shipped: `
          {การอ้างคำสั่งสอบสวน} คณะกรรมการสอบสวนได้เสนอรายงานการสอบสวนลงวันที่ {วันที่รายงาน} แล้ว แต่ยังมีประเด็นที่ต้องสอบสวนเพิ่มเติม
          อาศัยอำนาจตาม${regulation} จึงให้คณะกรรมการสอบสวนคณะเดิมสอบสวน {ผู้ถูกกล่าวหา} เพิ่มเติม
          {ประเด็นที่ให้สอบสวน}
          ทั้งนี้ ให้ดำเนินการให้แล้วเสร็จโดยเร็ว แล้วเสนอรายงานพร้อมพยานหลักฐานที่ได้มาเพื่อพิจารณาต่อไป`,
        required: {
          การอ้างคำสั่งสอบสวน: await underOrder(at, committee.order),
          ผู้ถูกกล่าวหา: accused,
          ประเด็นที่ให้สอบสวน: part('ประเด็นที่ให้สอบสวนเพิ่มเติม', wording),
        },
        optional: {วันที่รายงาน: reportDay},
      }),
    }
  },
  done: (tx, at) => followMembers(tx, at),
})

export const inquiryKinds: readonly StepKind[] = [
  factFindingOrdered,
  factFindingReported,
  inquiryOrdered,
  membersChanged,
  chairInformed,
  orderServed,
  naccTold,
  objection,
  objectionAnswered,
  objectionDecided,
  memberOut,
  meeting,
  statement,
  evidence,
  charged,
  chargeServed,
  heard,
  inquiryReported,
  inquiryResumed,
  extended,
  delayReported,
]
