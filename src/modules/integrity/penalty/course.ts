// Derives the status of one accused's case from the decision onwards: the decision itself, the rulings of higher
// bodies, and the remaining steps.

import {type Penalty, penalties} from '#modules/committee'
import type {Day} from '#thai'
import {awaitsDecision, isSerious, leftOn, needsResolution} from '../branch/basis.ts'
import type {Details} from '../docket/details.ts'
import {isEnd} from '../docket/docket.ts'
import type {Step} from '../docket/dossier.ts'
import {all, ever, last, stateOf, stepsOf, type Whose} from '../docket/standing.ts'

export const isGrave = (penalty: Penalty): boolean => penalty === 'ปลดออก' || penalty === 'ไล่ออก'
export const penaltiesFor = (serious: boolean): Penalty[] => penalties.filter((each) => isGrave(each) === serious)

export const isAfter = (step: Step | undefined, other: Step | undefined): boolean =>
  step !== undefined && (step.place ?? 0) > (other?.place ?? 0)

/**
 * Returns true if nothing more can be decided here, because the accused died or the case was referred elsewhere. A
 * closed docket does not count, because it can be reopened.
 */
export const isGone = (whose: Whose): boolean => isEnd(stateOf(whose)) && stateOf(whose) !== 'final'

/** The penalty that is in force. */
export function penaltyOf(whose: Whose): Step<'penalty-ordered'> | undefined {
  const step = ever(whose, 'penalty-ordered', 'penalty-cancelled').at(-1)
  return step?.kind === 'penalty-ordered' ? step : undefined
}

export const suspensionEnds = ['brought-back', 'discharged', 'penalty-ordered', 'grounds-decided'] as const

/**
 * Returns true if a step of one of the `suspensionEndingKinds` actually ends a suspension. A decision on grounds does
 * so only if it finds no grounds.
 */
export const endsSuspension = (step: Step): boolean => step.kind !== 'grounds-decided' || !!step.details.effect

/** Finds the suspension order in force against the accused. Any decision of the case ends the suspension. */
export function suspensionOf(whose: Whose): Step<'suspended'> | undefined {
  const step = ever(whose, 'suspended', ...suspensionEnds).findLast(endsSuspension)
  return step?.kind === 'suspended' ? step : undefined
}

const findsNoGrounds = ({kind, details}: Step) =>
  (kind === 'grounds-decided' && details.grounds === 'none') || (kind === 'review-answered' && !details.stands)

/** The first decision of the present proceedings: no grounds, a discharge or a penalty. */
export function decisionOf(whose: Whose): Step | undefined {
  const steps = stepsOf(whose)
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
export type Ruling = {step: Step; by: 'superior' | 'commission' | 'court'; penalty: Penalty | null; anew: boolean}

export function lastRuling(whose: Whose): Ruling | undefined {
  const rulings = all(whose, 'superior-answered', 'appeal-decided').flatMap((step): Ruling[] => {
    const penalty = step.details.penalty ?? null
    if (step.kind === 'superior-answered')
      return step.details.changes ? [{step, by: 'superior', penalty, anew: step.details.anew ?? false}] : []
    const {outcome, by = 'commission'} = step.details
    return outcome === 'upheld' ? [] : [{step, by, penalty, anew: outcome === 'quashed-procedure'}]
  })
  return rulings.at(-1)
}

/**
 * Returns the kind of step needed to carry out the latest ruling, or null if there is no ruling or it has been carried
 * out.
 */
export function owedToRuling(whose: Whose): 'penalty-ordered' | 'penalty-cancelled' | 'anew' | null {
  const ruling = lastRuling(whose)
  if (!ruling || isGone(whose) || isAfter(last(whose, 'penalty-ordered', 'closed'), ruling.step)) return null
  if (ruling.penalty !== null) return 'penalty-ordered'
  return penaltyOf(whose) ? 'penalty-cancelled' : ruling.anew ? 'anew' : null
}

type Terms = Pick<Details['penalty-ordered'], 'penalty' | 'cutPercent' | 'cutMonths'>

const rateOf = ({cutPercent, cutMonths}: Terms): number => (cutPercent ?? 0) * (cutMonths ?? 1)

/**
 * Compares two penalties, and returns a positive number if the first is heavier. Two salary deductions or two
 * reductions are compared by their total percentage.
 */
export const compareTerms = (one: Terms, other: Terms): number =>
  penalties.indexOf(one.penalty) - penalties.indexOf(other.penalty) || rateOf(one) - rateOf(other)

/**
 * Returns the date of the original penalty order if a ruling lowers the penalty to `terms`, which then apply
 * retroactively. A heavier penalty is never retroactive.
 */
export function loweredSince(whose: Whose, terms: Terms): Day | undefined {
  const old = penaltyOf(whose)
  const ruling = lastRuling(whose)?.step
  if (!old || !ruling || (ruling.kind === 'appeal-decided' && ruling.details.outcome === 'increased')) return undefined
  return compareTerms(terms, old.details) > 0 ? undefined : (old.details.since ?? old.onDay)
}

/**
 * Finds the latest order if it starts or ends a salary deduction or reduction and the paying office has not been
 * notified of it.
 */
export function orderForPayer(whose: Whose): Step | undefined {
  // A pending ruling must be carried out by an order before the paying office is notified.
  if (owedToRuling(whose)?.startsWith('penalty')) return undefined
  const orders = ever(whose, 'penalty-ordered', 'penalty-cancelled').slice(-2)
  const touchesPay = orders.some((step) => step.kind === 'penalty-ordered' && step.details.cutAMonth)
  return touchesPay && isAfter(orders.at(-1), ever(whose, 'payer-told').at(-1)) ? orders.at(-1) : undefined
}

/**
 * Returns true if the governor must now punish or discharge the accused, either independently or under a
 * sub-commission's resolution.
 */
export const isRipe = (whose: Whose): boolean =>
  stateOf(whose) === 'resolved' || (awaitsDecision(whose) && !needsResolution(whose))

/**
 * Returns true if the accused cannot be punished: an official who has left the service is punished only for a serious
 * offence (s.100).
 */
export const isSpared = (whose: Whose): boolean => leftOn(whose) !== null && !isSerious(whose)

/** Finds the undecided appeal against the penalty in force. */
export function appealOf(whose: Whose): Step<'appealed'> | undefined {
  const step = last(whose, 'appealed', 'appeal-decided')
  return step?.kind === 'appealed' && penaltyOf(whose) && !isGone(whose) ? step : undefined
}

/** Finds the step that served the penalty in force on the accused. */
export function servingOf(whose: Whose): Step<'penalty-served'> | undefined {
  const served = last(whose, 'penalty-served')
  return isAfter(served, penaltyOf(whose)) ? served : undefined
}

/** Finds the step that reported the current decision to the higher authority. */
export function reportOf(whose: Whose): Step<'reported-up'> | undefined {
  const report = last(whose, 'reported-up')
  const decision = decisionOf(whose)
  return decision && isAfter(report, decision) ? report : undefined
}
