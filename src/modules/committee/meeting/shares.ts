// The calculated terms that compliance rules about meetings and resolutions can use.
import type {Term} from '#core/rules'

/** Calculates a fraction of a number of people, rounded up and at least one. For example, half of seven is four. */
const shareOf: Term = {
  gives: 'int',
  params: {
    of: {from: 'fact', type: 'int'},
    parts: {from: 'parameter', type: 'int'},
    outOf: {from: 'parameter', type: 'int'},
  },
  compute: ({of, parts, outOf}) => Math.max(1, Math.ceil(((of as number) * (parts as number)) / (outOf as number))),
}

const countOf: Term = {
  gives: 'int',
  params: {of: {from: 'fact', type: 'list'}},
  compute: ({of}) => (of as readonly string[]).length,
}

export const meetingTerms = {shareOf, countOf}
