// The fields of each type of tort step, and their validation.
import type {Problem} from '#lib'
import type {Day} from '#thai'
import {problemAt} from '#web/fields'
import type {StepKind, TortStepTable} from './tables.ts'
import {moneyOf, type Step} from './tort.ts'

export const outcomes = ['liable', 'not-liable'] as const

export type Part = 'letter' | 'occurredOn' | 'outcome' | 'amount' | 'persons' | 'nextDueOn' | 'words'
export type StepInput = Pick<TortStepTable, 'onDay' | Part>

/** The fields of each type of step, besides its date and files. True means required, and false means optional. */
export const fieldsOfStep: Record<StepKind, Partial<Record<Part, boolean>>> = {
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

/** The active (not withdrawn) steps before and after the step being validated. */
type Around = {before: readonly Step[]; later: readonly Step[]; today: Day}

export function aroundStep(taken: readonly Step[], step: Step, today: Day): Around {
  const at = taken.indexOf(step)
  return {before: taken.slice(0, at), later: taken.slice(at + 1), today}
}

type TortStepValues = Partial<StepInput>

export const stepProblems = (kind: StepKind, input: TortStepValues, around: Around): Problem[] => [
  ...dayProblems(kind, input, around),
  ...amountProblems(kind, input, around),
]

const wrong = (holds: unknown, field: string, key: string, values?: Record<string, string | number>): Problem[] =>
  holds ? [problemAt(field, `tort.problem.${key}`, values)] : []

/**
 * Validates a step's dates. Steps must be in date order, except that a payment may fall anywhere between the damage
 * report and the closing of the case.
 */
function dayProblems(
  kind: StepKind,
  {onDay, occurredOn, nextDueOn}: TortStepValues,
  {before, later, today}: Around,
): Problem[] {
  if (onDay === undefined) return []
  const bound = ({kind: other}: Step) =>
    [kind, other].some((each) => each === 'reported' || each === 'closed') || ![kind, other].includes('payment')
  const days = (steps: readonly Step[]) =>
    steps
      .filter(bound)
      .map((step) => step.onDay)
      .sort()
  const earliest = days(before).at(-1) ?? onDay
  const latest = days(later).at(0) ?? onDay
  return [
    ...(onDay > today ? [problemAt('onDay', 'audit.problem.notYet')] : []),
    ...wrong(onDay < earliest, 'onDay', 'beforeStep', {day: earliest}),
    ...wrong(onDay > latest, 'onDay', 'afterStep', {day: latest}),
    ...wrong(occurredOn && occurredOn > onDay, 'occurredOn', 'occurredLater'),
    ...wrong(nextDueOn && nextDueOn < onDay, 'nextDueOn', 'dueEarlier'),
  ]
}

function amountProblems(
  kind: StepKind,
  {outcome, amount, persons}: TortStepValues,
  {before, later}: Around,
): Problem[] {
  // A payment is limited by the amount owed at its time or the amount owed now, whichever is greater.
  const then = moneyOf({damage: null}, before)
  const now = moneyOf({damage: null}, [...before, ...later])
  const most = Math.max(0, Math.max(then.amount, now.amount) - now.recovered)
  return [
    ...wrong(kind === 'payment' && amount && amount > most, 'amount', 'paidMore', {amount: most}),
    ...wrong(outcome === 'liable' && amount === null, 'amount', 'amountNeeded'),
    ...wrong(outcome === 'liable' && persons === null, 'persons', 'personsNeeded'),
    ...wrong(outcome === 'not-liable' && amount, 'amount', 'nobodyLiable'),
  ]
}
