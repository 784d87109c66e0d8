// The screening committee of a round, its opinions, and the decisions on its objections.
import type {AppraisalState} from '../../appraisal/tables.ts'
import {roundPath} from '../../round/round.ts'

/** The statuses in which an appraisal can be screened: scored, but not yet released. */
export const underScreening: readonly AppraisalState[] = ['scored', 'forwarded', 'reviewed']

/** The key of the screening committee type in `rules/parameters/committee-kinds.json`. */
export const screeningKind = 'screening'

export const screeningPath = (roundId: string): string => `${roundPath(roundId)}/screening`
export const roundScreeningPath = (roundId: string): string => `${screeningPath(roundId)}/result`
export const opinionsPath = (roundId: string): string => `${roundPath(roundId)}/opinions`
export const answerPath = (roundId: string, id: string): string => `${opinionsPath(roundId)}/${id}/answer`

/**
 * The possible decisions on an objection. With 'kept' the score stands; with 'reconsidered' the appraiser must score
 * again.
 */
export const answers = ['kept', 'reconsidered'] as const
