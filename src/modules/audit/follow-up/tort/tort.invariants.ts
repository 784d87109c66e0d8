import {defineInvariant, type Violation} from '#core'
import type {Day} from '#thai'
import {loadActiveStepsOfCases} from './tort.store.ts'
import {calculateTortAmounts, type TortStepSummary} from './tort.ts'

type Step = TortStepSummary & {id: string}

/** A payment may fall anywhere between the damage report and the closing of the case. All other steps are in order. */
const mustBeInOrder = (...kinds: Step['kind'][]): boolean =>
  kinds.includes('reported') || kinds.includes('closed') || !kinds.includes('payment')

function checkDates({id: key, kind, onDay, occurredOn, nextDueOn}: Step, before: readonly Step[], today: Day) {
  const earlier = before.filter((each) => mustBeInOrder(kind, each.kind)).map((each) => each.onDay)
  const day = earlier.sort().at(-1) ?? onDay
  const found: [unknown, string, Violation['message']][] = [
    [onDay > today, 'onDay', {key: 'audit.problem.notYet'}],
    [onDay < day, 'onDay', {key: 'tort.problem.beforeStep', values: {day, laterDay: onDay}}],
    [occurredOn && occurredOn > onDay, 'occurredOn', {key: 'tort.problem.occurredLater'}],
    [nextDueOn && nextDueOn < onDay, 'nextDueOn', {key: 'tort.problem.dueEarlier'}],
  ]
  return found.flatMap(([holds, field, message]): Violation[] => (holds ? [{field, key, message}] : []))
}

/**
 * A later ruling can change the amount owed. A payment is therefore checked against the greater of the amount owed when
 * it was made and the amount owed now, less the earlier payments.
 */
function checkPayment({id: key, kind, amount}: Step, before: readonly Step[], all: readonly Step[]): Violation[] {
  if (kind !== 'payment') return []
  const then = calculateTortAmounts({damage: null}, before)
  const now = calculateTortAmounts(
    {damage: null},
    all.filter((each) => each.kind !== 'closed'),
  )
  const maxPayment = Math.max(0, Math.max(then.amount, now.amount) - then.recovered)
  const size = (amount ?? 0) - maxPayment
  const message = {key: 'tort.problem.paidMore', values: {amount: maxPayment, paid: amount ?? 0}}
  return size > 0 ? [{field: 'amount', key, message, size}] : []
}

/** The steps of a tort case are in the order of their dates, and its payments are within the amount owed. */
export const tortCaseInvariant = defineInvariant({
  name: 'audit.tort',
  record: 'TortCase',
  table: 'tortCase',
  correctedBy: 'edit',
  load: loadActiveStepsOfCases,
  check: ({steps}: {steps: readonly Step[]}, today) =>
    steps.flatMap((step, at) => [
      ...checkDates(step, steps.slice(0, at), today),
      ...checkPayment(step, steps.slice(0, at), steps),
    ]),
})
