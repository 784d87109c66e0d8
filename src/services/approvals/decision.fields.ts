// What a signer answers, on screen or on paper.
import type {Problem} from '#lib'
import {field, type Versioned} from '#web'
import {choice, optionalText} from '#web/fields'
import {allOutcomes, outcomesOf} from './decision.ts'
import type {DecisionStepTable, Outcome} from './tables.ts'

/** `returnTo` is the place the request is returned to: the proposer (0) or an office before this one. */
export const signatureFields = {
  outcome: field.custom({kind: 'radios', label: 'decision.paper.outcome'}, choice(allOutcomes)),
  returnTo: field.custom(
    {kind: 'radios', label: 'decision.form.returnTo', help: 'decision.form.returnToHelp'},
    optionalText(3),
  ),
  words: field.textarea(4000, {label: 'decision.form.words', help: 'decision.form.wordsHelp', optional: true}),
}

export type Signature = Versioned<typeof signatureFields>

/** These answers need a reason. */
const withReasons: readonly Outcome[] = ['disagree', 'decline', 'reject', 'return']

/** Problems of a signature at this step that the schema cannot find. */
export function signatureProblems(
  {outcome, words: text, returnTo}: Omit<Signature, 'version'>,
  step: Pick<DecisionStepTable, 'kind' | 'place'>,
): Problem[] {
  const problems: Problem[] = []
  if (!outcomesOf(step.kind).some((each) => each === outcome))
    problems.push({field: 'outcome', message: {key: 'form.choiceUnknown'}})
  if (withReasons.includes(outcome) && text === null)
    problems.push({field: 'words', message: {key: 'decision.problem.reason'}})
  const place = Number(returnTo)
  if (outcome === 'return' && (returnTo === null || !Number.isInteger(place) || place < 0 || place >= step.place))
    problems.push({field: 'returnTo', message: {key: 'form.choiceRequired'}})
  return problems
}
