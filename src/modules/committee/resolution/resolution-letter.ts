// หนังสือแจ้งมติ: the letter that tells somebody what a committee resolved.
import {z} from 'zod'
import type {Day} from '#thai'
import {optionalText, optionalThaiDate, problemAt, requiredText, withCrossChecks} from '#web/fields'
import {resolutionPath} from './resolution.ts'
import type {ResolutionLetterTable} from './tables.ts'

export const lettersPath = (resolutionId: string): string => `${resolutionPath(resolutionId)}/letters`
export const letterPath = ({id, resolutionId}: Pick<ResolutionLetterTable, 'id' | 'resolutionId'>): string =>
  `${lettersPath(resolutionId)}/${id}`

/** Number and date are entered together, when the letter is sent. */
export const letterForm = ({today, resolvedOn}: {today: Day; resolvedOn: Day}) =>
  withCrossChecks(
    z.object({
      concerned: optionalText(255),
      addressee: requiredText(255),
      letter: optionalText(120),
      sentOn: optionalThaiDate(),
      enclosure: optionalText(2000),
      text: requiredText(20_000),
      signer: requiredText(240),
      reason: optionalText(2000),
      version: z.coerce.number().int().catch(0),
    }),
    ({letter, sentOn}) => [
      ...(letter === null && sentOn ? [problemAt('letter', 'resolutionLetter.problem.noNumber')] : []),
      ...(letter && sentOn === null ? [problemAt('sentOn', 'resolutionLetter.problem.noDay')] : []),
      ...(sentOn && sentOn > today ? [problemAt('sentOn', 'resolutionLetter.problem.notYet')] : []),
      ...(sentOn && sentOn < resolvedOn
        ? [problemAt('sentOn', 'resolutionLetter.problem.beforeIt', {day: resolvedOn})]
        : []),
    ],
  )
export type LetterInput = z.output<ReturnType<typeof letterForm>>

/** People whom the resolution names or gives a task, and for whom no letter was drafted yet. */
export function untoldOf(
  named: readonly string[],
  letters: readonly Pick<ResolutionLetterTable, 'concerned' | 'addressee'>[],
): string[] {
  const told = new Set(letters.flatMap(({concerned, addressee}) => [concerned, addressee]))
  return [...new Set(named)].filter((name) => !told.has(name))
}
