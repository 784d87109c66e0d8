// The form fields for an approver's response, whether signed on screen or recorded from paper.
import type {Problem} from '#lib'
import {field, type VersionedInput} from '#web'
import {optionalText, requiredChoice} from '#web/fields'
import {allStepOutcomes, listStepOutcomes} from './decision.ts'
import type {DecisionStepTable, StepOutcome} from './tables.ts'

/**
 * The fields of an approver's response. `returnTo` is the step to which a request is returned: 0 for the submitter, or
 * an earlier step's number.
 */
export const signatureFields = {
  outcome: field.custom({kind: 'radios', label: 'decision.paper.outcome'}, requiredChoice(allStepOutcomes)),
  returnTo: field.custom(
    {kind: 'radios', label: 'decision.form.returnTo', help: 'decision.form.returnToHelp'},
    optionalText(3),
  ),
  words: field.textarea(4000, {label: 'decision.form.words', help: 'decision.form.wordsHelp', optional: true}),
}

export type SignatureInput = VersionedInput<typeof signatureFields>

/** The outcomes for which the approver must give a reason. */
const outcomesRequiringReason: readonly StepOutcome[] = ['disagree', 'decline', 'reject', 'return']

/**
 * Validates an approver's response against its step: an allowed outcome, a reason where required, and a valid step to
 * return to.
 */
export function validateSignatureInput(
  {outcome, words: text, returnTo}: Omit<SignatureInput, 'version'>,
  step: Pick<DecisionStepTable, 'kind' | 'place'>,
): Problem[] {
  const problems: Problem[] = []
  if (!listStepOutcomes(step.kind).some((each) => each === outcome))
    problems.push({field: 'outcome', message: {key: 'form.choiceUnknown'}})
  if (outcomesRequiringReason.includes(outcome) && text === null)
    problems.push({field: 'words', message: {key: 'decision.problem.reason'}})
  const place = Number(returnTo)
  if (outcome === 'return' && (returnTo === null || !Number.isInteger(place) || place < 0 || place >= step.place))
    problems.push({field: 'returnTo', message: {key: 'form.choiceRequired'}})
  return problems
}
