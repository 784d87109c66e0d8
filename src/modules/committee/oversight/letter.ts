// Letters of a committee of good governance: advice to an agency, and notice of neglect or corruption (GT-03).
import {projectPath} from './oversight.ts'
import type {OversightLetterTable, OversightVisitTable} from './tables.ts'

/** The possible addressees of a letter. Neglect or corruption must be reported to the governor or to the agency. */
export const oversightAddressees = ['governor', 'agency'] as const

/** The number of a letter that is not signed yet. Every query of sent letters must exclude it. */
export const unsignedLetterNumberPlaceholder = ''

export const isDraftLetter = ({letter}: Pick<OversightLetterTable, 'letter'>): boolean =>
  letter === unsignedLetterNumberPlaceholder

export const oversightLetterPath = ({id, projectId}: Pick<OversightLetterTable, 'id' | 'projectId'>): string =>
  `${projectPath(projectId)}/letters/${id}`

export const letterPrintPath = (letter: Pick<OversightLetterTable, 'id' | 'projectId'>): string =>
  `${oversightLetterPath(letter)}/print`

export const letterDocumentKind = 'oversight-letter'

/**
 * The addressee and the signer's changes from a letter's archived copy. `document` is null if the letter was written
 * outside Mukda and never archived.
 */
export type LetterDocument = {document: {to: string; signerChanges: string | null} | null}

export type LetterWithDocument = OversightLetterTable & LetterDocument

type VisitFinding = Pick<OversightVisitTable, 'id' | 'found'>

/** The visits among these that found neglect or corruption which was not reported yet. */
export const filterVisitsWithUnreportedFindings = <V extends VisitFinding>(
  visits: readonly V[],
  letters: readonly Pick<OversightLetterTable, 'visitId'>[],
): V[] => visits.filter(({id, found}) => found !== 'nothing' && !letters.some(({visitId}) => visitId === id))
