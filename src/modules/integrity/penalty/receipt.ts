// The docket steps that notify the punished official and the paying office of a penalty.

import {findPayingOffice} from '#modules/personnel'
import {deriveProceedingsState, listStepsIncludingEarlierProceedings} from '../docket/state.ts'
import * as ask from '../step/ask.ts'
import {buildStepLabelledValuesBlock, formatDocketDocumentDate, signerNamePlaceholder, thai} from '../step/paper.ts'
import {appendDeemedServiceDate, buildDocumentDeliveryQuestions, buildDocumentServiceDetails} from '../step/serving.ts'
import {defineStepKind, markStepAsRequiredIf} from '../step/step.ts'
import {buildStepDocumentBody} from '../step/step-wording.ts'
import {
  findOrderToNotifyToPayingOffice,
  findPenaltyInForce,
  findPenaltyServedStep,
  findStepRequiredByRuling,
  isCaseTerminated,
} from './case-status.ts'
import {formatDocketDocumentCitation} from './filing.ts'
import * as say from './wording.ts'
import {formatAccusedWithPosition, formatPenaltyName} from './wording.ts'

/** The step that serves the penalty order on the official. The time limit for an appeal runs from this service. */
export const penaltyServedStep = defineStepKind({
  kind: 'penalty-served',
  area: 'penalty',
  about: 'accused',
  by: 'edit',
  when: (now) =>
    markStepAsRequiredIf(
      findPenaltyInForce(now) &&
        !findPenaltyServedStep(now) &&
        !findStepRequiredByRuling(now) &&
        !isCaseTerminated(now),
    ),
  earliest: (now) => findPenaltyInForce(now)?.onDay,
  files: 'optional',
  own: ['onDay', 'files'],
  asks: buildDocumentDeliveryQuestions,
  details: (_at, input, refuse) => buildDocumentServiceDetails('order', input, refuse),
  says: appendDeemedServiceDate,
  paper(at, {details: {way, knownOn}, onDay}, {witness, posted}) {
    const order = findPenaltyInForce(at)
    const signers = [
      ...(way === 'hand' ? [[`(${at.who?.name})`, 'ผู้รับคำสั่ง']] : []),
      [signerNamePlaceholder, 'ผู้แจ้งคำสั่ง'],
      ...(witness ? [[`(${witness})`, 'พยาน']] : []),
    ]
    return {
      form: 'record',
      title: 'บันทึกการแจ้งคำสั่งลงโทษ',
      opening: `ได้แจ้งคำสั่งลงโทษ${order && `${formatPenaltyName(order.details.penalty)} ${formatDocketDocumentCitation(order)}`} พร้อมสำเนาคำสั่ง แก่ ${formatAccusedWithPosition(at)} ดังนี้`,
      blocks: [
        buildStepLabelledValuesBlock({
          วิธีแจ้ง: thai(`serving.ways.${way}`),
          วันที่แจ้งหรือส่ง: formatDocketDocumentDate(onDay),
          เลขที่ไปรษณีย์ลงทะเบียน: posted,
          วันทราบหรือถือว่าทราบคำสั่ง: formatDocketDocumentDate(knownOn),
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
export const payingOfficeNotifiedStep = defineStepKind({
  kind: 'payer-told',
  asksSigner: () => true,
  area: 'penalty',
  about: 'accused',
  by: 'edit',
  // If the proceedings are already final, notifying the paying office is optional. Requiring it would reopen the
  // dockets that were closed before Mukda had this step.
  when: (now) =>
    findOrderToNotifyToPayingOffice(now) !== undefined &&
    (deriveProceedingsState(now) === 'final' ? 'possible' : 'next'),
  earliest: (now) => findOrderToNotifyToPayingOffice(now)?.onDay,
  letter: 'optional',
  async asks({db, who, today}) {
    const payer = who?.officialId ? await findPayingOffice(db, who.officialId, today) : null
    return {to: ask.text(240, {help: 'penalty.payer-told.toHelp', first: payer ?? ''})}
  },
  details: (_at, {to}) => ({to}),
  paper(at, {details: {to}}) {
    const [order, earlier] = listStepsIncludingEarlierProceedings(
      at,
      'penalty-ordered',
      'penalty-cancelled',
    ).toReversed()
    const pay = order?.kind === 'penalty-ordered' && say.formatSalaryPenaltyAmounts(order.details, order.onDay)
    const ended = earlier?.kind === 'penalty-ordered' && earlier.details.cutAMonth ? earlier : null
    return {
      form: 'letter',
      title: 'แจ้งคำสั่งที่มีผลต่อการจ่ายเงินเดือน',
      to,
      isSignedForGovernor: true,
      ...buildStepDocumentBody(at, 'payer-told', {
        shipped: `
          ด้วยจังหวัดได้มีคำสั่ง{เลขที่และวันที่ของคำสั่ง} ซึ่งมีผลต่อการจ่ายเงินเดือนของ {ผู้ถูกลงโทษ} ดังนี้
          {ผลต่อเงินเดือน}
          จึงเรียนมาเพื่อโปรดดำเนินการเบิกจ่ายให้เป็นไปตามคำสั่งต่อไป`,
        required: {
          เลขที่และวันที่ของคำสั่ง: order ? formatDocketDocumentCitation(order) : '',
          ผู้ถูกลงโทษ: say.formatAccusedWithPosition(at),
          ผลต่อเงินเดือน: say.buildParagraphBlocks(
            ended &&
              `ยกเลิกการ${ended.details.penalty}ตามคำสั่ง${formatDocketDocumentCitation(ended)} และให้คืนเงินที่หักไว้แล้ว${pay ? ' โดยหักกลบกับเงินตามคำสั่งใหม่' : ''}`,
            pay && `ให้${order.details.penalty} ${pay}`,
          ),
        },
      }),
    }
  },
})
