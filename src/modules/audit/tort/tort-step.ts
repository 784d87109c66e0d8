// What is recorded of each kind of step, and what its form accepts.
import {z} from 'zod'
import type {Problem} from '#lib'
import type {Day} from '#thai'
import {
  baht,
  choice,
  optionalBaht,
  optionalText,
  optionalThaiDate,
  problemAt,
  requiredText,
  thaiDate,
  withCrossChecks,
} from '#web/fields'
import type {StepKind, TortStepTable} from './tables.ts'
import {moneyOf, type Step} from './tort.ts'

export const outcomes = ['liable', 'not-liable'] as const

export type Part = 'letter' | 'occurredOn' | 'outcome' | 'amount' | 'persons' | 'nextDueOn' | 'words'
export type StepInput = Pick<TortStepTable, 'onDay' | Part>

/** Besides its day and files, in the order of the form. True: it is required. */
export const partsOf: Record<StepKind, Partial<Record<Part, boolean>>> = {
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

export const longest = {letter: 120, persons: 2000, words: 4000} as const

/** The steps that count, before and after the one in the form. */
export type Around = {before: readonly Step[]; later: readonly Step[]; today: Day}

/** The form of a step. What its kind does not have is null. */
export function stepInput(kind: StepKind, around: Around): z.ZodType<StepInput> {
  const parts = partsOf[kind]
  const none = z
    .unknown()
    .optional()
    .transform(() => null)
  const of = <A, B>(part: Part, required: A, optional: B) => {
    if (parts[part] === undefined) return none
    return parts[part] ? required : optional
  }
  const text = (part: keyof typeof longest) => of(part, requiredText(longest[part]), optionalText(longest[part]))
  const schema = z.object({
    onDay: thaiDate(),
    letter: text('letter'),
    outcome: of('outcome', choice(outcomes), none),
    amount: of('amount', baht(), optionalBaht()),
    occurredOn: of('occurredOn', thaiDate(), optionalThaiDate()),
    persons: text('persons'),
    nextDueOn: of('nextDueOn', thaiDate(), optionalThaiDate()),
    words: text('words'),
  })
  return withCrossChecks(schema, (input) => [
    ...dayProblems(kind, input, around),
    ...amountProblems(kind, input, around),
  ])
}

type TortStepValues = Partial<StepInput>

const wrong = (holds: unknown, field: string, key: string, values?: Record<string, string | number>): Problem[] =>
  holds ? [problemAt(field, `tort.problem.${key}`, values)] : []

/** Steps follow each other in time. A payment only lies between the report and the closing. */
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
  // a payment is measured against what was owed at its time, or is owed now if that is more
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

export const seenVersion = z.object({version: z.coerce.number().int().catch(0)})
export const withReason = seenVersion.extend({reason: requiredText(2000)})
export const handover = withReason.extend({auditorId: requiredText(26)})
