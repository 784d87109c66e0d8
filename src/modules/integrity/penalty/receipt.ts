// The order of a penalty reaches the official. His days for an appeal count from then.
import {facts, longDay, pen, thai} from '../step/paper.ts'
import {served, servingAsks, servingSummary} from '../step/serving.ts'
import {next, stepKind} from '../step/step.ts'
import {isGone, owedToRuling, penaltyOf, servingOf} from './course.ts'
import {citedAs} from './filing.ts'
import {named, penaltyName} from './wording.ts'

export const penaltyServed = stepKind({
  kind: 'penalty-served',
  area: 'penalty',
  about: 'accused',
  by: 'edit',
  when: (now) => next(penaltyOf(now) && !servingOf(now) && !owedToRuling(now) && !isGone(now)),
  earliest: (now) => penaltyOf(now)?.onDay,
  files: 'optional',
  own: ['onDay', 'files'],
  asks: servingAsks,
  details: (_at, input, refuse) => served('order', input, refuse),
  says: servingSummary,
  paper(at, {details: {way, knownOn}, onDay}, {witness, posted}) {
    const order = penaltyOf(at)
    const signers = [
      ...(way === 'hand' ? [[`(${at.who?.name})`, 'ผู้รับคำสั่ง']] : []),
      [pen, 'ผู้แจ้งคำสั่ง'],
      ...(witness ? [[`(${witness})`, 'พยาน']] : []),
    ]
    return {
      form: 'record',
      title: 'บันทึกการแจ้งคำสั่งลงโทษ',
      opening: `ได้แจ้งคำสั่งลงโทษ${order && `${penaltyName(order.details.penalty)} ${citedAs(order)}`} พร้อมสำเนาคำสั่ง แก่ ${named(at)} ดังนี้`,
      blocks: [
        facts({
          วิธีแจ้ง: thai(`serving.ways.${way}`),
          วันที่แจ้งหรือส่ง: longDay(onDay),
          เลขที่ไปรษณีย์ลงทะเบียน: posted,
          วันทราบหรือถือว่าทราบคำสั่ง: longDay(knownOn),
        }),
      ],
      closing: 'สิทธิโต้แย้งคำสั่งและกำหนดเวลาเป็นไปตามที่ระบุท้ายคำสั่ง',
      signers,
    }
  },
})
