// Defines, for each compliance rule on disciplinary cases, the step that triggers the rule's duty. A duty can occur
// several times in one case.
import type {Facts} from '#core/rules'
import type {Day} from '#thai'
import {
  determineProceedingsBasis,
  findAccusedLeavingDate,
  findAntiCorruptionFinding,
  isSeriousOffence,
} from '../branch/basis.ts'
import type {DocketStepName} from '../docket/details.ts'
import type {DocketStep, Dossier} from '../docket/dossier.ts'
import {findLastStep, listStepsIncludingEarlierProceedings, type ProceedingsView} from '../docket/state.ts'
import {filterStepsByKind, findCurrentInquiry, listMemberObjections} from '../inquiry/members.ts'
import {findCaseDecision, findPenaltyInForce} from '../penalty/case-status.ts'
import {buildDisciplinaryCaseFacts, buildObjectionFacts, findSeriousInquiryOrder} from './case-facts.ts'
import {buildAppealFacts, buildPenaltyFacts, getStepDate, listStepsAfter} from './facts.ts'

export type CaseObligation = {
  /**
   * Returns the docket steps that gave rise to this legal obligation in the current proceedings, such as each objection
   * that must be decided. The rule checks each step as a separate occurrence. An occurrence ends once a later change
   * removes its step from this result.
   */
  startedBy(whose: ProceedingsView): DocketStep | DocketStep[] | undefined
  /**
   * Returns the values that the compliance rule should use for one occurrence of the obligation, overriding the values
   * for the whole case. `start` is the step that gave rise to the obligation, or undefined if none has.
   */
  facts?(whose: ProceedingsView, start: DocketStep | undefined, today: Day): Facts
}

export type CaseObligations = {
  facts(dossier: Dossier, whose: ProceedingsView, today: Day): Facts
  rules: Record<string, CaseObligation>
}

/**
 * The types of docket step that can end a legal obligation, such as the accused's death or a restart of the
 * proceedings. This set must include every type that can remove a step from the result of a `startedBy` function.
 */
export const obligationEndingStepKinds: ReadonlySet<DocketStepName> = new Set<DocketStepName>([
  'accused-died',
  'accused-left',
  'anew',
  'appeal-decided',
  'appealed',
  'chair-informed',
  'discharged',
  'finding-received',
  'grounds-decided',
  'inquiry-ordered',
  'inquiry-resumed',
  'joined',
  'manifest',
  'members-changed',
  'penalty-cancelled',
  'penalty-ordered',
  'sent-on',
  'suspended',
  'suspension-reviewed',
])

const ownInquiry = (whose: ProceedingsView) =>
  determineProceedingsBasis(whose) === 'inquiry' ? findCurrentInquiry(whose) : undefined
const inquiryOrder = (whose: ProceedingsView) => ownInquiry(whose)?.order

function inquiryReport(whose: ProceedingsView) {
  const step = inquiryOrder(whose) && findLastStep(whose, 'inquiry-ordered', 'inquiry-resumed', 'inquiry-reported')
  return step?.kind === 'inquiry-reported' ? step : undefined
}

/**
 * Returns the step from which a minor case's time limit runs: the decision on grounds or, once an inquiry committee's
 * chair has received the appointment order, that receipt.
 */
function minorCaseStart(whose: ProceedingsView) {
  const inquiry = ownInquiry(whose)
  if (findAntiCorruptionFinding(whose) || (inquiry?.order.details.serious ?? isSeriousOffence(whose))) return undefined
  const [informed] = filterStepsByKind(inquiry, 'chair-informed')
  return (
    informed ?? (findLastStep(whose, 'chair-informed') ? undefined : findLastStep(whose, 'grounds-decided', 'anew'))
  )
}

function suspensionToEnd(whose: ProceedingsView) {
  const suspended = listStepsIncludingEarlierProceedings(whose, 'suspended').at(-1)
  const isStillNeeded = listStepsAfter(whose, suspended, 'suspension-reviewed').at(-1)?.details.stillNeeded
  return isStillNeeded || findAccusedLeavingDate(whose) !== null ? undefined : suspended
}

/**
 * Returns the step that records the accused leaving the service. Returns undefined after a finding of ป.ป.ช. or ป.ป.ท.,
 * to which the time limits after leaving do not apply.
 */
const departure = (whose: ProceedingsView) =>
  findAntiCorruptionFinding(whose) ? undefined : listStepsIncludingEarlierProceedings(whose, 'accused-left').at(-1)

function departureBeforeInquiry(whose: ProceedingsView) {
  const needsNoInquiry =
    findLastStep(whose, 'anew', 'manifest') || (findCaseDecision(whose) && !findSeriousInquiryOrder(whose))
  return needsNoInquiry ? undefined : departure(whose)
}

/**
 * Returns the accused's departure from the service if it sets a time limit for the penalty. The limit applies only to
 * the first penalty order.
 */
function departureBeforePenalty(whose: ProceedingsView) {
  const [first, second] = listStepsIncludingEarlierProceedings(whose, 'penalty-ordered', 'penalty-cancelled')
  return second || (findCaseDecision(whose) && !first) ? undefined : departure(whose)
}

const openingFacts = (whose: ProceedingsView) => ({inquiryOrderedOn: getStepDate(findSeriousInquiryOrder(whose))})

export const caseObligations: Record<'disciplinaryCase' | 'penaltyOrder' | 'appeal', CaseObligations> = {
  disciplinaryCase: {
    facts: buildDisciplinaryCaseFacts,
    rules: {
      'anti-corruption/finding-acted-on': {startedBy: (whose) => findLastStep(whose, 'finding-received')},
      'anti-corruption/inquiry-notified': {startedBy: findSeriousInquiryOrder, facts: openingFacts},
      'civil-service/decision-reported-up': {startedBy: findCaseDecision},
      'civil-service/inquiry-after-leaving': {
        startedBy: departureBeforeInquiry,
        facts: (whose, start) => ({...openingFacts(whose), officialLeftOn: getStepDate(start)}),
      },
      'civil-service/inquiry-committee': {startedBy: inquiryOrder},
      'civil-service/inquiry-committee-composition': {
        startedBy: (whose) => filterStepsByKind(ownInquiry(whose), 'inquiry-ordered', 'members-changed').at(-1),
        facts: (_whose, start) => ({inquiryOrderedOn: getStepDate(start)}),
      },
      'civil-service/inquiry-report-sent': {startedBy: inquiryReport},
      'civil-service/inquiry-time': {startedBy: inquiryOrder},
      'civil-service/minor-case-time': {startedBy: minorCaseStart},
      'civil-service/objection-decided': {
        startedBy: (whose) => listStepsAfter(whose, inquiryOrder(whose), 'objection'),
        facts: (whose, start, today) =>
          buildObjectionFacts(listMemberObjections(whose, today).find(({step}) => step === start)),
      },
      'civil-service/proceedings-anew': {
        startedBy: (whose) =>
          listStepsIncludingEarlierProceedings(whose, 'appeal-decided').findLast(
            ({details}) => details.outcome === 'quashed-procedure',
          ),
      },
      'civil-service/suspension-over-a-year': {startedBy: suspensionToEnd},
    },
  },
  penaltyOrder: {
    facts: buildPenaltyFacts,
    rules: {
      'civil-service/penalty-after-leaving': {startedBy: departureBeforePenalty},
      'civil-service/penalty-fits': {startedBy: findPenaltyInForce},
      'civil-service/salary-cut-arithmetic': {startedBy: findPenaltyInForce},
      'civil-service/serious-penalty-after-resolution': {startedBy: findPenaltyInForce},
    },
  },
  appeal: {
    facts: (_dossier, whose) => buildAppealFacts(whose),
    rules: {
      'civil-service/appeal-clock': {
        startedBy: (whose) => listStepsIncludingEarlierProceedings(whose, 'appealed').at(-1),
      },
    },
  },
}
