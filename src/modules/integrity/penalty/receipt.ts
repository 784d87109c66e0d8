// The docket steps that notify the punished official and the paying office of a penalty.

import {payerOf} from '#modules/personnel'
import {ever, stateOf} from '../docket/standing.ts'
import * as ask from '../step/ask.ts'
import {letterSigners} from '../step/letter-signers.ts'
import {facts, longDay, pen, thai} from '../step/paper.ts'
import {served, servingAsks, servingSummary} from '../step/serving.ts'
import {next, stepKind} from '../step/step.ts'
import {stepBody} from '../step/step-wording.ts'
import {isGone, orderForPayer, owedToRuling, penaltyOf, servingOf} from './course.ts'
import {citedAs} from './filing.ts'
import * as say from './wording.ts'
import {named, penaltyName} from './wording.ts'

/** The step that serves the penalty order on the official. The time limit for an appeal runs from this service. */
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

/**
 * The step that notifies the paying office of an order that starts or ends a salary deduction or reduction. The letter
 * reveals nothing about the case.
 */
export const payerTold = stepKind({
  kind: 'payer-told',
  area: 'penalty',
  about: 'accused',
  by: 'edit',
  // The step is optional for a closed docket, so that dockets closed before this step existed are not reopened.
  when: (now) => orderForPayer(now) !== undefined && (stateOf(now) === 'final' ? 'possible' : 'next'),
  earliest: (now) => orderForPayer(now)?.onDay,
  letter: 'optional',
  async asks({db, who, today}) {
    const payer = who?.officialId ? await payerOf(db, who.officialId, today) : null
    return {to: ask.text(240, {help: 'penalty.payer-told.toHelp', first: payer ?? ''})}
  },
  details: (_at, {to}) => ({to}),
  async paper(at, {details: {to}}) {
    const [order, earlier] = ever(at, 'penalty-ordered', 'penalty-cancelled').toReversed()
    const pay = order?.kind === 'penalty-ordered' && say.payText(order.details, order.onDay)
    const ended = earlier?.kind === 'penalty-ordered' && earlier.details.cutAMonth ? earlier : null
    return {
      form: 'letter',
      title: 'แจ้งคำสั่งที่มีผลต่อการจ่ายเงินเดือน',
      to,
      signers: await letterSigners(at),
      ...stepBody(at, 'payer-told', {
        shipped: `
          ด้วยจังหวัดได้มีคำสั่ง{เลขที่และวันที่ของคำสั่ง} ซึ่งมีผลต่อการจ่ายเงินเดือนของ {ผู้ถูกลงโทษ} ดังนี้
          {ผลต่อเงินเดือน}
          จึงเรียนมาเพื่อโปรดดำเนินการเบิกจ่ายให้เป็นไปตามคำสั่งต่อไป`,
        required: {
          เลขที่และวันที่ของคำสั่ง: order ? citedAs(order) : '',
          ผู้ถูกลงโทษ: say.named(at),
          ผลต่อเงินเดือน: say.paragraphs(
            ended &&
              `ยกเลิกการ${ended.details.penalty}ตามคำสั่ง${citedAs(ended)} และให้คืนเงินที่หักไว้แล้ว${pay ? ' โดยหักกลบกับเงินตามคำสั่งใหม่' : ''}`,
            pay && `ให้${order.details.penalty} ${pay}`,
          ),
        },
      }),
    }
  },
})
