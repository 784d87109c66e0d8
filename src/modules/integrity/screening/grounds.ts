// The docket step that decides whether there are grounds (มีมูล) to proceed against an accused, and whether the offence
// would be serious.

import {linesToBlocks} from '#services/approvals'
import {civilServiceAct} from '../acts.ts'
import {findAccusedLeavingDate} from '../branch/basis.ts'
import {deriveProceedingsState, findLastStep, hasAccusedTransferred, isInquiryReportPending} from '../docket/state.ts'
import {findSuspensionInForce} from '../penalty/case-status.ts'
import * as filing from '../penalty/filing.ts'
import {validateGovernorAuthority} from '../power/post.ts'
import {isOutsideGovernorAuthority} from '../power/power.ts'
import * as ask from '../step/ask.ts'
import {
  buildStepLabelledValuesBlock,
  describeAccusation,
  formatDocketDocumentDate,
  formatNamePositionAndAgency,
  thai,
} from '../step/paper.ts'
import {type DocketSnapshot, defineStepKind, markStepAsOptionalIf} from '../step/step.ts'
import {buildStepDocumentBody} from '../step/step-wording.ts'

const proposals = {
  none: `ให้ยุติเรื่องตามมาตรา 91 และรายงานตามมาตรา 103 แห่ง${civilServiceAct}`,
  minor: `ให้แจ้งข้อกล่าวหาและรับฟังคำชี้แจงตามมาตรา 92 แห่ง${civilServiceAct}`,
  serious: `ให้ดำเนินการทางวินัยอย่างร้ายแรงตามมาตรา 93 แห่ง${civilServiceAct}`,
}

/**
 * Lists the possible decisions on grounds. An accused who was charged with a minor offence must be heard and receive a
 * decision, so the only remaining choice is a serious offence.
 */
const listGroundsChoices = (now: DocketSnapshot) =>
  findLastStep(now, 'charged') ? (['serious'] as const) : (['none', 'minor', 'serious'] as const)

export const groundsDecidedStep = defineStepKind({
  kind: 'grounds-decided',
  area: 'triage',
  about: 'accused',
  by: 'edit',
  signed: true,
  when(now) {
    const state = deriveProceedingsState(now)
    if (
      now.docket.kind !== 'complaint' ||
      (now.who && isOutsideGovernorAuthority(now.who)) ||
      hasAccusedTransferred(now)
    )
      return false
    if (state === 'investigating')
      return findLastStep(now, 'fact-finding-reported') && !isInquiryReportPending(now) ? 'next' : 'possible'
    // The governor decides whether there are grounds for disciplinary action. That decision can be revised until an
    // inquiry committee is appointed.
    return markStepAsOptionalIf(
      ['minor', 'serious', 'charged', 'heard'].includes(state) && !findLastStep(now, 'inquiry-ordered'),
    )
  },
  letter: 'optional',
  words: 'required',
  own: ['words'],
  asks: async (at) => ({
    grounds: ask.singleChoice(ask.translatedChoices('triage.grounds', listGroundsChoices(at))),
    corruption: ask.checkboxQuestion({
      first: at.docket.category === 'corruption' ? 'yes' : '',
      help: 'triage.grounds-decided.corruptionHelp',
    }),
    ...((findSuspensionInForce(at) && (await filing.buildReinstatementQuestions(at))) as Awaited<
      ReturnType<typeof filing.buildReinstatementQuestions>
    >),
  }),
  async details(at, {grounds, corruption, ...input}, refuse) {
    if (corruption && grounds === 'minor') refuse('grounds', 'triage.problem.corruptionIsSerious')
    const effect =
      grounds === 'none' && findSuspensionInForce(at) ? await filing.buildSanctionEndEffect(at, input) : undefined
    if (effect && at.fromPaper && input.letter === null) refuse('letter', 'form.required')
    if (effect && !at.fromPaper && input.letter !== null) refuse('letter', 'penalty.problem.numbersItself')
    return {grounds, corruption: corruption && grounds === 'serious', ...(effect && {effect})}
  },
  async problems(at, {details: {grounds, effect}, onDay}) {
    const isOvertaken =
      !listGroundsChoices(at).some((each) => each === grounds) ||
      (grounds === 'none' && !effect !== !findSuspensionInForce(at))
    if (isOvertaken) return [{field: 'grounds', message: {key: 'docket.problem.overtaken'}}]
    return [
      ...validateGovernorAuthority(at.who, 'grounds'),
      ...(effect
        ? await filing.validateDisciplinaryOrderEffect(
            at,
            onDay,
            {kind: 'bring-back', effect},
            filing.getStatusAfterSuspensionOrDismissal(at),
          )
        : []),
    ]
  },
  says: (_at, {details}, answers) =>
    answers.filter(({label}) =>
      label.endsWith('.corruption') ? details.corruption : details.effect || !label.startsWith('penalty.'),
    ),
  revert: filing.revertRegisteredOrder,
  done: (tx, at, step) => filing.registerSuspensionEnd(tx, at, step),
  paper(at, {details: {grounds, corruption, effect}, words: text}) {
    const {docket, who} = at
    // A finding of no grounds is normally a memorandum. If the accused is suspended, it is issued to the accused as an
    // order instead, because only an order can end a suspension.
    if (effect)
      return {
        form: 'order',
        title: 'ยุติเรื่องเพราะกรณีไม่มีมูล',
        ...buildStepDocumentBody(at, 'grounds-decided.order', {
          shipped: `
          ตามที่มีการกล่าวหา {ผู้ถูกกล่าวหา} ในเรื่อง {เรื่องที่กล่าวหา} นั้น พิจารณาแล้วเห็นว่ากรณีไม่มีมูลที่ควรกล่าวหาว่ากระทำผิดวินัย
          อาศัยอำนาจตามความในมาตรา 91 และมาตรา 101 แห่ง${civilServiceAct} จึงให้{ข้อสั่งการ} {การกลับเข้ารับราชการ}`,
          required: {
            ผู้ถูกกล่าวหา: who ? formatNamePositionAndAgency(who) : '',
            ข้อสั่งการ: 'ยุติเรื่อง',
            การกลับเข้ารับราชการ: filing.formatReturnToWorkSentence(at, effect) ?? '',
          },
          optional: {เรื่องที่กล่าวหา: describeAccusation(at)},
        }),
      }
    const report = findLastStep(at, 'fact-finding-reported')
    const left = findAccusedLeavingDate(at)
    return {
      form: 'memo',
      title: grounds === 'none' ? 'การยุติเรื่องเพราะกรณีไม่มีมูล' : 'การพิจารณาว่ากรณีมีมูลที่ควรกล่าวหาว่ากระทำผิดวินัย',
      to: 'ผู้ว่าราชการจังหวัด',
      ...buildStepDocumentBody(at, 'grounds-decided', {
        shipped: `
          ตามที่มีการกล่าวหา {ผู้ถูกกล่าวหา} เรื่อง {เรื่องที่ร้องเรียน} นั้น
          {เหตุผล}
          {ผลการพิจารณา}
          จึงเรียนมาเพื่อโปรดพิจารณา หากเห็นชอบ โปรดสั่งการ{ข้อเสนอ}`,
        required: {
          ผู้ถูกกล่าวหา: who ? formatNamePositionAndAgency(who) : '',
          เหตุผล: linesToBlocks(text),
          ผลการพิจารณา: [
            buildStepLabelledValuesBlock({
              ผลการสืบสวน:
                report &&
                `${report.details.grounds ? 'มีมูล' : 'ไม่มีมูล'} ตามรายงานลงวันที่ ${formatDocketDocumentDate(report.onDay)}`,
              ออกจากราชการเมื่อ: left && formatDocketDocumentDate(left),
              ความเห็น: thai(`triage.grounds.${grounds}`),
              ฐานความผิด: corruption ? 'ทุจริตต่อหน้าที่ ต้องแจ้ง ป.ป.ช. เมื่อสั่งสอบสวน' : null,
            }),
          ],
          ข้อเสนอ: proposals[grounds],
        },
        optional: {เรื่องที่ร้องเรียน: docket.title},
      }),
    }
  },
})
