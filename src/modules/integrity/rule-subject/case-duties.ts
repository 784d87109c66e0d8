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
import {type AccusedProceedings, findLastStep, listStepsIncludingEarlierProceedings} from '../docket/state.ts'
import {filterStepsByKind, findCurrentInquiry, listMemberObjections} from '../inquiry/members.ts'
import {findCaseDecision, findPenaltyInForce} from '../penalty/case-status.ts'
import {buildDisciplinaryCaseFacts, buildObjectionFacts, findSeriousInquiryOrder} from './case-facts.ts'
import {buildAppealFacts, buildPenaltyFacts, getStepDate, listStepsAfter} from './facts.ts'

export type CaseObligation = {
  /**
   * Returns the steps of the current proceedings that trigger this legal obligation. For example, each objection
   * triggers the obligation to decide it, and is checked separately. The obligation ends once this function no longer
   * returns its step.
   */
  startedBy(whose: AccusedProceedings): DocketStep | DocketStep[] | undefined
  /**
   * Returns the values that the compliance rule should check for one occurrence of this obligation. They override the
   * values for the case as a whole. `start` is the docket step that triggered the obligation, or undefined if it has
   * not arisen yet.
   */
  facts?(whose: AccusedProceedings, start: DocketStep | undefined, today: Day): Facts
}

export type CaseObligations = {
  facts(dossier: Dossier, whose: AccusedProceedings, today: Day): Facts
  rules: Record<string, CaseObligation>
}

/**
 * The types of docket step that can end a legal obligation, such as the accused's death or a restart of the
 * proceedings. Each obligation's `startedBy` function returns the step that started it. List here every step type after
 * which such a function may stop returning that step.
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

const ownInquiry = (whose: AccusedProceedings) =>
  determineProceedingsBasis(whose) === 'inquiry' ? findCurrentInquiry(whose) : undefined
const inquiryOrder = (whose: AccusedProceedings) => ownInquiry(whose)?.order

function inquiryReport(whose: AccusedProceedings) {
  const step = inquiryOrder(whose) && findLastStep(whose, 'inquiry-ordered', 'inquiry-resumed', 'inquiry-reported')
  return step?.kind === 'inquiry-reported' ? step : undefined
}

/**
 * Returns the step that starts the time limit in a minor disciplinary case. At first, this is the decision that there
 * are grounds to proceed. Once an inquiry committee's chair has received the appointment order, the time runs from that
 * receipt instead.
 */
function minorCaseStart(whose: AccusedProceedings) {
  const inquiry = ownInquiry(whose)
  if (findAntiCorruptionFinding(whose) || (inquiry?.order.details.serious ?? isSeriousOffence(whose))) return undefined
  const [informed] = filterStepsByKind(inquiry, 'chair-informed')
  return (
    informed ?? (findLastStep(whose, 'chair-informed') ? undefined : findLastStep(whose, 'grounds-decided', 'anew'))
  )
}

function suspensionToEnd(whose: AccusedProceedings) {
  const suspended = listStepsIncludingEarlierProceedings(whose, 'suspended').at(-1)
  const isStillNeeded = listStepsAfter(whose, suspended, 'suspension-reviewed').at(-1)?.details.stillNeeded
  return isStillNeeded || findAccusedLeavingDate(whose) !== null ? undefined : suspended
}

/**
 * Returns the docket step that records that the accused left government service, which starts certain time limits.
 * Those limits do not apply after a finding by an anti-corruption commission (ป.ป.ช. or ป.ป.ท.), so the result is then
 * undefined.
 */
const departure = (whose: AccusedProceedings) =>
  findAntiCorruptionFinding(whose) ? undefined : listStepsIncludingEarlierProceedings(whose, 'accused-left').at(-1)

function departureBeforeInquiry(whose: AccusedProceedings) {
  const needsNoInquiry =
    findLastStep(whose, 'anew', 'manifest') || (findCaseDecision(whose) && !findSeriousInquiryOrder(whose))
  return needsNoInquiry ? undefined : departure(whose)
}

/**
 * When an accused official leaves the service, a time limit for punishing them may start. Returns that departure if the
 * limit applies, or else undefined. Only the first penalty order is subject to the limit.
 */
function departureBeforePenalty(whose: AccusedProceedings) {
  const [first, second] = listStepsIncludingEarlierProceedings(whose, 'penalty-ordered', 'penalty-cancelled')
  return second || (findCaseDecision(whose) && !first) ? undefined : departure(whose)
}

const openingFacts = (whose: AccusedProceedings) => ({inquiryOrderedOn: getStepDate(findSeriousInquiryOrder(whose))})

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
