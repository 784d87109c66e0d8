// The docket steps that suspend an official during a disciplinary case (s.101), review the suspension, and reinstate
// the official.
import {civilServiceAct} from '../acts.ts'
import {findAccusedLeavingDate, isSeriousOffence} from '../branch/basis.ts'
import {
  type AccusedProceedings,
  deriveProceedingsState,
  isUndecidedCase,
  listStepsIncludingEarlierProceedings,
} from '../docket/state.ts'
import * as ask from '../step/ask.ts'
import {thai} from '../step/paper.ts'
import {type DocketStepContext, defineStepKind, markStepAsOptionalIf} from '../step/step.ts'
import {buildStepDocumentBody} from '../step/step-wording.ts'
import {findSuspensionInForce, isLaterStep} from './case-status.ts'
import * as filing from './filing.ts'
import {loadPenaltyParameters} from './numbers.ts'
import * as say from './wording.ts'

const commonStepOptions = {area: 'penalty', about: 'accused', by: 'edit', own: ['words']} as const

const isCaseUndecided = (now: AccusedProceedings) => isUndecidedCase(deriveProceedingsState(now))
const getSuspensionVerb = (removed: boolean | undefined) => (removed ? 'ออกจากราชการไว้ก่อน' : 'พักราชการ')
const formatSuspensionTitle = (removed: boolean | undefined) => `ให้${getSuspensionVerb(removed)}`
const toDisciplinaryOrder = ({
  removed,
  effect,
}: {
  removed?: boolean
  effect?: filing.DisciplinaryOrderTerms['effect']
}) => ({kind: removed ? 'remove-pending' : 'suspend', effect}) as const

/**
 * Builds the form field for the cause of a suspension. New orders distinguish two criminal causes, `prosecuted` and
 * `suspected`. A correction also offers the combined value `criminal`, which stored forms can hold.
 */
function buildCauseQuestion(at: DocketStepContext): ask.StepQuestion<string> {
  const causes = [...(isSeriousOffence(at) ? ['serious'] : []), 'prosecuted', 'suspected']
  return ask.singleChoice(ask.translatedChoices('penalty.cause', at.isCorrection ? [...causes, 'criminal'] : causes))
}

export const accusedSuspendedStep = defineStepKind({
  ...commonStepOptions,
  kind: 'suspended',
  signed: true,
  handed: true,
  when: (now) =>
    markStepAsOptionalIf(isCaseUndecided(now) && !findSuspensionInForce(now) && findAccusedLeavingDate(now) === null),
  words: 'required',
  asks: (at) => ({
    how: ask.singleChoice(ask.translatedChoices('penalty.how', ['suspended', 'removed']), {first: 'suspended'}),
    cause: buildCauseQuestion(at),
    ground: ask.singleChoice(ask.translatedChoices('penalty.ground', ['disturbs', 'held', 'other'])),
    otherGround: ask.optionalText(500),
    effectiveOn: filing.buildEffectiveDateQuestion('penalty.suspended.effectiveOn'),
  }),
  details(_at, {how, ground, otherGround, effectiveOn}, refuse) {
    if (ground === 'other' && otherGround === null) refuse('otherGround', 'penalty.problem.otherGround')
    return {orderId: null, removed: how === 'removed', effect: {becomes: how, from: effectiveOn}}
  },
  problems: (at, {details, onDay}) =>
    filing.validateDisciplinaryOrderEffect(at, onDay, toDisciplinaryOrder(details), details.effect?.becomes ?? null),
  async paper(at, {details: {removed, effect}, words: text}, {cause, ground, otherGround}) {
    const why = ground === 'other' ? otherGround : thai(`penalty.ground.${ground}`)
    const {grievance} = await loadPenaltyParameters(at, at.today)
    return {
      form: 'order',
      title: formatSuspensionTitle(removed),
      ...buildStepDocumentBody(at, 'suspended', {
        shipped: `
          ด้วย {ผู้ถูกสั่ง} {กรณี} ในเรื่องดังต่อไปนี้
          {ข้อเท็จจริง}
          และมีเหตุที่จะสั่ง คือ {เหตุที่สั่ง}
          ${say.formatAuthorityClause('มาตรา 101', [])} จึง{ข้อสั่งการ}เพื่อรอฟังผลการสอบสวนพิจารณาหรือผลแห่งคดี {วันที่มีผล}
          {สิทธิร้องทุกข์}`,
        required: {
          ผู้ถูกสั่ง: say.formatAccusedWithPosition(at),
          กรณี: thai(`penalty.cause.${cause}`),
          ข้อเท็จจริง: say.buildParagraphBlocks(text),
          เหตุที่สั่ง: why ?? '',
          ข้อสั่งการ: `ให้ ${at.who?.name} ${getSuspensionVerb(removed)}`,
          วันที่มีผล: effect ? filing.formatEffectiveFromClause(effect) : '',
          สิทธิร้องทุกข์: `ผู้ถูกสั่งมีสิทธิร้องทุกข์ได้ภายใน ${grievance} วัน นับแต่วันทราบคำสั่ง ตามมาตรา 122 แห่ง${civilServiceAct}`,
        },
      }),
    }
  },
  revert: filing.revertRegisteredOrder,
  async done(tx, at, step) {
    const payload = {subject: formatSuspensionTitle(step.details.removed), cites: `มาตรา 101 แห่ง${civilServiceAct}`}
    return {
      orderId: await filing.registerDisciplinaryOrder(tx, at, step, {...toDisciplinaryOrder(step.details), ...payload}),
    }
  },
})

/**
 * Returns true if the suspension no longer has a reason and must be ended. A suspension remains justified when the case
 * passes to another disciplinary authority.
 */
export function mustEndSuspension(now: AccusedProceedings): boolean {
  const review = listStepsIncludingEarlierProceedings(now, 'suspension-reviewed').at(-1)
  if (review?.details.stillNeeded === false && isLaterStep(review, findSuspensionInForce(now))) return true
  return (
    findAccusedLeavingDate(now) !== null ||
    (!isCaseUndecided(now) && !['to-send-on', 'handed-over'].includes(deriveProceedingsState(now)))
  )
}

export const suspensionReviewedStep = defineStepKind({
  ...commonStepOptions,
  kind: 'suspension-reviewed',
  when: (now) => markStepAsOptionalIf(findSuspensionInForce(now) && isCaseUndecided(now)),
  earliest: (now) => findSuspensionInForce(now)?.onDay,
  words: 'required',
  files: 'optional',
  asks: () => ({need: ask.singleChoice(ask.translatedChoices('penalty.need', ['still', 'no-more']))}),
  details: (_at, {need}) => ({stillNeeded: need === 'still'}),
})

export const accusedReinstatedStep = defineStepKind({
  ...commonStepOptions,
  kind: 'brought-back',
  signed: true,
  handed: true,
  when: (now) => findSuspensionInForce(now) !== undefined && (mustEndSuspension(now) ? 'next' : 'possible'),
  words: 'required',
  asks: filing.buildReinstatementQuestions,
  async details(at, input) {
    const effect = await filing.buildSanctionEndEffect(at, input)
    return {backOn: effect.from ?? at.today, orderId: null, effect}
  },
  problems: (at, {details: {effect}, onDay}) =>
    filing.validateDisciplinaryOrderEffect(
      at,
      onDay,
      {kind: 'bring-back', effect},
      filing.getStatusAfterSuspensionOrDismissal(at),
    ),
  paper: (at, {details: {effect}, words: text}) => ({
    form: 'order',
    title: effect ? filing.describeSuspensionEnd(effect).subject : '',
    ...buildStepDocumentBody(at, 'brought-back', {
      shipped: `
          ตามที่ได้สั่งให้ {ผู้ถูกสั่ง} {ข้อสั่งการเดิม} นั้น บัดนี้ปรากฏข้อเท็จจริงดังต่อไปนี้
          {เหตุผล}
          ${say.formatAuthorityClause('มาตรา 101', [])} จึง{ข้อสั่งการ}`,
      required: {
        ผู้ถูกสั่ง: say.formatAccusedWithPosition(at),
        เหตุผล: say.buildParagraphBlocks(text),
        ข้อสั่งการ: filing.formatReturnToWorkSentence(at, effect) ?? '',
      },
      optional: {ข้อสั่งการเดิม: getSuspensionVerb(findSuspensionInForce(at)?.details.removed)},
    }),
  }),
  revert: filing.revertRegisteredOrder,
  async done(tx, at, step) {
    const {effect} = step.details
    if (!effect) return
    const orderId = await filing.registerDisciplinaryOrder(tx, at, step, {
      kind: 'bring-back',
      effect,
      ...filing.describeSuspensionEnd(effect),
    })
    return {orderId, backOn: effect.from ?? step.onDay}
  },
})
