// Derives the status of one accused's case from the decision onwards: the decision itself, the rulings of higher
// bodies, and the remaining steps.

import {type Penalty, penalties} from '#modules/committee'
import type {Day} from '#thai'
import {
  awaitsGovernorDecision,
  findAccusedLeavingDate,
  isSeriousOffence,
  needsSubcommissionResolution,
} from '../branch/basis.ts'
import type {DocketStepDetails} from '../docket/details.ts'
import {isFinalDocketState} from '../docket/docket.ts'
import type {DocketStep} from '../docket/dossier.ts'
import {
  type AccusedProceedings,
  deriveProceedingsState,
  findLastStep,
  listStepsApplyingToAccused,
  listStepsInCurrentProceedings,
  listStepsIncludingEarlierProceedings,
} from '../docket/state.ts'

export const isSeriousPenalty = (penalty: Penalty): boolean => penalty === 'ปลดออก' || penalty === 'ไล่ออก'
export const listPenaltiesByGravity = (serious: boolean): Penalty[] =>
  penalties.filter((each) => isSeriousPenalty(each) === serious)

export const isLaterStep = (step: DocketStep | undefined, other: DocketStep | undefined): boolean =>
  step !== undefined && (step.place ?? 0) > (other?.place ?? 0)

/**
 * Returns true if nothing more can be decided here, because the accused died or the case was referred elsewhere. A
 * closed docket does not count, because it can be reopened.
 */
export const isCaseTerminated = (whose: AccusedProceedings): boolean =>
  isFinalDocketState(deriveProceedingsState(whose)) && deriveProceedingsState(whose) !== 'final'

/** The penalty that is in force. */
export function findPenaltyInForce(whose: AccusedProceedings): DocketStep<'penalty-ordered'> | undefined {
  const step = listStepsIncludingEarlierProceedings(whose, 'penalty-ordered', 'penalty-cancelled').at(-1)
  return step?.kind === 'penalty-ordered' ? step : undefined
}

export const suspensionEndingKinds = ['brought-back', 'discharged', 'penalty-ordered', 'grounds-decided'] as const

/**
 * Whether a step whose type is in `suspensionEndingKinds` really ends the accused's suspension. All of them do, except
 * that 'grounds-decided' does so only if it finds no grounds for the accusation.
 */
export const endsSuspension = (step: DocketStep): boolean => step.kind !== 'grounds-decided' || !!step.details.effect

/** Finds the suspension order in force against the accused. Any decision of the case ends the suspension. */
export function findSuspensionInForce(whose: AccusedProceedings): DocketStep<'suspended'> | undefined {
  const step = listStepsIncludingEarlierProceedings(whose, 'suspended', ...suspensionEndingKinds).findLast(
    endsSuspension,
  )
  return step?.kind === 'suspended' ? step : undefined
}

const findsNoGrounds = ({kind, details}: DocketStep) =>
  (kind === 'grounds-decided' && details.grounds === 'none') || (kind === 'review-answered' && !details.stands)

/**
 * Finds the step that first decided the case: a finding of no grounds, a discharge or a penalty. If the proceedings
 * were restarted, only steps after the latest restart count.
 */
export function findCaseDecision(whose: AccusedProceedings): DocketStep | undefined {
  const steps = listStepsApplyingToAccused(whose)
  const begun = steps.findLastIndex(
    (step) => ['anew', 'finding-received', 'grounds-decided'].includes(step.kind) && !findsNoGrounds(step),
  )
  return steps
    .slice(begun + 1)
    .find((step) => step.kind === 'discharged' || step.kind === 'penalty-ordered' || findsNoGrounds(step))
}

/**
 * A higher body's ruling that binds the governor: to impose a different penalty, to cancel the penalty, or to cancel it
 * and restart the proceedings (`anew`).
 */
export type BindingRuling = {
  step: DocketStep
  by: 'superior' | 'commission' | 'court'
  penalty: Penalty | null
  anew: boolean
}

export function findLastBindingRuling(whose: AccusedProceedings): BindingRuling | undefined {
  const rulings = listStepsInCurrentProceedings(whose, 'superior-answered', 'appeal-decided').flatMap(
    (step): BindingRuling[] => {
      const penalty = step.details.penalty ?? null
      if (step.kind === 'superior-answered')
        return step.details.changes ? [{step, by: 'superior', penalty, anew: step.details.anew ?? false}] : []
      const {outcome, by = 'commission'} = step.details
      return outcome === 'upheld' ? [] : [{step, by, penalty, anew: outcome === 'quashed-procedure'}]
    },
  )
  return rulings.at(-1)
}

/**
 * Returns the kind of step needed to carry out the latest ruling, or null if there is no ruling or it has been carried
 * out.
 */
export function findStepRequiredByRuling(
  whose: AccusedProceedings,
): 'penalty-ordered' | 'penalty-cancelled' | 'anew' | null {
  const ruling = findLastBindingRuling(whose)
  if (!ruling || isCaseTerminated(whose) || isLaterStep(findLastStep(whose, 'penalty-ordered', 'closed'), ruling.step))
    return null
  if (ruling.penalty !== null) return 'penalty-ordered'
  return findPenaltyInForce(whose) ? 'penalty-cancelled' : ruling.anew ? 'anew' : null
}

type PenaltyTerms = Pick<DocketStepDetails['penalty-ordered'], 'penalty' | 'cutPercent' | 'cutMonths'>

const calculateTotalCutPercent = ({cutPercent, cutMonths}: PenaltyTerms): number => (cutPercent ?? 0) * (cutMonths ?? 1)

/**
 * Compares two penalties, and returns a positive number if the first is heavier. Two salary deductions or two
 * reductions are compared by their total percentage.
 */
export const comparePenaltyTerms = (one: PenaltyTerms, other: PenaltyTerms): number =>
  penalties.indexOf(one.penalty) - penalties.indexOf(other.penalty) ||
  calculateTotalCutPercent(one) - calculateTotalCutPercent(other)

/**
 * Returns the date of the original penalty order if a ruling lowers the penalty to `terms`, which then apply
 * retroactively. A heavier penalty is never retroactive.
 */
export function findRetroactivePenaltyDate(whose: AccusedProceedings, terms: PenaltyTerms): Day | undefined {
  const old = findPenaltyInForce(whose)
  const ruling = findLastBindingRuling(whose)?.step
  if (!old || !ruling || (ruling.kind === 'appeal-decided' && ruling.details.outcome === 'increased')) return undefined
  return comparePenaltyTerms(terms, old.details) > 0 ? undefined : (old.details.since ?? old.onDay)
}

/**
 * Finds the latest order if it starts or ends a salary deduction or reduction and the paying office has not been
 * notified of it.
 */
export function findOrderToNotifyToPayingOffice(whose: AccusedProceedings): DocketStep | undefined {
  // If a higher body has ruled that the penalty must be changed or cancelled, wait for the governor's new order before
  // notifying the office that pays the salary.
  if (findStepRequiredByRuling(whose)?.startsWith('penalty')) return undefined
  const orders = listStepsIncludingEarlierProceedings(whose, 'penalty-ordered', 'penalty-cancelled').slice(-2)
  const touchesPay = orders.some((step) => step.kind === 'penalty-ordered' && step.details.cutAMonth)
  return touchesPay && isLaterStep(orders.at(-1), listStepsIncludingEarlierProceedings(whose, 'payer-told').at(-1))
    ? orders.at(-1)
    : undefined
}

/**
 * Returns true if the governor must now punish or discharge the accused, either independently or under a
 * sub-commission's resolution.
 */
export const isReadyForPenaltyDecision = (whose: AccusedProceedings): boolean =>
  deriveProceedingsState(whose) === 'resolved' ||
  (awaitsGovernorDecision(whose) && !needsSubcommissionResolution(whose))

/**
 * Returns true if the accused cannot be punished: an official who has left the service is punished only for a serious
 * offence (s.100).
 */
export const isExemptFromPenaltyAfterLeaving = (whose: AccusedProceedings): boolean =>
  findAccusedLeavingDate(whose) !== null && !isSeriousOffence(whose)

/** Finds the undecided appeal against the penalty in force. */
export function findPendingAppeal(whose: AccusedProceedings): DocketStep<'appealed'> | undefined {
  const step = findLastStep(whose, 'appealed', 'appeal-decided')
  return step?.kind === 'appealed' && findPenaltyInForce(whose) && !isCaseTerminated(whose) ? step : undefined
}

/** Finds the step that served the penalty in force on the accused. */
export function findPenaltyServedStep(whose: AccusedProceedings): DocketStep<'penalty-served'> | undefined {
  const served = findLastStep(whose, 'penalty-served')
  return isLaterStep(served, findPenaltyInForce(whose)) ? served : undefined
}

/** Finds the step that reported the current decision to the higher authority. */
export function findDecisionReportedStep(whose: AccusedProceedings): DocketStep<'reported-up'> | undefined {
  const report = findLastStep(whose, 'reported-up')
  const decision = findCaseDecision(whose)
  return decision && isLaterStep(report, decision) ? report : undefined
}
