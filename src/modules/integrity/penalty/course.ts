// Where one accused stands once his case is ripe: the decision, what others have ruled on it, and what is left to do.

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

/** Nothing more is decided here: he died, or the matter went elsewhere. A docket that was closed can be opened again. */
export const isGone = (whose: Whose): boolean => isEnd(stateOf(whose)) && stateOf(whose) !== 'final'

/** The penalty that is in force. */
export function penaltyOf(whose: Whose): Step<'penalty-ordered'> | undefined {
  const step = ever(whose, 'penalty-ordered', 'penalty-cancelled').at(-1)
  return step?.kind === 'penalty-ordered' ? step : undefined
}

export const suspensionEnds = ['brought-back', 'discharged', 'penalty-ordered', 'grounds-decided'] as const

/** Of those kinds. Grounds are decided without touching a suspension, unless there are none. */
export const endsSuspension = (step: Step): boolean => step.kind !== 'grounds-decided' || !!step.details.effect

/** The order that keeps him from work. Every decision of his case ends it. */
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

/** What the governor must follow: another penalty, none, or none and new proceedings. */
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

/** The step that carries out the last ruling; null when there is none, or it is carried out. */
export function owedToRuling(whose: Whose): 'penalty-ordered' | 'penalty-cancelled' | 'anew' | null {
  const ruling = lastRuling(whose)
  if (!ruling || isGone(whose) || isAfter(last(whose, 'penalty-ordered', 'closed'), ruling.step)) return null
  if (ruling.penalty !== null) return 'penalty-ordered'
  return penaltyOf(whose) ? 'penalty-cancelled' : ruling.anew ? 'anew' : null
}

type Terms = Pick<Details['penalty-ordered'], 'penalty' | 'cutPercent' | 'cutMonths'>

const rateOf = ({cutPercent, cutMonths}: Terms): number => (cutPercent ?? 0) * (cutMonths ?? 1)

/** Above zero if the first is the heavier. Two cuts or two reductions are compared by what they take. */
export const compareTerms = (one: Terms, other: Terms): number =>
  penalties.indexOf(one.penalty) - penalties.indexOf(other.penalty) || rateOf(one) - rateOf(other)

/** The day of the first order, where a ruling lowers its penalty to this one. A heavier one never counts backwards. */
export function loweredSince(whose: Whose, terms: Terms): Day | undefined {
  const old = penaltyOf(whose)
  const ruling = lastRuling(whose)?.step
  if (!old || !ruling || (ruling.kind === 'appeal-decided' && ruling.details.outcome === 'increased')) return undefined
  return compareTerms(terms, old.details) > 0 ? undefined : (old.details.since ?? old.onDay)
}

/** The latest order, if it begins or ends a cut or a reduction and the payer has not been told. */
export function orderForPayer(whose: Whose): Step | undefined {
  // the order that carries out a ruling comes first
  if (owedToRuling(whose)?.startsWith('penalty')) return undefined
  const orders = ever(whose, 'penalty-ordered', 'penalty-cancelled').slice(-2)
  const touchesPay = orders.some((step) => step.kind === 'penalty-ordered' && step.details.cutAMonth)
  return touchesPay && isAfter(orders.at(-1), ever(whose, 'payer-told').at(-1)) ? orders.at(-1) : undefined
}

/** Whether the governor is to punish or discharge now, by himself or on a resolution. */
export const isRipe = (whose: Whose): boolean =>
  stateOf(whose) === 'resolved' || (awaitsDecision(whose) && !needsResolution(whose))

/** Whoever has left is punished only for a serious offence (s.100). */
export const isSpared = (whose: Whose): boolean => leftOn(whose) !== null && !isSerious(whose)

/** The appeal against the penalty in force that is not decided yet. */
export function appealOf(whose: Whose): Step<'appealed'> | undefined {
  const step = last(whose, 'appealed', 'appeal-decided')
  return step?.kind === 'appealed' && penaltyOf(whose) && !isGone(whose) ? step : undefined
}

/** How the penalty in force reached him. */
export function servingOf(whose: Whose): Step<'penalty-served'> | undefined {
  const served = last(whose, 'penalty-served')
  return isAfter(served, penaltyOf(whose)) ? served : undefined
}

/** The report on the present decision. */
export function reportOf(whose: Whose): Step<'reported-up'> | undefined {
  const report = last(whose, 'reported-up')
  const decision = decisionOf(whose)
  return decision && isAfter(report, decision) ? report : undefined
}
