// Defines, for each compliance rule on disciplinary cases, the step that triggers the rule's duty. A duty can occur
// several times in one case.
import type {Facts} from '#core/rules'
import type {Day} from '#thai'
import {basisOf, findingOf, isSerious, leftOn} from '../branch/basis.ts'
import type {StepName} from '../docket/details.ts'
import type {Dossier, Step} from '../docket/dossier.ts'
import {ever, last, type Whose} from '../docket/standing.ts'
import {inquiryOf, objectionsOf, within} from '../inquiry/members.ts'
import {decisionOf, penaltyOf} from '../penalty/course.ts'
import {caseFacts, objectionFacts, openingOrder} from './case-facts.ts'
import {after, appealFacts, dayOf, penaltyFacts} from './facts.ts'

export type CaseDuty = {
  /**
   * Returns the steps that triggered this duty in the current proceedings, one per occurrence. An occurrence ends when
   * its step is no longer returned.
   */
  startedBy(whose: Whose): Step | Step[] | undefined
  /**
   * Returns the facts of one occurrence that override the facts of the case. `start` is undefined if the duty has not
   * arisen.
   */
  facts?(whose: Whose, start: Step | undefined, today: Day): Facts
}

export type CaseDuties = {facts(dossier: Dossier, whose: Whose, today: Day): Facts; rules: Record<string, CaseDuty>}

/**
 * Every kind of step that can end an occurrence of a duty, by removing a step from the result of a `startedBy`
 * function.
 */
export const endingKinds: ReadonlySet<StepName> = new Set<StepName>([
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

const ownInquiry = (whose: Whose) => (basisOf(whose) === 'inquiry' ? inquiryOf(whose) : undefined)
const inquiryOrder = (whose: Whose) => ownInquiry(whose)?.order

function inquiryReport(whose: Whose) {
  const step = inquiryOrder(whose) && last(whose, 'inquiry-ordered', 'inquiry-resumed', 'inquiry-reported')
  return step?.kind === 'inquiry-reported' ? step : undefined
}

/**
 * Returns the step from which a minor case's time limit runs: the decision on grounds or, once an inquiry committee's
 * chair has received the appointment order, that receipt.
 */
function minorCaseStart(whose: Whose) {
  const inquiry = ownInquiry(whose)
  if (findingOf(whose) || (inquiry?.order.details.serious ?? isSerious(whose))) return undefined
  const [informed] = within(inquiry, 'chair-informed')
  return informed ?? (last(whose, 'chair-informed') ? undefined : last(whose, 'grounds-decided', 'anew'))
}

function suspensionToEnd(whose: Whose) {
  const suspended = ever(whose, 'suspended').at(-1)
  const isStillNeeded = after(whose, suspended, 'suspension-reviewed').at(-1)?.details.stillNeeded
  return isStillNeeded || leftOn(whose) !== null ? undefined : suspended
}

/**
 * Returns the step that records the accused leaving the service. Returns undefined after a finding of ป.ป.ช. or ป.ป.ท.,
 * to which the time limits after leaving do not apply.
 */
const departure = (whose: Whose) => (findingOf(whose) ? undefined : ever(whose, 'accused-left').at(-1))

function departureBeforeInquiry(whose: Whose) {
  const needsNoInquiry = last(whose, 'anew', 'manifest') || (decisionOf(whose) && !openingOrder(whose))
  return needsNoInquiry ? undefined : departure(whose)
}

/**
 * Returns the accused's departure from the service if it sets a time limit for the penalty. The limit applies only to
 * the first penalty order.
 */
function departureBeforePenalty(whose: Whose) {
  const [first, second] = ever(whose, 'penalty-ordered', 'penalty-cancelled')
  return second || (decisionOf(whose) && !first) ? undefined : departure(whose)
}

const openingFacts = (whose: Whose) => ({inquiryOrderedOn: dayOf(openingOrder(whose))})

export const caseDuties: Record<'disciplinaryCase' | 'penaltyOrder' | 'appeal', CaseDuties> = {
  disciplinaryCase: {
    facts: caseFacts,
    rules: {
      'anti-corruption/finding-acted-on': {startedBy: (whose) => last(whose, 'finding-received')},
      'anti-corruption/inquiry-notified': {startedBy: openingOrder, facts: openingFacts},
      'civil-service/decision-reported-up': {startedBy: decisionOf},
      'civil-service/inquiry-after-leaving': {
        startedBy: departureBeforeInquiry,
        facts: (whose, start) => ({...openingFacts(whose), officialLeftOn: dayOf(start)}),
      },
      'civil-service/inquiry-committee': {startedBy: inquiryOrder},
      'civil-service/inquiry-committee-composition': {
        startedBy: (whose) => within(ownInquiry(whose), 'inquiry-ordered', 'members-changed').at(-1),
        facts: (_whose, start) => ({inquiryOrderedOn: dayOf(start)}),
      },
      'civil-service/inquiry-report-sent': {startedBy: inquiryReport},
      'civil-service/inquiry-time': {startedBy: inquiryOrder},
      'civil-service/minor-case-time': {startedBy: minorCaseStart},
      'civil-service/objection-decided': {
        startedBy: (whose) => after(whose, inquiryOrder(whose), 'objection'),
        facts: (whose, start, today) => objectionFacts(objectionsOf(whose, today).find(({step}) => step === start)),
      },
      'civil-service/proceedings-anew': {
        startedBy: (whose) =>
          ever(whose, 'appeal-decided').findLast(({details}) => details.outcome === 'quashed-procedure'),
      },
      'civil-service/suspension-over-a-year': {startedBy: suspensionToEnd},
    },
  },
  penaltyOrder: {
    facts: penaltyFacts,
    rules: {
      'civil-service/penalty-after-leaving': {startedBy: departureBeforePenalty},
      'civil-service/penalty-fits': {startedBy: penaltyOf},
      'civil-service/salary-cut-arithmetic': {startedBy: penaltyOf},
      'civil-service/serious-penalty-after-resolution': {startedBy: penaltyOf},
    },
  },
  appeal: {
    facts: (_dossier, whose) => appealFacts(whose),
    rules: {'civil-service/appeal-clock': {startedBy: (whose) => ever(whose, 'appealed').at(-1)}},
  },
}
