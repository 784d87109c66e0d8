// Tort liability for a finding's damage. The agency and the Ministry of Finance take the steps; the auditors follow them.

import {addDays, addYears, type Day} from '#thai'
import {findingPath} from '../finding/finding.ts'
import type {FindingTable} from '../finding/tables.ts'
import type {StepKind, TortStepTable} from './tables.ts'

export const tortsPath = '/audit/torts'
export const tortPath = (findingId: string): string => `${findingPath(findingId)}/tort`

/** The time limits, which are all settings `audit.tort.<limit>`: none of them was read in the law. */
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

/** A step that counts, without what is confidential. */
export type Step = Pick<TortStepTable, 'kind' | 'onDay' | 'outcome' | 'amount' | 'occurredOn' | 'nextDueOn'>

export type Damaged = Pick<FindingTable, 'damage' | 'issuedOn' | 'receivedOn'>

/** The stages of a case in order, each with the steps of which one completes it. Words `tort.stage.<stage>`. */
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
 * `amount` is that of the order in force; before it, of the latest who judged it; before them, the damage. A case that
 * was closed before anybody judged it leaves nothing owed.
 */
export function moneyOf({damage}: Pick<Damaged, 'damage'>, steps: readonly Step[]) {
  const basis = decisionOf(steps) ?? lastOf(steps, 'reported', 'ruling', 'opinion')
  const recovered = steps.reduce((sum, step) => sum + (step.kind === 'payment' ? (step.amount ?? 0) : 0), 0)
  if (lastOf(steps, 'closed') && (basis?.kind ?? 'reported') === 'reported')
    return {amount: recovered, basis: 'closed' as const, recovered, outstanding: 0}
  const amount = basis ? (basis.amount ?? 0) : (damage ?? 0)
  return {amount, basis: basis?.kind ?? null, recovered, outstanding: Math.max(0, amount - recovered)}
}

/** The step the case rests on. Payments move nothing, nor does a late opinion that agrees with the order. */
function reachedIn(steps: readonly Step[]): Step | undefined {
  const last = steps.findLast(({kind}) => kind !== 'payment')
  const decision = decisionOf(steps)
  return last?.kind === 'opinion' && decision && decision.amount === last.amount ? decision : last
}

/** What comes next. Null once the case is closed. */
export function nextStage(finding: Pick<Damaged, 'damage'>, steps: readonly Step[]): Stage | null {
  const reached = reachedIn(steps)
  if (!reached || reached.kind === 'payment') return 'report'
  const next = after[reached.kind]
  return next === 'payment' && moneyOf(finding, steps).outstanding === 0 ? 'closing' : next
}

/**
 * The steps that can be recorded now, those of the next stage first. Money may come at any time; an order need not wait
 * for the ministry, and can be replaced; a case can end early.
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

/** The limitation periods that run, the one that ends first at the front. They stop with the order. */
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

/** `by`: the setting from which the day follows, or null where a letter set it. */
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

/** Where a case stands: its money, what is next and by when. Nothing is due later than a limitation period ends. */
export function standingOf(finding: Damaged, steps: readonly Step[], limits: Limits) {
  const next = nextStage(finding, steps)
  const limitations = limitationsOf(steps, limits)
  const [first] = limitations
  const usual = dueOf(finding, steps, next, limits)
  const due = first && (!usual || first.endsOn < usual.on) ? {on: first.endsOn, by: first.limit} : usual
  return {...moneyOf(finding, steps), next, due, limitations}
}

export type Standing = ReturnType<typeof standingOf>
