// The steps of an appraisal round. Each unfinished appraisal is pending at one step, and the round's announcement sets
// a deadline for every step.
import type {Day} from '#thai'
import type {AppraisalRoundTable, AppraisalState} from '../appraisal/tables.ts'

/** The steps of an appraisal, in order. At 'tell', the result is reviewed and waits for HR to release it. */
export const appraisalSteps = ['agree', 'score', 'review', 'tell', 'acknowledge'] as const
export type AppraisalStep = (typeof appraisalSteps)[number]

/**
 * The appraisal steps for which a reminder can be sent. Releasing the result (`tell`) is excluded, because HR does that
 * step itself.
 */
export const remindableAppraisalSteps = [
  'agree',
  'score',
  'review',
  'acknowledge',
] as const satisfies readonly AppraisalStep[]

/**
 * Maps each appraisal step that can be signed on the printed form to the permission needed to enter that signature in
 * Mukda.
 */
export const paperSignaturePermissions = {review: 'transcribe', acknowledge: 'witness'} as const satisfies Partial<
  Record<AppraisalStep, string>
>
export type SignedAppraisalStep = keyof typeof paperSignaturePermissions

/**
 * Returns the step at which an appraisal is pending, or null if it is complete. `agreeing` is true if a segment's
 * indicators are not yet agreed.
 */
export function getPendingAppraisalStep(state: AppraisalState, agreeing: boolean): AppraisalStep | null {
  if (state === 'under-way') return agreeing ? 'agree' : 'score'
  if (state === 'scored' || state === 'forwarded') return 'review'
  if (state === 'reviewed') return 'tell'
  return state === 'told' ? 'acknowledge' : null
}

type RoundDeadlines = Pick<AppraisalRoundTable, 'agreedBy' | 'scoredBy' | 'reviewedBy' | 'acknowledgedBy'>

/** Returns a step's due date. Results must be released by the deadline for acknowledging them. */
export const getAppraisalStepDueDate = (
  step: AppraisalStep,
  {agreedBy, scoredBy, reviewedBy, acknowledgedBy}: RoundDeadlines,
): Day =>
  ({agree: agreedBy, score: scoredBy, review: reviewedBy, tell: acknowledgedBy, acknowledge: acknowledgedBy})[step]

export const isAppraisalStepOverdue = (step: AppraisalStep, days: RoundDeadlines, today: Day): boolean =>
  today > getAppraisalStepDueDate(step, days)
