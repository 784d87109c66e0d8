// Validates a vote and the wording of its resolution.
import {invalid, type Problem} from '#lib'
import type {AgendaItemTable} from '../tables.ts'
import {checkedWording, type Wording} from './decided.ts'
import {decidesPenalty, penaltyProblems, withPenalty} from './penalty.ts'
import type {VoteInput} from './resolution.fields.ts'
import {choicesIn, type Tally, tallyOf, type Vote} from './vote.ts'

export type Decision = Pick<Vote, 'way' | 'choices'> & {tally: Tally; wording: Wording}

/**
 * Counts the vote of the members who are `present`, and writes a chosen penalty into the wording.
 * @throws Refusal invalid: the votes do not add up, or the wording is missing or contradicts the vote
 */
export function checkedDecision(item: AgendaItemTable, input: VoteInput, present: readonly string[]): Decision {
  const choices = choicesIn(input)
  const counted = tallyOf({...input, choices}, present)
  const wrong = 'problems' in counted ? counted.problems : []
  const problems: Problem[] = wrong.map(({field, key, values = {}}) => ({field, message: {key, values}}))
  const carried = 'tally' in counted && !counted.tally.carried ? 0 : 1
  const hasPenalty = carried === 1 && decidesPenalty(item)
  if (input.text === null) problems.push({field: 'text', message: {key: 'form.required', values: {}}})
  else if (hasPenalty) problems.push(...penaltyProblems(input.text, input.penalty))
  if ('problems' in counted || input.text === null || problems.length > 0) throw invalid(problems)
  const text = hasPenalty ? withPenalty(input.text, input.penalty) : input.text
  const wording = checkedWording({text, carried, instead: input.instead}, item, input.penalty)
  return {way: input.way, choices, tally: counted.tally, wording}
}
