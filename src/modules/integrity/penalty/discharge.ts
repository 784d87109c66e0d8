// The docket step that ends a case without a penalty, because the accused is not guilty or the penalty is remitted
// (งดโทษ).
import {
  findAccusedLeavingDate,
  findAntiCorruptionFinding,
  isClearedWithoutCharge,
  isSeriousOffence,
} from '../branch/basis.ts'
import {deriveProceedingsState, findLastStep, isUndecidedCase} from '../docket/state.ts'
import {findResolvedPenalty, summariseResolutionForSigner, validateRecordedResolution} from '../resolution/resolved.ts'
import * as ask from '../step/ask.ts'
import {type DocketSnapshot, defineStepKind, markStepAsOptionalIf, markStepAsRequiredIf} from '../step/step.ts'
import {buildStepDocumentBody} from '../step/step-wording.ts'
import {findSuspensionInForce, isExemptFromPenaltyAfterLeaving, isReadyForPenaltyDecision} from './case-status.ts'
import * as filing from './filing.ts'
import {findPenaltyDeadlineAfterLeaving} from './penalty.ts'
import * as say from './wording.ts'

const orderTextsByGround = {
  'no-guilt': ['มาตรา 92', 'จึงให้ยุติเรื่อง เนื่องจากฟังไม่ได้ว่ากระทำผิดวินัย'],
  pledge: ['มาตรา 96', 'เห็นว่าเป็นความผิดวินัยเล็กน้อยและมีเหตุอันควรงดโทษ จึงให้งดโทษ โดยให้ทำทัณฑ์บนเป็นหนังสือ'],
  warning: ['มาตรา 96', 'เห็นว่าเป็นความผิดวินัยเล็กน้อยและมีเหตุอันควรงดโทษ จึงให้งดโทษ โดยว่ากล่าวตักเตือน'],
  left: ['มาตรา 100', 'จึงให้งดโทษ เนื่องจากเป็นความผิดวินัยอย่างไม่ร้ายแรงและผู้นี้ออกจากราชการแล้ว'],
  lapsed: ['มาตรา 100', 'จึงให้ยุติการดำเนินการโดยไม่ลงโทษ เนื่องจากพ้นกำหนดเวลาที่จะสั่งลงโทษผู้ซึ่งออกจากราชการแล้ว'],
} as const
type Ground = keyof typeof orderTextsByGround

/**
 * Lists the grounds on which the case against an accused can end without a penalty. They must not contradict the civil
 * service sub-commission's resolution, or a finding of guilt by an anti-corruption commission (ป.ป.ช. or ป.ป.ท.).
 */
function listDischargeGrounds(now: DocketSnapshot): Ground[] {
  const resolved = findLastStep(now, 'resolved')?.details
  if (resolved?.guilt === 'none' || isClearedWithoutCharge(now)) return ['no-guilt']
  if (isSeriousOffence(now))
    return findAccusedLeavingDate(now) !== null && !findAntiCorruptionFinding(now) ? ['lapsed'] : []
  const innocent: Ground[] = resolved || findAntiCorruptionFinding(now) ? [] : ['no-guilt']
  if (isExemptFromPenaltyAfterLeaving(now)) return [...innocent, 'left']
  return findResolvedPenalty(now) ? [] : [...innocent, 'pledge', 'warning']
}

export const closedWithoutPenaltyStep = defineStepKind({
  kind: 'discharged',
  area: 'penalty',
  about: 'accused',
  by: 'edit',
  signed: true,
  handed: true,
  when(now) {
    const [first] = listDischargeGrounds(now)
    // The time limit for punishment can expire at any stage of an undecided case.
    return first === 'lapsed'
      ? markStepAsOptionalIf(isUndecidedCase(deriveProceedingsState(now)))
      : markStepAsRequiredIf(first && isReadyForPenaltyDecision(now))
  },
  letter: 'optional',
  isOrder: true,
  words: 'required',
  own: ['words'],
  asks: async (at) => ({
    way: ask.singleChoice(ask.translatedChoices('penalty.discharge', listDischargeGrounds(at))),
    ...(await filing.buildReinstatementQuestions(at)),
  }),
  async details(at, input, refuse) {
    const {way, letter} = input
    if (letter !== null && !at.fromPaper && findSuspensionInForce(at)) refuse('letter', 'penalty.problem.numbersItself')
    const effect = findSuspensionInForce(at) && (await filing.buildSanctionEndEffect(at, input))
    return {outcome: way === 'no-guilt' ? way : 'remitted', way, ...(effect && {effect})}
  },
  async problems(at, {details: {way, effect}, onDay}) {
    const isOvertaken = !listDischargeGrounds(at).some((each) => each === way) || !effect !== !findSuspensionInForce(at)
    if (isOvertaken) return [{field: '', message: {key: 'docket.problem.overtaken'}}]
    const misread = validateRecordedResolution(at)
    if (misread.length > 0) return misread
    const lastDay = way === 'lapsed' ? await findPenaltyDeadlineAfterLeaving(at) : null
    if (lastDay !== null && onDay <= lastDay) return [filing.buildPenaltyFieldError('way', 'notLapsed', {day: lastDay})]
    return effect
      ? filing.validateDisciplinaryOrderEffect(
          at,
          onDay,
          {kind: 'bring-back', effect},
          filing.getStatusAfterSuspensionOrDismissal(at),
        )
      : []
  },
  paper(at, {details, words: text}, {way}) {
    const [section, order] = orderTextsByGround[way]
    const sections =
      way !== 'no-guilt'
        ? section
        : findLastStep(at, 'resolved')
          ? 'มาตรา 97'
          : findLastStep(at, 'inquiry-ordered')?.details.serious
            ? 'มาตรา 93'
            : section
    return {
      form: 'order',
      ...summariseResolutionForSigner(at),
      title: way === 'no-guilt' || way === 'lapsed' ? 'ยุติเรื่องการดำเนินการทางวินัย' : 'งดโทษทางวินัย',
      ...buildStepDocumentBody(at, 'discharged', {
        shipped: `
          ตามที่ได้ดำเนินการทางวินัยแก่ {ผู้ถูกกล่าวหา} นั้น ผลการพิจารณาปรากฏดังนี้
          {เหตุผล}
          {การอ้างอำนาจ} {ข้อสั่งการ} {การกลับเข้ารับราชการ}`,
        required: {
          ผู้ถูกกล่าวหา: say.formatAccusedWithPosition(at),
          เหตุผล: say.buildParagraphBlocks(text),
          การอ้างอำนาจ: say.formatAuthorityClause(sections, say.listDecisionCitations(at)),
          ข้อสั่งการ: order,
          การกลับเข้ารับราชการ: filing.formatReturnToWorkSentence(at, details.effect) ?? '',
        },
      }),
    }
  },
  revert: filing.revertRegisteredOrder,
  done: (tx, at, step) => filing.registerSuspensionEnd(tx, at, step),
})
