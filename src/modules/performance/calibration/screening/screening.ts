// The screening committee of a round, its opinions, and the decisions on its objections.
import type {AppraisalState} from '../../appraisal/tables.ts'
import {roundPath} from '../../round/round.ts'

/** Forms that are scored but not told. */
export const underScreening: readonly AppraisalState[] = ['scored', 'forwarded', 'reviewed']

/** The kind's name in `rules/parameters/committee-kinds.json`. */
export const screeningKind = 'screening'

export const screeningPath = (roundId: string): string => `${roundPath(roundId)}/screening`
export const roundScreeningPath = (roundId: string): string => `${screeningPath(roundId)}/result`
export const opinionsPath = (roundId: string): string => `${roundPath(roundId)}/opinions`
export const answerPath = (roundId: string, id: string): string => `${opinionsPath(roundId)}/${id}/answer`

/** 'kept': the score stands. 'reconsidered': the assessor has to look at it again. */
export const answers = ['kept', 'reconsidered'] as const
