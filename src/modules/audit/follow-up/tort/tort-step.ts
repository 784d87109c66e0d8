// The fields of each type of tort step, and their validation.
import type {Problem} from '#lib'
import type {Day} from '#thai'
import {buildFieldError} from '#web/fields'
import type {TortStepKind, TortStepTable} from './tables.ts'
import {tortCaseInvariant} from './tort.invariants.ts'

export const tortOutcomes = ['liable', 'not-liable'] as const

export type TortStepField = 'letter' | 'occurredOn' | 'outcome' | 'amount' | 'persons' | 'nextDueOn' | 'words'
export type TortStepInput = Pick<TortStepTable, 'onDay' | TortStepField>

/** The fields of each type of step, besides its date and files. True means required, and false means optional. */
export const tortFieldsByStepKind: Record<TortStepKind, Partial<Record<TortStepField, boolean>>> = {
  reported: {letter: true, amount: true, occurredOn: false, nextDueOn: false, words: false},
  committee: {letter: true, nextDueOn: false, words: false},
  inquiry: {letter: true, persons: false, nextDueOn: false, words: false},
  ruling: {letter: true, outcome: true, amount: false, persons: false, nextDueOn: false, words: false},
  sent: {letter: true, nextDueOn: false, words: false},
  exempt: {letter: false, nextDueOn: false, words: true},
  opinion: {letter: true, outcome: true, amount: false, persons: false, nextDueOn: false, words: false},
  order: {letter: true, amount: true, persons: true, nextDueOn: false, words: false},
  'no-liability': {letter: true, words: false},
  payment: {letter: true, amount: true, persons: false, nextDueOn: false, words: false},
  closed: {letter: false, words: true},
}

type TortStepValues = Partial<TortStepInput>

const problemIf = (holds: unknown, field: string, key: string): Problem[] =>
  holds ? [buildFieldError(field, `tort.problem.${key}`)] : []

/** Validates that a ruling or opinion has an amount and persons only if it finds somebody liable. */
export const validateTortOutcome = ({outcome, amount, persons}: TortStepValues): Problem[] => [
  ...problemIf(outcome === 'liable' && amount === null, 'amount', 'amountNeeded'),
  ...problemIf(outcome === 'liable' && persons === null, 'persons', 'personsNeeded'),
  ...problemIf(outcome === 'not-liable' && amount, 'amount', 'nobodyLiable'),
]

/** Lists the errors in a new step, or in the correction of the step with that `id`. `steps` are the case's active steps. */
export function validateTortStep(
  {id = '', kind}: {id?: string; kind: TortStepKind},
  input: TortStepValues,
  steps: readonly TortStepTable[],
  today: Day,
): Problem[] {
  const stored = steps.find((each) => each.id === id)
  const {onDay = stored?.onDay ?? today, amount = stored?.amount ?? null, outcome = null} = input
  const {occurredOn = null, nextDueOn = null} = input.onDay ? input : {}
  const step = {id, kind, onDay, amount, outcome, occurredOn, nextDueOn}
  const changed = stored ? steps.map((each) => (each === stored ? step : each)) : [...steps, step]
  return [...tortCaseInvariant.listProblems(today, {steps: changed}, {steps}), ...validateTortOutcome(input)]
}
