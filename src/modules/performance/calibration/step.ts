// The steps of an appraisal round. Each unfinished appraisal is pending at one step, and the round's announcement sets
// a deadline for every step.
import type {Day} from '#thai'
import type {AppraisalRoundTable, AppraisalState} from '../appraisal/tables.ts'

/** The steps of an appraisal, in order. At 'tell', the result is reviewed and waits for HR to release it. */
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
 * Returns the step at which an appraisal is pending, or null if it is complete. `agreeing` is true if a segment's
 * indicators are not yet agreed.
 */
export function stepOf(state: AppraisalState, agreeing: boolean): Step | null {
  if (state === 'under-way') return agreeing ? 'agree' : 'score'
  if (state === 'scored' || state === 'forwarded') return 'review'
  if (state === 'reviewed') return 'tell'
  return state === 'told' ? 'acknowledge' : null
}

type Days = Pick<AppraisalRoundTable, 'agreedBy' | 'scoredBy' | 'reviewedBy' | 'acknowledgedBy'>

/** Returns a step's due date. Results must be released by the deadline for acknowledging them. */
export const dueOn = (step: Step, {agreedBy, scoredBy, reviewedBy, acknowledgedBy}: Days): Day =>
  ({agree: agreedBy, score: scoredBy, review: reviewedBy, tell: acknowledgedBy, acknowledge: acknowledgedBy})[step]

export const isLate = (step: Step, days: Days, today: Day): boolean => today > dueOn(step, days)
