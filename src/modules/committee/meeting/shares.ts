// Calculations that compliance rules about meetings and resolutions can use in their conditions, such as 'half of the
// members'.
import type {RuleFunctionDefinition} from '#core/rules'

/** Calculates a fraction of a number of people, rounded up and at least one. For example, half of seven is four. */
const shareOf: RuleFunctionDefinition = {
  gives: 'int',
  params: {
    of: {from: 'fact', type: 'int'},
    parts: {from: 'parameter', type: 'int'},
    outOf: {from: 'parameter', type: 'int'},
  },
  compute: ({of, parts, outOf}) => Math.max(1, Math.ceil(((of as number) * (parts as number)) / (outOf as number))),
}

const countOf: RuleFunctionDefinition = {
  gives: 'int',
  params: {of: {from: 'fact', type: 'list'}},
  compute: ({of}) => (of as readonly string[]).length,
}

export const meetingRuleFunctions = {shareOf, countOf}
