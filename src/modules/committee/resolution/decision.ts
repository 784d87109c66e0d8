// Validates a vote and the wording of its resolution.
import {invalid, type Problem} from '#lib'
import type {AgendaItemTable} from '../tables.ts'
import {insertPenaltyInText, isDisciplinaryPenaltyItem, validatePenaltyChoice} from './penalty.ts'
import type {VoteInput} from './resolution.fields.ts'
import {type ResolutionWording, validateResolutionWording} from './resolution-wording.ts'
import {tallyVote, toVotesByMember, type Vote, type VoteTally} from './vote.ts'

export type VoteDecision = Pick<Vote, 'way' | 'choices'> & {tally: VoteTally; wording: ResolutionWording}

/**
 * Counts the votes of the members who are `present`, and builds the resolution's text. If a disciplinary penalty was
 * approved, it is inserted into that text.
 * @throws Refusal invalid: the votes do not add up, or the text is missing or contradicts the vote
 */
export function buildVoteDecision(item: AgendaItemTable, input: VoteInput, present: readonly string[]): VoteDecision {
  const choices = toVotesByMember(input)
  const counted = tallyVote({...input, choices}, present)
  const wrong = 'problems' in counted ? counted.problems : []
  const problems: Problem[] = wrong.map(({field, key, values = {}}) => ({field, message: {key, values}}))
  const carried = 'tally' in counted && !counted.tally.carried ? 0 : 1
  const hasPenalty = carried === 1 && isDisciplinaryPenaltyItem(item)
  if (input.text === null) problems.push({field: 'text', message: {key: 'form.required', values: {}}})
  else if (hasPenalty) problems.push(...validatePenaltyChoice(input.text, input.penalty))
  if ('problems' in counted || input.text === null || problems.length > 0) throw invalid(problems)
  const text = hasPenalty ? insertPenaltyInText(input.text, input.penalty) : input.text
  const wording = validateResolutionWording({text, carried, instead: input.instead}, item, input.penalty)
  return {way: input.way, choices, tally: counted.tally, wording}
}
