// Tort liability for the damage stated in a finding. The agency and the Ministry of Finance conduct the case, and the
// auditors track its steps.

import {addDays, addYears, type Day} from '#thai'
import {findingPath} from '../finding/finding.ts'
import type {FindingTable} from '../finding/tables.ts'
import type {StepKind, TortStepTable} from './tables.ts'

export const tortsPath = '/audit/torts'
export const tortPath = (findingId: string): string => `${findingPath(findingId)}/tort`

/**
 * The time limits of a tort case. Each is a setting, `audit.tort.<limit>`, because none has been verified against the
 * text of the law.
 */
export const limitNames = [
  'reportDays',
  'committeeDays',
  'inquiryDays',
  'rulingDays',
  'sendingDays',
  'opinionDays',
  'orderDays',
  'paymentDays',
  'rulingYears',
  'opinionYears',
  'occurredYears',
] as const

export type Limit = (typeof limitNames)[number]
export type Limits = Record<Limit, number>

/** The non-confidential columns of a tort step that has not been withdrawn. */
export type Step = Pick<TortStepTable, 'kind' | 'onDay' | 'outcome' | 'amount' | 'occurredOn' | 'nextDueOn'>

export type Damaged = Pick<FindingTable, 'damage' | 'issuedOn' | 'receivedOn'>

/**
 * The stages of a tort case in order, each with the step types that can complete it. Their labels are the messages
 * `tort.stage.<stage>`.
 */
export const stages = {
  report: ['reported'],
  committee: ['committee'],
  inquiry: ['inquiry'],
  ruling: ['ruling'],
  sending: ['sent', 'exempt'],
  opinion: ['opinion'],
  order: ['order', 'no-liability'],
  payment: ['payment'],
  closing: ['closed'],
} as const satisfies Record<string, readonly StepKind[]>

export type Stage = keyof typeof stages

export const stepKinds: readonly StepKind[] = Object.values(stages).flat()

const after: Record<Exclude<StepKind, 'payment'>, Stage | null> = {
  reported: 'committee',
  committee: 'inquiry',
  inquiry: 'ruling',
  ruling: 'sending',
  sent: 'opinion',
  exempt: 'order',
  opinion: 'order',
  order: 'payment',
  'no-liability': 'closing',
  closed: null,
}

export const hasDamage = ({damage, state}: Pick<FindingTable, 'damage' | 'state'>): boolean =>
  (damage ?? 0) > 0 && state !== 'withdrawn'

export const counting = <S extends Pick<TortStepTable, 'withdrawnReason'>>(steps: readonly S[]): S[] =>
  steps.filter(({withdrawnReason}) => withdrawnReason === null)

const lastOf = (steps: readonly Step[], ...kinds: StepKind[]) => steps.findLast(({kind}) => kinds.includes(kind))

const decisionOf = (steps: readonly Step[]) => lastOf(steps, ...stages.order)

/**
 * Calculates the amounts owed, recovered and outstanding in a tort case. The amount owed comes from the order in force,
 * or else the latest report, ruling or opinion, or else the finding's damage. Nothing is outstanding in a case that was
 * closed before any ruling.
 */
export function moneyOf({damage}: Pick<Damaged, 'damage'>, steps: readonly Step[]) {
  const basis = decisionOf(steps) ?? lastOf(steps, 'reported', 'ruling', 'opinion')
  const recovered = steps.reduce((sum, step) => sum + (step.kind === 'payment' ? (step.amount ?? 0) : 0), 0)
  if (lastOf(steps, 'closed') && (basis?.kind ?? 'reported') === 'reported')
    return {amount: recovered, basis: 'closed' as const, recovered, outstanding: 0}
  const amount = basis ? (basis.amount ?? 0) : (damage ?? 0)
  return {amount, basis: basis?.kind ?? null, recovered, outstanding: Math.max(0, amount - recovered)}
}

/**
 * Returns the step that determines the case's current stage. Ignores payments, and a ministry opinion that arrives
 * after the order and agrees with it.
 */
function reachedIn(steps: readonly Step[]): Step | undefined {
  const last = steps.findLast(({kind}) => kind !== 'payment')
  const decision = decisionOf(steps)
  return last?.kind === 'opinion' && decision && decision.amount === last.amount ? decision : last
}

/** Returns the next stage of a tort case, or null if the case is closed. */
export function nextStage(finding: Pick<Damaged, 'damage'>, steps: readonly Step[]): Stage | null {
  const reached = reachedIn(steps)
  if (!reached || reached.kind === 'payment') return 'report'
  const next = after[reached.kind]
  return next === 'payment' && moneyOf(finding, steps).outstanding === 0 ? 'closing' : next
}

/**
 * Lists the step types that can be recorded now, starting with those of the next stage. Also allowed out of sequence
 * are a payment, a late ministry opinion, an order that precedes that opinion or replaces an earlier order, and an
 * early closing.
 */
export function possibleSteps(finding: Pick<Damaged, 'damage'>, steps: readonly Step[]): StepKind[] {
  const next = nextStage(finding, steps)
  if (next === null) return []
  const sent = lastOf(steps, 'sent') !== undefined
  const besides: [boolean, readonly StepKind[]][] = [
    [steps.length > 0 && moneyOf(finding, steps).outstanding > 0, stages.payment],
    [sent && !lastOf(steps, 'opinion'), stages.opinion],
    [sent || decisionOf(steps) !== undefined, stages.order],
    [true, stages.closing],
  ]
  return [...new Set([...stages[next], ...besides.flatMap(([holds, kinds]) => (holds ? kinds : []))])]
}

export type Limitation = {limit: Limit; from: Day; endsOn: Day}

/** Lists the running limitation periods, earliest end date first. They stop running once an order to pay is made. */
function limitationsOf(steps: readonly Step[], limits: Limits): Limitation[] {
  if (lastOf(steps, 'closed') || decisionOf(steps)?.kind === 'order') return []
  if (reachedIn(steps)?.kind === 'no-liability') return []
  const ruling = lastOf(steps, 'ruling')
  const opinion = lastOf(steps, 'opinion')
  const liable = ruling?.outcome === 'liable'
  const starts: [Limit, Day | null | undefined][] = [
    ['occurredYears', lastOf(steps, 'reported')?.occurredOn],
    ['rulingYears', liable ? ruling.onDay : null],
    ['opinionYears', !liable && opinion?.outcome === 'liable' ? opinion.onDay : null],
  ]
  return starts
    .flatMap(([limit, from]) => (from ? [{limit, from, endsOn: addYears(from, limits[limit])}] : []))
    .sort((one, other) => one.endsOn.localeCompare(other.endsOn))
}

/**
 * A due date in a tort case. `by` names the time limit from which the date is calculated, or is null if a letter set
 * the date.
 */
export type Due = {on: Day; by: Limit | null}

function dueOf(finding: Damaged, steps: readonly Step[], next: Stage | null, limits: Limits): Due | null {
  if (next === null || next === 'closing') return null
  const reached = reachedIn(steps)
  const since = reached ? steps.slice(steps.indexOf(reached)) : []
  const instalment = since.findLast(({kind, nextDueOn}) => kind === 'payment' && nextDueOn !== null)
  const named = (next === 'payment' ? instalment?.nextDueOn : null) ?? reached?.nextDueOn
  if (named) return {on: named, by: null}
  const from = reached?.onDay ?? finding.receivedOn ?? finding.issuedOn
  const by = `${next}Days` as const
  return from === null ? null : {on: addDays(from, limits[by]), by}
}

/**
 * Calculates a tort case's amounts, next stage and due date. The due date is never later than the end of a limitation
 * period.
 */
export function standingOf(finding: Damaged, steps: readonly Step[], limits: Limits) {
  const next = nextStage(finding, steps)
  const limitations = limitationsOf(steps, limits)
  const [first] = limitations
  const usual = dueOf(finding, steps, next, limits)
  const due = first && (!usual || first.endsOn < usual.on) ? {on: first.endsOn, by: first.limit} : usual
  return {...moneyOf(finding, steps), next, due, limitations}
}

export type Standing = ReturnType<typeof standingOf>
