// หนังสือแจ้งมติ: the letter that tells somebody what a committee resolved.
import {resolutionPath} from './resolution.ts'
import type {ResolutionLetterTable} from './tables.ts'

export const resolutionLettersPath = (resolutionId: string): string => `${resolutionPath(resolutionId)}/letters`
export const resolutionLetterPath = ({id, resolutionId}: Pick<ResolutionLetterTable, 'id' | 'resolutionId'>): string =>
  `${resolutionLettersPath(resolutionId)}/${id}`

/** People whom the resolution names or gives a task, and for whom no letter was drafted yet. */
export function listNamesWithoutLetter(
  named: readonly string[],
  letters: readonly Pick<ResolutionLetterTable, 'concerned' | 'addressee'>[],
): string[] {
  const addressed = new Set(letters.flatMap(({concerned, addressee}) => [concerned, addressee]))
  return [...new Set(named)].filter((name) => !addressed.has(name))
}
