// Derives a docket's deadlines from the same facts and rules that the compliance checks use.
import type {Day} from '#thai'
import type {Dossier} from '../docket/dossier.ts'
import {
  type AccusedProceedings,
  findLastStep,
  listStepsInCurrentProceedings,
  listStepsIncludingEarlierProceedings,
} from '../docket/state.ts'
import {filterStepsByKind, findCurrentInquiry, listMemberObjections} from '../inquiry/members.ts'
import type {DisciplineLaw} from '../law.ts'
import {findPenaltyInForce} from '../penalty/case-status.ts'
import {buildDisciplinaryCaseFacts, type CaseFacts, findSeriousInquiryOrder} from '../rule-subject/case-facts.ts'
import {
  buildAppealFacts,
  buildComplaintFacts,
  buildGrievanceRuleFacts,
  buildPenaltyFacts,
  findPenaltyServiceDate,
  getActiveProceedings,
  getStepDate,
  listStepsAfter,
} from '../rule-subject/facts.ts'
import {createDocketDeadlineBuilder, type DocketDeadline, type DocketDeadlineFactory} from './clock.ts'

/** Lists all deadlines started in a docket's current proceedings, including those already met, by due date. */
export function listDocketDeadlines(dossier: Dossier, law: DisciplineLaw, today: Day): DocketDeadline[] {
  const {docket, accused} = dossier
  if (docket.state === 'withdrawn') return []
  if (docket.kind === 'grievance') {
    const facts = buildGrievanceRuleFacts(dossier)
    return createDocketDeadlineBuilder(law, today, null, facts)('fileGrievance', facts.causeKnownOn, facts.filedOn)
  }
  const ofAccused = (docket.caseOn === null ? [] : accused).flatMap((who) => {
    const whose = getActiveProceedings(dossier, who)
    const facts = buildDisciplinaryCaseFacts(dossier, whose, today)
    const on = {dossier, whose, law, today, facts, start: createDocketDeadlineBuilder(law, today, who.id, facts)}
    return [
      minorCaseDeadlines,
      inquiryDeadlines,
      objectionDeadlines,
      chargeDeadlines,
      findingDeadlines,
      suspensionAndLeavingDeadlines,
      decisionDeadlines,
      appealDeadlines,
    ].flatMap((of) => of(on))
  })
  const once = new Map(ofAccused.map((clock) => [JSON.stringify(clock), clock]))
  return [...complaintDeadlines(dossier, law, today), ...once.values()].sort((one, other) =>
    one.dueOn.localeCompare(other.dueOn),
  )
}

function complaintDeadlines(dossier: Dossier, law: DisciplineLaw, today: Day): DocketDeadline[] {
  const facts = buildComplaintFacts(dossier)
  const start = createDocketDeadlineBuilder(law, today, null, facts)
  const {receivedOn, reachable, acknowledgedOn, progressToldOn, reachedCommanderOn, investigatedOn} = facts
  const [toldOn = null] = [acknowledgedOn, progressToldOn].filter((day) => day !== null).sort()
  const [screened] = filterStepsByKind(dossier, 'screened', 'joined', 'finding-received')
  const whose = filterStepsByKind(dossier, 'fact-finding-ordered').length > 0 ? 'committee' : 'office'
  return [
    ...start('screen', dossier.docket.receivedOn, getStepDate(screened) ?? dossier.docket.closedOn),
    ...start('tellComplainant', reachable ? receivedOn : null, toldOn),
    ...start('findFacts', reachedCommanderOn, investigatedOn, {whose}),
  ]
}

type DeadlineContext = {
  dossier: Dossier
  whose: AccusedProceedings
  facts: CaseFacts
  start: DocketDeadlineFactory
  law: DisciplineLaw
  today: Day
}

const isOwnProceeding = ({basis}: CaseFacts) => basis === 'inquiry' || basis === 'manifest'

function minorCaseDeadlines({facts, start}: DeadlineContext): DocketDeadline[] {
  const {groundsFoundOn: lawOn, inquiryAppointedOn, inquiryFinishedOn, decidedOn} = facts
  if (facts.serious || !isOwnProceeding(facts)) return []
  const deciding = {lawOn, addedDays: facts.decisionExtendedDays}
  if (inquiryAppointedOn === null) return start('decideMinor', lawOn, decidedOn, deciding)
  const inquiring = {lawOn, addedDays: facts.inquiryExtendedDays, facts: {inquiryFinishedOn: null}}
  return [
    ...start('minorInquiry', inquiryAppointedOn, inquiryFinishedOn, inquiring),
    ...start('decideOnReport', inquiryFinishedOn, decidedOn, deciding),
  ]
}

function inquiryDeadlines({whose, facts, start, today}: DeadlineContext): DocketDeadline[] {
  const {inquiryAppointedOn: lawOn, inquiryFirstMeetingOn: begunOn, inquiryFinishedOn: finishedOn, reportedUpOn} = facts
  const inquiryOrderedOn = getStepDate(findSeriousInquiryOrder(whose))
  const nacc = start('tellNacc', facts.corruption ? inquiryOrderedOn : null, facts.naccToldOn, {
    facts: {inquiryOrderedOn},
  })
  if (!facts.serious || lawOn === null) return nacc
  // The rule also sets a deadline for reporting a delayed inquiry to a higher authority, which is listed separately
  // below. Pretend that this report was made (`reportedUpOn`), so that the rule returns the deadline for finishing the
  // inquiry.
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
function objectionDeadlines({whose, start, today}: DeadlineContext): DocketDeadline[] {
  const inquiry = findCurrentInquiry(whose)
  const served = listStepsAfter(whose, inquiry?.order, 'order-served').at(-1)
  const answers = filterStepsByKind(inquiry, 'objection-answered')
  return [
    ...start('object', served?.details.knownOn, getStepDate(listStepsAfter(whose, served, 'objection')[0])),
    ...listMemberObjections(whose, today).flatMap(({step, state, endedOn}) => {
      const answeredOn = getStepDate(answers.find(({details}) => details.objectionStepId === step.id))
      return [
        ...start('answerObjection', state === 'open' || answeredOn ? step.onDay : null, answeredOn),
        ...start('decideObjection', state === 'moot' ? null : step.onDay, state === 'lapsed' ? null : endedOn, {
          facts: {objectionReceivedOn: step.onDay},
        }),
      ]
    }),
  ]
}

function chargeDeadlines({whose, facts, start}: DeadlineContext): DocketDeadline[] {
  const charge = findLastStep(whose, 'charged')
  const served = listStepsAfter(whose, charge, 'charge-served').at(-1)
  const count = charge?.details.answerDays
  const heardOn = getStepDate(listStepsAfter(whose, served, 'heard').find(({details}) => details.answer !== 'waived'))
  return count && (heardOn || !facts.decidedOn) ? start('answerCharge', served?.details.knownOn, heardOn, {count}) : []
}

function findingDeadlines({whose, facts, start}: DeadlineContext): DocketDeadline[] {
  const {basis, corruption, findingReceivedOn: lawOn, reviewAnsweredOn, reviewPending, decidedOn} = facts
  if (lawOn === null) return []
  const askedOn = getStepDate(findLastStep(whose, 'review-asked'))
  const isWealth = basis === 'nacc-unusual-wealth'
  const number = isWealth ? 'unusualWealthDays' : basis === 'pacc' && !corruption ? 'paccDays' : 'naccDays'
  return [
    ...start('askReview', askedOn || (!isWealth && decidedOn === null) ? lawOn : null, askedOn),
    ...start('actOnFinding', reviewPending ? null : (reviewAnsweredOn ?? lawOn), decidedOn, {number, lawOn}),
  ]
}

function suspensionAndLeavingDeadlines({dossier, whose, facts, start, law}: DeadlineContext): DocketDeadline[] {
  const {suspendedOn, decidedOn, officialLeftOn: leftOn, accusedOn} = facts
  const yearEnds = law.dueOn('endSuspension', facts)
  const lasts = !facts.suspensionStillNeeded && (decidedOn === null || (yearEnds !== null && decidedOn > yearEnds))
  const suspension = start('endSuspension', lasts ? suspendedOn : null, facts.backAtWorkOn)
  if (leftOn === null) return suspension
  const order = buildPenaltyFacts(dossier, whose)
  const isAccusedLater = facts.serious && facts.basis === 'inquiry' && accusedOn !== null && accusedOn > leftOn
  return [
    ...start(
      'inquireAfterLeaving',
      isAccusedLater && !findLastStep(whose, 'anew') ? leftOn : null,
      getStepDate(findSeriousInquiryOrder(whose)),
    ),
    ...start(
      'punishAfterLeaving',
      isOwnProceeding(facts) && !order.followsEarlierOrder ? order.officialLeftOn : null,
      order.orderedOn,
      {facts: order},
    ),
    ...start('finishAnew', facts.quashedForProcedureOn, facts.finishedAnewOn),
  ]
}

/**
 * Returns the deadline for reporting a disciplinary decision to the higher authority. A report sent to the wrong
 * authority does not meet the deadline.
 */
function decisionDeadlines({facts, start}: DeadlineContext): DocketDeadline[] {
  const isRight =
    (facts.decisionReportedTo === 'ocsc') === (facts.accusedOfSeveralMinistries || facts.onMinistryResolution)
  return start('reportUp', facts.decidedOn, isRight ? facts.decisionReportedOn : null)
}

/**
 * Lists the deadlines for appeals and court actions. An order that implements an appeal ruling can be contested only in
 * court.
 */
function appealDeadlines({whose, facts, start, law}: DeadlineContext): DocketDeadline[] {
  const appeal = buildAppealFacts(whose)
  const {orderKnownOn: knownThen, appealedOn: lawOn, decidedOn, carriedOutOn} = appeal
  const knownOn = findPenaltyServiceDate(whose, findPenaltyInForce(whose))
  const rulings = listStepsAfter(
    whose,
    listStepsIncludingEarlierProceedings(whose, 'appealed').at(-1),
    'appeal-decided',
  )
  const outcome = rulings[0]?.details.outcome
  const maySue =
    !outcome?.startsWith('quashed') && !rulings.some(({details}) => 'by' in details && details.by === 'court')
  const latest = listStepsInCurrentProceedings(whose, 'appealed', 'appeal-decided', 'superior-answered').findLast(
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
