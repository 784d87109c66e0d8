// The docket steps for reporting a disciplinary decision to a higher authority. Every decision goes to the ministry's
// civil service sub-commission (อ.ก.พ.) or to the Civil Service Commission (ก.พ.), which may change it (s.103).

import {penalties} from '#modules/committee'
import {civilServiceAct} from '../acts.ts'
import {findAccusedLeavingDate} from '../branch/basis.ts'
import type {DocketStep} from '../docket/dossier.ts'
import {alertCaseEndedWithoutSignature} from '../docket/oversight.ts'
import {deriveProceedingsState, findLastStep} from '../docket/state.ts'
import {findReportingAuthority} from '../power/power.ts'
import * as ask from '../step/ask.ts'
import {buildAccusationQuestion, buildStepLabelledValuesBlock, describeAccusation, thai} from '../step/paper.ts'
import {type DocketSnapshot, defineStepKind, markStepAsRequiredIf} from '../step/step.ts'
import {buildStepDocumentBody} from '../step/step-wording.ts'
import {
  findCaseDecision,
  findDecisionReportedStep,
  findOrderToNotifyToPayingOffice,
  findPenaltyInForce,
  findPenaltyServedStep,
  findPendingAppeal,
  findStepRequiredByRuling,
  findSuspensionInForce,
  isCaseTerminated,
  isLaterStep,
  isSeriousPenalty,
} from './case-status.ts'
import {formatDocketDocumentCitation} from './filing.ts'
import * as say from './wording.ts'

const commonStepOptions = {area: 'penalty', about: 'accused', by: 'edit'} as const
const superiors = ask.translatedChoices('penalty.superior', ['ministry-subcommittee', 'ocsc'])
const findReportAddressee = (now: DocketSnapshot) =>
  findReportingAuthority(now, findLastStep(now, 'resolved')?.details.by ?? null)

function describeDecision(now: DocketSnapshot, step: DocketStep): string {
  if (step.kind === 'discharged') return thai(`penalty.discharge.${step.details.way ?? 'no-guilt'}`)
  if (step.kind !== 'penalty-ordered') return 'ยุติเรื่อง เพราะกรณีไม่มีมูล'
  const since = findLastStep(now, 'penalty-ordered', 'penalty-cancelled')
  const later = since?.id === step.id || !since ? '' : ` (ต่อมายกเลิกโดยคำสั่ง${formatDocketDocumentCitation(since)})`
  return `ลงโทษ${say.formatPenaltyWithTerms(step.details)} ${say.formatOffenceWithSection(step.details)}${later}`
}

export const decisionReportedStep = defineStepKind({
  ...commonStepOptions,
  kind: 'reported-up',
  signed: true,
  when: (now) =>
    markStepAsRequiredIf(
      findCaseDecision(now) &&
        !findDecisionReportedStep(now) &&
        !isCaseTerminated(now) &&
        deriveProceedingsState(now) !== 'final',
    ),
  letter: 'optional',
  words: 'optional',
  asks(at) {
    const to = findReportAddressee(at)
    const help = `penalty.reported-up.${to === null ? 'unknown' : 'known'}`
    return {
      to: ask.singleChoice(
        superiors.filter(({value}) => to === null || value === to),
        {help, first: to ?? ''},
      ),
      matter: buildAccusationQuestion(at),
    }
  },
  details: (_at, {to}) => ({to}),
  paper(at, {details: {to}, words: text}, {matter}) {
    const decision = findCaseDecision(at) as DocketStep
    const ministry = at.who?.ministry?.replace(/^กระทรวง/, '') ?? ''
    return {
      form: 'letter',
      title: 'รายงานการดำเนินการทางวินัย',
      to: to === 'ocsc' ? 'เลขาธิการ ก.พ.' : `ประธาน อ.ก.พ.${ministry.startsWith('สำนัก') ? '' : 'กระทรวง'}${ministry}`,
      enclosed: 'สำเนาคำสั่งและสำนวนการดำเนินการทางวินัย',
      ...buildStepDocumentBody(at, 'reported-up', {
        shipped: `
          ด้วยจังหวัดได้ดำเนินการทางวินัยแก่ {ผู้ถูกกล่าวหา} เสร็จแล้ว จึงขอรายงานตามมาตรา 103 แห่ง${civilServiceAct} พร้อมส่งสำเนาคำสั่งและสำนวนมาด้วย ดังนี้
          {ผลการดำเนินการ}
          {รายละเอียด}
          จึงเรียนมาเพื่อโปรดพิจารณา`,
        required: {
          ผู้ถูกกล่าวหา: say.formatAccusedWithPosition(at),
          ผลการดำเนินการ: [
            buildStepLabelledValuesBlock({
              เรื่องที่กล่าวหา: matter ?? describeAccusation(at),
              ผลการดำเนินการ: describeDecision(at, decision),
              คำสั่งหรือหนังสือ: formatDocketDocumentCitation(decision),
              สั่งตาม: say.listDecisionCitations(at).join(' และ'),
            }),
          ],
          รายละเอียด: say.buildParagraphBlocks(text),
        },
      }),
    }
  },
})

const isAnswered = (now: DocketSnapshot) =>
  isLaterStep(findLastStep(now, 'superior-answered'), findDecisionReportedStep(now))

/**
 * Lists the possible answers of the higher authority to whom a disciplinary decision was reported. If the accused was
 * never charged, it cannot impose a penalty directly. It can then only let the decision stand or order new proceedings.
 */
function listPossibleAnswers(now: DocketSnapshot) {
  if (findPenaltyInForce(now)) return ['stands', 'penalty', 'cancel', 'anew'] as const
  return findLastStep(now, 'discharged') ? (['stands', 'penalty', 'anew'] as const) : (['stands', 'anew'] as const)
}

/**
 * Lists, as form choices, the penalties that a higher body can impose on the accused. Only serious penalties apply
 * after leaving the service.
 */
export const listRulingPenaltyChoices = (now: DocketSnapshot) =>
  penalties
    .filter((each) => findAccusedLeavingDate(now) === null || isSeriousPenalty(each))
    .map((value) => ({value, word: `penalty.name.${value}`}))

export const higherAuthorityRulingStep = defineStepKind({
  ...commonStepOptions,
  kind: 'superior-answered',
  when(now) {
    if (!findDecisionReportedStep(now) || isAnswered(now) || isCaseTerminated(now) || findStepRequiredByRuling(now))
      return false
    return deriveProceedingsState(now) === 'reported-up' ? 'next' : 'possible'
  },
  earliest: (now) => findDecisionReportedStep(now)?.onDay,
  letter: 'required',
  words: 'optional',
  files: 'optional',
  own: ['onDay'],
  asks: (at) => ({
    answer: ask.singleChoice(ask.translatedChoices('penalty.answer', listPossibleAnswers(at))),
    ...((listPossibleAnswers(at).length > 2 && {penalty: ask.optionalSingleChoice(listRulingPenaltyChoices(at))}) as {
      penalty: ask.StepQuestion<(typeof penalties)[number] | null>
    }),
  }),
  details(_at, {answer, penalty = null}, refuse) {
    if (answer === 'penalty' && penalty === null) refuse('penalty', 'penalty.problem.ruled')
    if (answer !== 'penalty' && penalty !== null) refuse('penalty', 'penalty.problem.notForThis')
    return {changes: answer !== 'stands', penalty, anew: answer === 'anew'}
  },
})

/** The step that closes the case against one accused. A later appeal or ruling reopens the case. */
export const caseClosedStep = defineStepKind({
  ...commonStepOptions,
  kind: 'closed',
  when(now) {
    const owed = findStepRequiredByRuling(now)
    const isOpen =
      findSuspensionInForce(now) ||
      findPendingAppeal(now) ||
      findOrderToNotifyToPayingOffice(now) ||
      (findPenaltyInForce(now) && !findPenaltyServedStep(now))
    if (
      !findDecisionReportedStep(now) ||
      isOpen ||
      (owed && owed !== 'anew') ||
      isCaseTerminated(now) ||
      deriveProceedingsState(now) === 'final'
    )
      return false
    return !owed && (isAnswered(now) || findLastStep(now, 'appeal-decided')) ? 'next' : 'possible'
  },
  earliest: (now) => now.steps.findLast(({accusedId}) => accusedId === now.who?.id)?.onDay,
  words: 'optional',
  details(at, {words: text}, refuse) {
    if (findStepRequiredByRuling(at) && text === null) refuse('words', 'penalty.problem.whyNotAnew')
    return {}
  },
  async done(tx, at, step) {
    // Raise an alert if the case is closed although a higher body's ruling has not been carried out. A normal closing
    // needs no alert, because the decision was already signed and reported.
    if (findStepRequiredByRuling({...at, steps: at.steps.filter(({id}) => id !== step.id)}))
      await alertCaseEndedWithoutSignature(tx, at, step)
  },
})
