// Letters of a committee of good governance: advice to an agency, and notice of neglect or corruption (GT-03).
import type {OversightLetterTable, OversightVisitTable} from './tables.ts'

/** Neglect or corruption must be reported to one of these two. */
export const addressees = ['governor', 'agency'] as const

type Found = Pick<OversightVisitTable, 'id' | 'found'>

/** The visits among these that found neglect or corruption which was not reported yet. */
export const untold = <V extends Found>(
  visits: readonly V[],
  letters: readonly Pick<OversightLetterTable, 'visitId'>[],
): V[] => visits.filter(({id, found}) => found !== 'nothing' && !letters.some(({visitId}) => visitId === id))
