// The steps after a penalty is quashed: an order cancels the penalty and, if only the procedure was faulty, the
// proceedings restart.
import {civilServiceAct} from '../acts.ts'
import {findAccusedLeavingDate} from '../branch/basis.ts'
import {listStepsIncludingEarlierProceedings} from '../docket/state.ts'
import {findLastBindingRuling, findPenaltyInForce, findStepRequiredByRuling} from '../penalty/case-status.ts'
import * as filing from '../penalty/filing.ts'
import {formatPayRestoration} from '../penalty/penalty.paper.ts'
import {findPenaltyDeadlineAfterLeaving} from '../penalty/penalty.ts'
import * as say from '../penalty/wording.ts'
import * as ask from '../step/ask.ts'
import {defineStepKind, markStepAsRequiredIf} from '../step/step.ts'
import {buildStepDocumentBody} from '../step/step-wording.ts'

const appealStepDefaults = {area: 'appeal', about: 'accused', by: 'edit', words: 'optional'} as const

export const penaltyCancelledStep = defineStepKind({
  ...appealStepDefaults,
  kind: 'penalty-cancelled',
  signed: true,
  handed: true,
  when: (now) => markStepAsRequiredIf(findStepRequiredByRuling(now) === 'penalty-cancelled'),
  asks: filing.buildReinstatementQuestions,
  details: async (at, input) => ({
    penaltyStepId: findPenaltyInForce(at)?.id ?? '',
    orderId: null,
    effect: await filing.buildSanctionEndEffect(at, input),
  }),
  problems: (at, {details: {effect}, onDay}) =>
    filing.validateDisciplinaryOrderEffect(
      at,
      onDay,
      {kind: 'annul-penalty', effect},
      filing.getStatusAfterSuspensionOrDismissal(at),
    ),
  paper(at, {details: {effect}, words: text}) {
    const old = findPenaltyInForce(at)
    const ruling = findLastBindingRuling(at)
    const order = `คำสั่งลงโทษ${old && `${say.formatPenaltyName(old.details.penalty)} ${filing.formatDocketDocumentCitation(old)}`}`
    const grounds = ruling ? [say.formatRulingCitation(at, ruling)] : []
    return {
      form: 'order',
      title: `ยกเลิกคำสั่งลงโทษ${effect?.returns ? 'และให้กลับเข้ารับราชการ' : ''}`,
      ...buildStepDocumentBody(at, 'penalty-cancelled', {
        shipped: `
          ตามที่ได้มี{คำสั่งเดิม} แก่ {ผู้ถูกลงโทษ} นั้น บัดนี้มี{คำวินิจฉัย} ให้ยกเลิกการลงโทษดังกล่าว {การดำเนินการใหม่}
          {เหตุผล}
          ${say.formatAuthorityClause('มาตรา 105', [])} จึงให้{ข้อสั่งการ}
          {การกลับเข้ารับราชการ}
          {ผลต่อเงินเดือน}
          ทั้งนี้ ให้ลบรายการโทษดังกล่าวออกจากทะเบียนประวัติ`,
        required: {
          ผู้ถูกลงโทษ: say.formatAccusedWithPosition(at),
          คำวินิจฉัย: grounds.join(''),
          การดำเนินการใหม่: ruling?.anew ? 'และให้ดำเนินการใหม่ให้ถูกต้อง' : '',
          เหตุผล: say.buildParagraphBlocks(text),
          ข้อสั่งการ: `ยกเลิก${order}`,
          การกลับเข้ารับราชการ: filing.formatReturnToWorkSentence(at, effect) ?? '',
          ผลต่อเงินเดือน: formatPayRestoration(at, false) ?? '',
        },
        optional: {คำสั่งเดิม: order},
      }),
    }
  },
  revert: filing.revertRegisteredOrder,
  async done(tx, at, step) {
    const {effect, penaltyStepId} = step.details
    const cancels =
      listStepsIncludingEarlierProceedings(at, 'penalty-ordered').find(({id}) => id === penaltyStepId)?.details
        .orderId ?? null
    const payload = {subject: 'ยกเลิกคำสั่งลงโทษ', cites: `มาตรา 105 แห่ง${civilServiceAct}`}
    return {
      orderId: await filing.registerDisciplinaryOrder(tx, at, step, {
        kind: 'annul-penalty',
        effect,
        cancels,
        ...payload,
      }),
    }
  },
})

export const restartProceedingsStep = defineStepKind({
  ...appealStepDefaults,
  kind: 'anew',
  when: (now) => markStepAsRequiredIf(findStepRequiredByRuling(now) === 'anew'),
  earliest: (now) => findLastBindingRuling(now)?.step.onDay,
  asks: (at) => ({
    as: ask.singleChoice(
      ask.translatedChoices('appeal.as', findAccusedLeavingDate(at) === null ? ['minor', 'serious'] : ['serious']),
    ),
  }),
  details: (_at, {as}) => ({serious: as === 'serious'}),
  async problems(at, {onDay}) {
    const day = await findPenaltyDeadlineAfterLeaving(at)
    return day !== null && onDay > day
      ? [{field: 'onDay', message: {key: 'appeal.problem.tooLate', values: {day}}}]
      : []
  },
})
