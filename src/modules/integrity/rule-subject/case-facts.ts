// Builds the facts that compliance rules check about the current disciplinary proceedings against one accused.
import type {Day} from '#thai'
import {
  determineProceedingsBasis,
  findAccusedLeavingDate,
  isAwaitingAntiCorruptionReview,
  isCorruptionCase,
  isSeriousOffence,
} from '../branch/basis.ts'
import type {DocketStep, Dossier} from '../docket/dossier.ts'
import {
  type AccusedProceedings,
  findLastStep,
  listStepsInCurrentProceedings,
  listStepsIncludingEarlierProceedings,
} from '../docket/state.ts'
import {filterStepsByKind, findCurrentInquiry, listMemberObjections, type MemberObjection} from '../inquiry/members.ts'
import {endsSuspension, findCaseDecision, suspensionEndingKinds} from '../penalty/case-status.ts'
import {findReportingAuthority} from '../power/power.ts'
import {getStepDate, listStepsAfter} from './facts.ts'

export type CaseFacts = ReturnType<typeof buildDisciplinaryCaseFacts>

export function buildDisciplinaryCaseFacts(dossier: Dossier, whose: AccusedProceedings, today: Day) {
  const basis = determineProceedingsBasis(whose)
  const decision = findCaseDecision(whose)
  const left = findAccusedLeavingDate(whose)
  const order = basis === 'inquiry' ? findLastStep(whose, 'inquiry-ordered') : undefined
  const grounds = findLastStep(whose, 'grounds-decided', 'anew') ?? findLastStep(whose, 'manifest')
  const finding = findLastStep(whose, 'finding-received')
  const review = findLastStep(whose, 'review-answered')
  const quashed = listStepsIncludingEarlierProceedings(whose, 'appeal-decided').findLast(
    ({details}) => details.outcome === 'quashed-procedure',
  )
  return {
    // Use the seriousness stated in the order that opened the inquiry, so that later findings do not change the
    // deadlines. A former official can be punished only for a serious offence. Such a case therefore counts as serious
    // until the grounds have been decided.
    serious: order?.details.serious ?? (isSeriousOffence(whose) || (left !== null && !grounds)),
    basis,
    corruption: isCorruptionCase(whose),
    accusedOn: !order && (decision || quashed) ? null : dossier.docket.receivedOn,
    groundsFoundOn: grounds === decision ? null : getStepDate(grounds),
    ...inquiryFacts(whose, order, decision),
    ...buildObjectionFacts(currentObjection(whose, today)),
    findingReceivedOn: getStepDate(finding),
    reviewPending: !decision && isAwaitingAntiCorruptionReview(whose),
    reviewAnsweredOn: getStepDate(review),
    decidedOn: getStepDate(decision),
    ...reportFacts(dossier, whose, decision),
    ...suspensionFacts(whose),
    officialLeftOn: left,
    quashedForProcedureOn: getStepDate(quashed),
    finishedAnewOn: getStepDate(listStepsAfter(whose, quashed, 'penalty-ordered', 'discharged', 'closed')[0]),
  }
}

/** The order that opened the serious inquiry. An order that replaces the committee opens no new inquiry. */
export const findSeriousInquiryOrder = (whose: AccusedProceedings): DocketStep | undefined =>
  determineProceedingsBasis(whose) === 'inquiry'
    ? listStepsInCurrentProceedings(whose, 'inquiry-ordered').find(({details}) => details.serious)
    : undefined

const sumExtensionDays = (steps: DocketStep<'extended'>[]) => steps.reduce((sum, {details}) => sum + details.days, 0)

/**
 * Builds the values that compliance rules check about a disciplinary inquiry. If the inquiry has no report, it is taken
 * to end when the case was decided. If no meeting is recorded, the first meeting is taken to be on that end date.
 */
function inquiryFacts(
  whose: AccusedProceedings,
  order: DocketStep<'inquiry-ordered'> | undefined,
  decision: DocketStep | undefined,
) {
  const inquiry = order && findCurrentInquiry(whose)
  const draft = filterStepsByKind({steps: whose.proposed}, 'inquiry-ordered').find(({details}) =>
    details.accusedIds.includes(whose.who?.id ?? ''),
  )
  const named = (filterStepsByKind(inquiry, 'inquiry-ordered', 'members-changed').at(-1) ?? draft)?.details
  const qualified = named?.members.filter((member) => member.qualified).length ?? 0
  // Find the report that ended the inquiry. If further inquiry was ordered, only a report after that order counts.
  // Until there is one, the inquiry's time limit keeps running.
  const [report] = listStepsAfter(
    whose,
    listStepsAfter(whose, order, 'inquiry-resumed').at(-1) ?? order,
    'inquiry-reported',
  )
  const finished = report ?? (order && decision)
  const [meeting] = filterStepsByKind(inquiry, 'meeting')
  const extensions = filterStepsByKind(inquiry, 'extended').filter(({details}) => details.of === 'inquiry')
  const forDecision = order
    ? listStepsAfter(whose, report, 'extended')
    : listStepsInCurrentProceedings(whose, 'extended')
  return {
    inquiryOrderedOn: getStepDate(order),
    inquiryAppointedOn: getStepDate(filterStepsByKind(inquiry, 'chair-informed')[0] ?? meeting ?? report),
    inquiryMembers: named?.members.length ?? 0,
    qualifiedMembers: named && qualified === 0 && !named.noneQualified ? undefined : qualified,
    chairBelowAccused: named?.chairBelowAccused ?? false,
    inquiryFirstMeetingOn: getStepDate(meeting ?? finished),
    chargeNotifiedOn: getStepDate(listStepsAfter(whose, order, 'charge-served')[0]),
    extensions: extensions.length,
    inquiryExtendedDays: sumExtensionDays(extensions),
    decisionExtendedDays: sumExtensionDays(forDecision.filter(({details}) => details.of === 'decision')),
    reportedUpOn: getStepDate(filterStepsByKind(inquiry, 'delay-reported')[0]),
    naccToldOn: getStepDate(listStepsInCurrentProceedings(whose, 'nacc-told')[0]),
    inquiryFinishedOn: getStepDate(finished),
    inquiryOpinion: report?.details.opinions.find(({accusedId}) => accusedId === whose.who?.id)?.guilt ?? 'none',
    sentToSubcommitteeOn: getStepDate(listStepsAfter(whose, report, 'sent-to-committee', 'resolved', 'discharged')[0]),
  }
}

/** Returns the first open objection to a committee member, or else the latest objection. */
function currentObjection(whose: AccusedProceedings, today: Day) {
  const objections = listMemberObjections(whose, today)
  return objections.find((each) => each.state === 'open') ?? objections.at(-1)
}

export function buildObjectionFacts(objection: MemberObjection | undefined) {
  const {step, state, decision, endedOn = null} = objection ?? {}
  return {
    objectionReceivedOn: getStepDate(step),
    objectionDecidedOn: getStepDate(decision),
    objectedMemberLeftOn: state === 'moot' ? endedOn : null,
    objectedMemberOut: state === 'upheld' || state === 'lapsed' || state === 'moot',
  }
}

/**
 * Builds the facts that the compliance rules need to check that a disciplinary decision was reported to the right
 * authority. Which authority is right depends on the ministries of the accused. If those are unknown, the report's
 * actual addressee is assumed to be right.
 */
function reportFacts(dossier: Dossier, whose: AccusedProceedings, decision: DocketStep | undefined) {
  const reports = listStepsAfter(whose, decision, 'reported-up')
  const onMinistryResolution = findLastStep(whose, 'resolved')?.details.by === 'ministry'
  const accusedOfSeveralMinistries = (findReportingAuthority(dossier) ?? reports[0]?.details.to) === 'ocsc'
  const due = onMinistryResolution || accusedOfSeveralMinistries ? 'ocsc' : 'ministry-subcommittee'
  const report = reports.find(({details}) => details.to === due) ?? reports[0]
  return {
    accusedOfSeveralMinistries,
    onMinistryResolution,
    decisionReportedTo: report?.details.to ?? null,
    decisionReportedOn: getStepDate(report),
  }
}

/**
 * Builds the rule facts about a suspension, which ends with reinstatement, a discharge or a penalty. The suspension of
 * an official who has left the service is ignored.
 */
function suspensionFacts(whose: AccusedProceedings) {
  const suspended =
    findAccusedLeavingDate(whose) === null ? listStepsIncludingEarlierProceedings(whose, 'suspended').at(-1) : undefined
  const ended = listStepsAfter(whose, suspended, ...suspensionEndingKinds).find(endsSuspension)
  return {
    suspendedOn: getStepDate(suspended),
    suspensionStillNeeded: listStepsAfter(whose, suspended, 'suspension-reviewed').at(-1)?.details.stillNeeded ?? false,
    backAtWorkOn: ended?.kind === 'brought-back' ? ended.details.backOn : getStepDate(ended),
  }
}
