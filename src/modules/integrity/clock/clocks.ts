// Derives a docket's deadlines from the same facts and rules that the compliance checks use.
import type {Day} from '#thai'
import type {Dossier} from '../docket/dossier.ts'
import {all, ever, last, type Whose} from '../docket/standing.ts'
import {inquiryOf, objectionsOf, within} from '../inquiry/members.ts'
import type {Law} from '../law.ts'
import {penaltyOf} from '../penalty/course.ts'
import {type CaseFacts, caseFacts, openingOrder} from '../rule-subject/case-facts.ts'
import {
  after,
  appealFacts,
  complaintFacts,
  dayOf,
  grievanceFacts,
  orderKnownOn,
  penaltyFacts,
  proceedingsOf,
} from '../rule-subject/facts.ts'
import {type Clock, type Start, starting} from './clock.ts'

/** Lists all deadlines started in a docket's current proceedings, including those already met, by due date. */
export function clocksOf(dossier: Dossier, law: Law, today: Day): Clock[] {
  const {docket, accused} = dossier
  if (docket.state === 'withdrawn') return []
  if (docket.kind === 'grievance') {
    const facts = grievanceFacts(dossier)
    return starting(law, today, null, facts)('fileGrievance', facts.causeKnownOn, facts.filedOn)
  }
  const ofAccused = (docket.caseOn === null ? [] : accused).flatMap((who) => {
    const whose = proceedingsOf(dossier, who)
    const facts = caseFacts(dossier, whose, today)
    const on = {dossier, whose, law, today, facts, start: starting(law, today, who.id, facts)}
    return [ofMinorCase, ofInquiry, ofObjections, ofCharge, ofFinding, ofHisService, ofDecision, ofAppeal].flatMap(
      (of) => of(on),
    )
  })
  const once = new Map(ofAccused.map((clock) => [JSON.stringify(clock), clock]))
  return [...ofComplaint(dossier, law, today), ...once.values()].sort((one, other) =>
    one.dueOn.localeCompare(other.dueOn),
  )
}

function ofComplaint(dossier: Dossier, law: Law, today: Day): Clock[] {
  const facts = complaintFacts(dossier)
  const start = starting(law, today, null, facts)
  const {receivedOn, reachable, acknowledgedOn, progressToldOn, reachedCommanderOn, investigatedOn} = facts
  const [toldOn = null] = [acknowledgedOn, progressToldOn].filter((day) => day !== null).sort()
  const [screened] = within(dossier, 'screened', 'joined', 'finding-received')
  const whose = within(dossier, 'fact-finding-ordered').length > 0 ? 'committee' : 'office'
  return [
    ...start('screen', dossier.docket.receivedOn, dayOf(screened) ?? dossier.docket.closedOn),
    ...start('tellComplainant', reachable ? receivedOn : null, toldOn),
    ...start('findFacts', reachedCommanderOn, investigatedOn, {whose}),
  ]
}

type On = {dossier: Dossier; whose: Whose; facts: CaseFacts; start: Start; law: Law; today: Day}

const isOwn = ({basis}: CaseFacts) => basis === 'inquiry' || basis === 'manifest'

function ofMinorCase({facts, start}: On): Clock[] {
  const {groundsFoundOn: lawOn, inquiryAppointedOn, inquiryFinishedOn, decidedOn} = facts
  if (facts.serious || !isOwn(facts)) return []
  const deciding = {lawOn, addedDays: facts.decisionExtendedDays}
  if (inquiryAppointedOn === null) return start('decideMinor', lawOn, decidedOn, deciding)
  const inquiring = {lawOn, addedDays: facts.inquiryExtendedDays, facts: {inquiryFinishedOn: null}}
  return [
    ...start('minorInquiry', inquiryAppointedOn, inquiryFinishedOn, inquiring),
    ...start('decideOnReport', inquiryFinishedOn, decidedOn, deciding),
  ]
}

function ofInquiry({whose, facts, start, today}: On): Clock[] {
  const {inquiryAppointedOn: lawOn, inquiryFirstMeetingOn: begunOn, inquiryFinishedOn: finishedOn, reportedUpOn} = facts
  const inquiryOrderedOn = dayOf(openingOrder(whose))
  const nacc = start('tellNacc', facts.corruption ? inquiryOrderedOn : null, facts.naccToldOn, {
    facts: {inquiryOrderedOn},
  })
  if (!facts.serious || lawOn === null) return nacc
  // Reporting a delay has its own deadline, so the inquiry's due date is calculated as if that report had been made.
  const inquiry = start('inquiry', begunOn, finishedOn, {
    lawOn,
    addedDays: facts.inquiryExtendedDays,
    facts: {reportedUpOn: begunOn},
  })
  const isLong = inquiry.some(({addedDays, dueOn}) => addedDays > 0 || dueOn < (finishedOn ?? today))
  const delay = start('reportDelay', isLong ? begunOn : null, reportedUpOn, {lawOn})
  return [
    ...nacc,
    ...start('firstMeeting', lawOn, begunOn, {facts: {inquiryFirstMeetingOn: null}}),
    ...inquiry,
    ...delay.filter(({dueOn}) => finishedOn === null || finishedOn > dueOn),
    ...start('sendToCommittee', facts.inquiryOpinion === 'serious' ? finishedOn : null, facts.sentToSubcommitteeOn),
  ]
}

/**
 * Lists the deadlines for objecting to committee members and for handling objections. An order that changes the members
 * restarts the accused's time to object.
 */
function ofObjections({whose, start, today}: On): Clock[] {
  const inquiry = inquiryOf(whose)
  const served = after(whose, inquiry?.order, 'order-served').at(-1)
  const answers = within(inquiry, 'objection-answered')
  return [
    ...start('object', served?.details.knownOn, dayOf(after(whose, served, 'objection')[0])),
    ...objectionsOf(whose, today).flatMap(({step, state, endedOn}) => {
      const answeredOn = dayOf(answers.find(({details}) => details.objectionStepId === step.id))
      return [
        ...start('answerObjection', state === 'open' || answeredOn ? step.onDay : null, answeredOn),
        ...start('decideObjection', state === 'moot' ? null : step.onDay, state === 'lapsed' ? null : endedOn, {
          facts: {objectionReceivedOn: step.onDay},
        }),
      ]
    }),
  ]
}

function ofCharge({whose, facts, start}: On): Clock[] {
  const charge = last(whose, 'charged')
  const served = after(whose, charge, 'charge-served').at(-1)
  const count = charge?.details.answerDays
  const heardOn = dayOf(after(whose, served, 'heard').find(({details}) => details.answer !== 'waived'))
  return count && (heardOn || !facts.decidedOn) ? start('answerCharge', served?.details.knownOn, heardOn, {count}) : []
}

function ofFinding({whose, facts, start}: On): Clock[] {
  const {basis, corruption, findingReceivedOn: lawOn, reviewAnsweredOn, reviewPending, decidedOn} = facts
  if (lawOn === null) return []
  const askedOn = dayOf(last(whose, 'review-asked'))
  const isWealth = basis === 'nacc-unusual-wealth'
  const number = isWealth ? 'unusualWealthDays' : basis === 'pacc' && !corruption ? 'paccDays' : 'naccDays'
  return [
    ...start('askReview', askedOn || (!isWealth && decidedOn === null) ? lawOn : null, askedOn),
    ...start('actOnFinding', reviewPending ? null : (reviewAnsweredOn ?? lawOn), decidedOn, {number, lawOn}),
  ]
}

function ofHisService({dossier, whose, facts, start, law}: On): Clock[] {
  const {suspendedOn, decidedOn, officialLeftOn: leftOn, accusedOn} = facts
  const yearEnds = law.dueOn('endSuspension', facts)
  const lasts = !facts.suspensionStillNeeded && (decidedOn === null || (yearEnds !== null && decidedOn > yearEnds))
  const suspension = start('endSuspension', lasts ? suspendedOn : null, facts.backAtWorkOn)
  if (leftOn === null) return suspension
  const order = penaltyFacts(dossier, whose)
  const isAccusedLater = facts.serious && facts.basis === 'inquiry' && accusedOn !== null && accusedOn > leftOn
  return [
    ...start('inquireAfterLeaving', isAccusedLater && !last(whose, 'anew') ? leftOn : null, dayOf(openingOrder(whose))),
    ...start(
      'punishAfterLeaving',
      isOwn(facts) && !order.followsEarlierOrder ? order.officialLeftOn : null,
      order.orderedOn,
      {facts: order},
    ),
    ...start('finishAnew', facts.quashedForProcedureOn, facts.finishedAnewOn),
  ]
}

/** Returns the deadline for reporting the decision upwards. A report to the wrong body does not meet it. */
function ofDecision({facts, start}: On): Clock[] {
  const isRight =
    (facts.decisionReportedTo === 'ocsc') === (facts.accusedOfSeveralMinistries || facts.onMinistryResolution)
  return start('reportUp', facts.decidedOn, isRight ? facts.decisionReportedOn : null)
}

/**
 * Lists the deadlines for appeals and court actions. An order that implements an appeal ruling can be contested only in
 * court.
 */
function ofAppeal({whose, facts, start, law}: On): Clock[] {
  const appeal = appealFacts(whose)
  const {orderKnownOn: knownThen, appealedOn: lawOn, decidedOn, carriedOutOn} = appeal
  const knownOn = orderKnownOn(whose, penaltyOf(whose))
  const rulings = after(whose, ever(whose, 'appealed').at(-1), 'appeal-decided')
  const outcome = rulings[0]?.details.outcome
  const maySue =
    !outcome?.startsWith('quashed') && !rulings.some(({details}) => 'by' in details && details.by === 'court')
  const latest = all(whose, 'appealed', 'appeal-decided', 'superior-answered').findLast(
    (step) => step.kind !== 'superior-answered' || step.details.changes,
  )
  const isNew = !latest || (latest.kind === 'superior-answered' && knownOn !== knownThen)
  const extensions = lawOn ? Math.min(appeal.extensions, law('mostAppealExtensions', lawOn)) : 0
  const addedDays = lawOn ? extensions * law('appealExtensionDays', lawOn) : 0
  return [
    ...start('appeal', knownThen, lawOn, {lawOn}),
    ...start('appeal', isNew ? knownOn : null, null),
    ...start('sueOnFinding', facts.basis === 'nacc' && lawOn === null ? knownOn : null, null),
    ...start('ruleOnAppeal', lawOn, decidedOn, {addedDays, facts: {...appeal, extensions, decidedOn: null}}),
    ...start('carryOut', outcome === 'upheld' ? null : decidedOn, carriedOutOn, {lawOn, facts: appeal}),
    ...start('sue', maySue ? decidedOn : null, null, {lawOn}),
  ]
}
