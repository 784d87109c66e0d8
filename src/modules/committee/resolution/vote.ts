// Counts a vote and says whether it was carried (s.82).
import {isMotionCarried, isTiedVote, type MotionVotes} from '../meeting/procedure.ts'

export const voteMethods = ['assent', 'show', 'by-name', 'secret'] as const
export type VoteMethod = (typeof voteMethods)[number]
export type VoteChoice = 'for' | 'against' | 'abstain'

/** A vote as entered. `for` and `against` are the totals. In a roll-call vote, `choices` holds each member's vote. */
export type Vote = {
  way: VoteMethod
  for: number | null
  against: number | null
  abstained?: number | null
  casting: 'for' | 'against' | null
  choices: ReadonlyMap<string, VoteChoice | null>
}

/** Converts the voting form's rows to a map from member ID to that member's vote. */
export const toVotesByMember = ({
  choices,
}: {
  choices: readonly {key: string; choice: VoteChoice | null}[]
}): Vote['choices'] => new Map(choices.map(({key, choice}) => [key, choice]))

export type VoteTally = MotionVotes & {abstained: number; carried: boolean}

/** A validation error in a vote count, with the form's `field` and the message `key`. */
export type VoteProblem = {field: string; key: string; values?: Record<string, number>}

/** Counts the votes of the members present. Abstentions that are not stated are the remainder. */
export function tallyVote(vote: Vote, present: readonly string[]): {tally: VoteTally} | {problems: VoteProblem[]} {
  if (vote.way === 'assent') return {tally: {for: 0, against: 0, casting: null, abstained: 0, carried: true}}
  if (vote.way === 'by-name') {
    const silent = present.filter((id) => !vote.choices.get(id))
    if (silent.length > 0) return {problems: silent.map((id) => ({field: `choice-${id}`, key: 'form.choiceRequired'}))}
    const votesOf = (choice: VoteChoice) => present.filter((id) => vote.choices.get(id) === choice).length
    return tallyTotals(votesOf('for'), votesOf('against'), vote.casting, present.length)
  }
  const missing = (['for', 'against'] as const).filter((side) => vote[side] === null)
  if (missing.length > 0) return {problems: missing.map((side) => ({field: side, key: 'form.required'}))}
  const votes = (vote.for ?? 0) + (vote.against ?? 0) + (vote.abstained ?? 0)
  if (typeof vote.abstained === 'number' && votes !== present.length)
    return {
      problems: [{field: 'abstained', key: 'resolution.problem.otherTotal', values: {votes, present: present.length}}],
    }
  return tallyTotals(vote.for ?? 0, vote.against ?? 0, vote.casting, present.length)
}

function tallyTotals(pro: number, against: number, casting: MotionVotes['casting'], present: number) {
  const votes = pro + against
  const problem = (field: string, key: string, values?: Record<string, number>) => ({
    problems: [{field, key, ...(values ? {values} : {})}],
  })
  if (votes > present) return problem('for', 'resolution.problem.moreVotes', {votes, present})
  if (votes === 0) return problem('for', 'resolution.problem.nobodyVoted')
  const tie = isTiedVote({for: pro, against})
  if (tie && casting === null) return problem('casting', 'resolution.problem.tie', {votes: pro})
  if (!tie && casting !== null) return problem('casting', 'resolution.problem.noTie')
  const count = {for: pro, against, casting}
  return {tally: {...count, abstained: present - votes, carried: isMotionCarried(count)}}
}
