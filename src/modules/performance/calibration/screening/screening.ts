// The screening committee of a round, its opinions, and the decisions on its objections.
import type {AppraisalState} from '../../appraisal/tables.ts'
import {roundPath} from '../../round/round.ts'

/** The statuses in which an appraisal can be screened: scored, but not yet released. */
export const screenableAppraisalStates: readonly AppraisalState[] = ['scored', 'forwarded', 'reviewed']

/** The key of the screening committee type in `rules/parameters/committee-kinds.json`. */
export const screeningCommitteeKind = 'screening'

export const screeningPath = (roundId: string): string => `${roundPath(roundId)}/screening`
export const roundScreeningPath = (roundId: string): string => `${screeningPath(roundId)}/result`
export const screeningOpinionsPath = (roundId: string): string => `${roundPath(roundId)}/opinions`
export const screeningAnswerPath = (roundId: string, id: string): string =>
  `${screeningOpinionsPath(roundId)}/${id}/answer`

/**
 * The possible decisions on an objection. With 'kept' the score stands; with 'reconsidered' the appraiser must score
 * again.
 */
export const screeningObjectionAnswers = ['kept', 'reconsidered'] as const
