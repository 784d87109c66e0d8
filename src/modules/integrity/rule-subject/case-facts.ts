// Builds the facts that compliance rules check about the current disciplinary proceedings against one accused.
import type {Day} from '#thai'
import {awaitsReview, basisOf, isCorruption, isSerious, leftOn} from '../branch/basis.ts'
import type {Dossier, Step} from '../docket/dossier.ts'
import {all, ever, last, type Whose} from '../docket/standing.ts'
import {inquiryOf, type Objection, objectionsOf, within} from '../inquiry/members.ts'
import {decisionOf, endsSuspension, suspensionEnds} from '../penalty/course.ts'
import {superiorOf} from '../power/power.ts'
import {after, dayOf} from './facts.ts'

export type CaseFacts = ReturnType<typeof caseFacts>

export function caseFacts(dossier: Dossier, whose: Whose, today: Day) {
  const basis = basisOf(whose)
  const decision = decisionOf(whose)
  const left = leftOn(whose)
  const order = basis === 'inquiry' ? last(whose, 'inquiry-ordered') : undefined
  const grounds = last(whose, 'grounds-decided', 'anew') ?? last(whose, 'manifest')
  const finding = last(whose, 'finding-received')
  const review = last(whose, 'review-answered')
  const quashed = ever(whose, 'appeal-decided').findLast(({details}) => details.outcome === 'quashed-procedure')
  return {
    // The inquiry order sets the gravity, so the time limits stay the same whatever the inquiry finds. An official who
    // has left the service can be punished only for a serious offence.
    serious: order?.details.serious ?? (isSerious(whose) || (left !== null && !grounds)),
    basis,
    corruption: isCorruption(whose),
    accusedOn: !order && (decision || quashed) ? null : dossier.docket.receivedOn,
    groundsFoundOn: grounds === decision ? null : dayOf(grounds),
    ...inquiryFacts(whose, order, decision),
    ...objectionFacts(currentObjection(whose, today)),
    findingReceivedOn: dayOf(finding),
    reviewPending: !decision && awaitsReview(whose),
    reviewAnsweredOn: dayOf(review),
    decidedOn: dayOf(decision),
    ...reportFacts(dossier, whose, decision),
    ...suspensionFacts(whose),
    officialLeftOn: left,
    quashedForProcedureOn: dayOf(quashed),
    finishedAnewOn: dayOf(after(whose, quashed, 'penalty-ordered', 'discharged', 'closed')[0]),
  }
}

/** The order that opened the serious inquiry. An order that replaces the committee opens no new inquiry. */
export const openingOrder = (whose: Whose): Step | undefined =>
  basisOf(whose) === 'inquiry' ? all(whose, 'inquiry-ordered').find(({details}) => details.serious) : undefined

const daysAdded = (steps: Step<'extended'>[]) => steps.reduce((sum, {details}) => sum + details.days, 0)

/**
 * Builds the rule facts about an inquiry. Without a report, the decision counts as the inquiry's end; without a
 * recorded first meeting, the end date is used for that meeting.
 */
function inquiryFacts(whose: Whose, order: Step<'inquiry-ordered'> | undefined, decision: Step | undefined) {
  const inquiry = order && inquiryOf(whose)
  const draft = within({steps: whose.proposed}, 'inquiry-ordered').find(({details}) =>
    details.accusedIds.includes(whose.who?.id ?? ''),
  )
  const named = (within(inquiry, 'inquiry-ordered', 'members-changed').at(-1) ?? draft)?.details
  // After an order for further inquiry, earlier reports do not count, and the time limit continues to run.
  const [report] = after(whose, after(whose, order, 'inquiry-resumed').at(-1) ?? order, 'inquiry-reported')
  const finished = report ?? (order && decision)
  const [meeting] = within(inquiry, 'meeting')
  const extensions = within(inquiry, 'extended').filter(({details}) => details.of === 'inquiry')
  const forDecision = order ? after(whose, report, 'extended') : all(whose, 'extended')
  return {
    inquiryOrderedOn: dayOf(order),
    inquiryAppointedOn: dayOf(within(inquiry, 'chair-informed')[0] ?? meeting ?? report),
    inquiryMembers: named?.members.length ?? 0,
    qualifiedMembers: named?.members.filter(({qualified}) => qualified).length ?? 0,
    chairBelowAccused: named?.chairBelowAccused ?? false,
    inquiryFirstMeetingOn: dayOf(meeting ?? finished),
    chargeNotifiedOn: dayOf(after(whose, order, 'charge-served')[0]),
    extensions: extensions.length,
    inquiryExtendedDays: daysAdded(extensions),
    decisionExtendedDays: daysAdded(forDecision.filter(({details}) => details.of === 'decision')),
    reportedUpOn: dayOf(within(inquiry, 'delay-reported')[0]),
    naccToldOn: dayOf(all(whose, 'nacc-told')[0]),
    inquiryFinishedOn: dayOf(finished),
    inquiryOpinion: report?.details.opinions.find(({accusedId}) => accusedId === whose.who?.id)?.guilt ?? 'none',
    sentToSubcommitteeOn: dayOf(after(whose, report, 'sent-to-committee', 'resolved', 'discharged')[0]),
  }
}

/** Returns the first open objection to a committee member, or else the latest objection. */
function currentObjection(whose: Whose, today: Day) {
  const objections = objectionsOf(whose, today)
  return objections.find((each) => each.state === 'open') ?? objections.at(-1)
}

export function objectionFacts(objection: Objection | undefined) {
  const {step, state, decision, endedOn = null} = objection ?? {}
  return {
    objectionReceivedOn: dayOf(step),
    objectionDecidedOn: dayOf(decision),
    objectedMemberLeftOn: state === 'moot' ? endedOn : null,
    objectedMemberOut: state === 'upheld' || state === 'lapsed' || state === 'moot',
  }
}

/**
 * Builds the rule facts about reporting the decision to a higher authority. If the ministries of the accused are
 * unknown, the addressee chosen for the report is assumed to be correct.
 */
function reportFacts(dossier: Dossier, whose: Whose, decision: Step | undefined) {
  const reports = after(whose, decision, 'reported-up')
  const onMinistryResolution = last(whose, 'resolved')?.details.by === 'ministry'
  const accusedOfSeveralMinistries = (superiorOf(dossier) ?? reports[0]?.details.to) === 'ocsc'
  const due = onMinistryResolution || accusedOfSeveralMinistries ? 'ocsc' : 'ministry-subcommittee'
  const report = reports.find(({details}) => details.to === due) ?? reports[0]
  return {
    accusedOfSeveralMinistries,
    onMinistryResolution,
    decisionReportedTo: report?.details.to ?? null,
    decisionReportedOn: dayOf(report),
  }
}

/**
 * Builds the rule facts about a suspension, which ends with reinstatement, a discharge or a penalty. The suspension of
 * an official who has left the service is ignored.
 */
function suspensionFacts(whose: Whose) {
  const suspended = leftOn(whose) === null ? ever(whose, 'suspended').at(-1) : undefined
  const ended = after(whose, suspended, ...suspensionEnds).find(endsSuspension)
  return {
    suspendedOn: dayOf(suspended),
    suspensionStillNeeded: after(whose, suspended, 'suspension-reviewed').at(-1)?.details.stillNeeded ?? false,
    backAtWorkOn: ended?.kind === 'brought-back' ? ended.details.backOn : dayOf(ended),
  }
}
