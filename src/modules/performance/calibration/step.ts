// How far a round is. Each form waits at one step, and the announcement gives a last day for every step.
import type {Day} from '#thai'
import type {AppraisalRoundTable, AppraisalState} from '../appraisal/tables.ts'

/** At the step 'tell' the result is reviewed and waits for HR. */
export const steps = ['agree', 'score', 'review', 'tell', 'acknowledge'] as const
export type Step = (typeof steps)[number]

/** The steps at which somebody other than HR can be reminded. */
export const remindable = ['agree', 'score', 'review', 'acknowledge'] as const satisfies readonly Step[]

/** Steps that end with a signature on the printed form, and the ability needed to record it. */
export const recordedBy = {review: 'transcribe', acknowledge: 'witness'} as const satisfies Partial<
  Record<Step, string>
>
export type SignedStep = keyof typeof recordedBy

/**
 * The step at which a form waits; null when nothing is left to do. `agreeing`: a share has indicators that are not
 * settled.
 */
export function stepOf(state: AppraisalState, agreeing: boolean): Step | null {
  if (state === 'under-way') return agreeing ? 'agree' : 'score'
  if (state === 'scored' || state === 'forwarded') return 'review'
  if (state === 'reviewed') return 'tell'
  return state === 'told' ? 'acknowledge' : null
}

type Days = Pick<AppraisalRoundTable, 'agreedBy' | 'scoredBy' | 'reviewedBy' | 'acknowledgedBy'>

/** The last day of a step. Results have to be told by the last day for acknowledging them. */
export const dueOn = (step: Step, {agreedBy, scoredBy, reviewedBy, acknowledgedBy}: Days): Day =>
  ({agree: agreedBy, score: scoredBy, review: reviewedBy, tell: acknowledgedBy, acknowledge: acknowledgedBy})[step]

export const isLate = (step: Step, days: Days, today: Day): boolean => today > dueOn(step, days)
