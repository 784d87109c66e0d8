// Letters of a committee of good governance: advice to an agency, and notice of neglect or corruption (GT-03).
import {z} from 'zod'
import type {Day} from '#thai'
import {choice, optionalText, problemAt, requiredText, thaiDate, withCrossChecks} from '#web/fields'
import type {OversightLetterTable, OversightVisitTable} from './tables.ts'

/** Neglect or corruption must be reported to one of these two. */
export const addressees = ['governor', 'agency'] as const

const version = z.coerce.number().int().catch(0)

/** `notBefore`: the day of the visit that the letter is about. */
export const letterForm = ({today, notBefore}: {today: Day; notBefore: Day | null}) =>
  withCrossChecks(
    z.object({
      addressee: choice(addressees),
      letter: requiredText(255),
      sentOn: thaiDate(),
      text: requiredText(20_000),
      version,
    }),
    ({sentOn}) => dayProblems('sentOn', sentOn, {today, notBefore}, 'oversight.problem.beforeTheVisit'),
  )
export type LetterInput = z.output<ReturnType<typeof letterForm>>

export const answerForm = ({today, notBefore}: {today: Day; notBefore: Day}) =>
  withCrossChecks(
    z.object({answeredOn: thaiDate(), answerLetter: optionalText(255), answer: requiredText(20_000), version}),
    ({answeredOn}) => dayProblems('answeredOn', answeredOn, {today, notBefore}, 'oversight.problem.beforeTheLetter'),
  )
export type AnswerInput = z.output<ReturnType<typeof answerForm>>

function dayProblems(field: string, day: Day | undefined, within: {today: Day; notBefore: Day | null}, early: string) {
  if (day === undefined) return []
  if (day > within.today) return [problemAt(field, 'oversight.problem.notYet')]
  return within.notBefore !== null && day < within.notBefore ? [problemAt(field, early)] : []
}

type Found = Pick<OversightVisitTable, 'id' | 'found'>

/** The visits among these that found neglect or corruption which was not reported yet. */
export const untold = <V extends Found>(
  visits: readonly V[],
  letters: readonly Pick<OversightLetterTable, 'visitId'>[],
): V[] => visits.filter(({id, found}) => found !== 'nothing' && !letters.some(({visitId}) => visitId === id))
