// Tort liability for the damage stated in a finding. The agency and the Ministry of Finance conduct the case, and the
// auditors track its steps.

import {addDays, addYears, type Day} from '#thai'
import {findingPath} from '../finding/finding.ts'
import type {FindingTable} from '../finding/tables.ts'
import type {TortStepKind, TortStepTable} from './tables.ts'

export const tortsPath = '/audit/torts'
export const tortPath = (findingId: string): string => `${findingPath(findingId)}/tort`

/**
 * The time limits of a tort case. Each is a setting, `audit.tort.<limit>`, because none has been verified against the
 * text of the law.
 */
export const tortTimeLimitNames = [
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

export type TortTimeLimitName = (typeof tortTimeLimitNames)[number]
export type TortTimeLimits = Record<TortTimeLimitName, number>

/** The non-confidential columns of a tort step that has not been withdrawn. */
export type TortStepSummary = Pick<TortStepTable, 'kind' | 'onDay' | 'outcome' | 'amount' | 'occurredOn' | 'nextDueOn'>

export type FindingDamage = Pick<FindingTable, 'damage' | 'issuedOn' | 'receivedOn'>

/**
 * The stages of a tort case in order, each with the step types that can complete it. Their labels are the messages
 * `tort.stage.<stage>`.
 */
export const tortStages = {
  report: ['reported'],
  committee: ['committee'],
  inquiry: ['inquiry'],
  ruling: ['ruling'],
  sending: ['sent', 'exempt'],
  opinion: ['opinion'],
  order: ['order', 'no-liability'],
  payment: ['payment'],
  closing: ['closed'],
} as const satisfies Record<string, readonly TortStepKind[]>

export type TortStage = keyof typeof tortStages

export const tortStepKinds: readonly TortStepKind[] = Object.values(tortStages).flat()

const stageAfterStep: Record<Exclude<TortStepKind, 'payment'>, TortStage | null> = {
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

export const activeTortSteps = <S extends Pick<TortStepTable, 'withdrawnReason'>>(steps: readonly S[]): S[] =>
  steps.filter(({withdrawnReason}) => withdrawnReason === null)

const findLastStep = (steps: readonly TortStepSummary[], ...kinds: TortStepKind[]) =>
  steps.findLast(({kind}) => kinds.includes(kind))

const findLastDecision = (steps: readonly TortStepSummary[]) => findLastStep(steps, ...tortStages.order)

/**
 * Calculates the amounts owed, recovered and outstanding in a tort (liability for damage) case. The amount owed is
 * taken from the order in force. Without an order, it comes from the latest report, ruling or opinion, and failing that
 * from the damage stated in the finding. Nothing is outstanding if the case was closed before any ruling.
 */
export function calculateTortAmounts({damage}: Pick<FindingDamage, 'damage'>, steps: readonly TortStepSummary[]) {
  const basis = findLastDecision(steps) ?? findLastStep(steps, 'reported', 'ruling', 'opinion')
  const recovered = steps.reduce((sum, step) => sum + (step.kind === 'payment' ? (step.amount ?? 0) : 0), 0)
  if (findLastStep(steps, 'closed') && (basis?.kind ?? 'reported') === 'reported')
    return {amount: recovered, basis: 'closed' as const, recovered, outstanding: 0}
  const amount = basis ? (basis.amount ?? 0) : (damage ?? 0)
  return {amount, basis: basis?.kind ?? null, recovered, outstanding: Math.max(0, amount - recovered)}
}

/**
 * Returns the step that determines the case's current stage. Ignores payments, and a ministry opinion that arrives
 * after the order and agrees with it.
 */
function findCurrentStep(steps: readonly TortStepSummary[]): TortStepSummary | undefined {
  const last = steps.findLast(({kind}) => kind !== 'payment')
  const decision = findLastDecision(steps)
  return last?.kind === 'opinion' && decision && decision.amount === last.amount ? decision : last
}

/** Returns the next stage of a tort case, or null if the case is closed. */
export function nextTortStage(
  finding: Pick<FindingDamage, 'damage'>,
  steps: readonly TortStepSummary[],
): TortStage | null {
  const reached = findCurrentStep(steps)
  if (!reached || reached.kind === 'payment') return 'report'
  const next = stageAfterStep[reached.kind]
  return next === 'payment' && calculateTortAmounts(finding, steps).outstanding === 0 ? 'closing' : next
}

/**
 * Lists the types of step that can be recorded in a tort case now, starting with those of its next stage. Some steps
 * are also allowed outside the usual sequence:
 * - a payment
 * - an opinion of the Ministry of Finance that arrives late
 * - an order to pay that comes before that opinion, or replaces an earlier order
 * - closing the case early
 */
export function listAllowedTortSteps(
  finding: Pick<FindingDamage, 'damage'>,
  steps: readonly TortStepSummary[],
): TortStepKind[] {
  const next = nextTortStage(finding, steps)
  if (next === null) return []
  const sent = findLastStep(steps, 'sent') !== undefined
  const besides: [boolean, readonly TortStepKind[]][] = [
    [steps.length > 0 && calculateTortAmounts(finding, steps).outstanding > 0, tortStages.payment],
    [sent && !findLastStep(steps, 'opinion'), tortStages.opinion],
    [sent || findLastDecision(steps) !== undefined, tortStages.order],
    [true, tortStages.closing],
  ]
  return [...new Set([...tortStages[next], ...besides.flatMap(([holds, kinds]) => (holds ? kinds : []))])]
}

export type TortLimitationPeriod = {limit: TortTimeLimitName; from: Day; endsOn: Day}

/** Lists the running limitation periods, earliest end date first. They stop running once an order to pay is made. */
function listLimitationPeriods(steps: readonly TortStepSummary[], limits: TortTimeLimits): TortLimitationPeriod[] {
  if (findLastStep(steps, 'closed') || findLastDecision(steps)?.kind === 'order') return []
  if (findCurrentStep(steps)?.kind === 'no-liability') return []
  const ruling = findLastStep(steps, 'ruling')
  const opinion = findLastStep(steps, 'opinion')
  const liable = ruling?.outcome === 'liable'
  const starts: [TortTimeLimitName, Day | null | undefined][] = [
    ['occurredYears', findLastStep(steps, 'reported')?.occurredOn],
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
export type TortDueDate = {on: Day; by: TortTimeLimitName | null}

function calculateStageDueDate(
  finding: FindingDamage,
  steps: readonly TortStepSummary[],
  next: TortStage | null,
  limits: TortTimeLimits,
): TortDueDate | null {
  if (next === null || next === 'closing') return null
  const reached = findCurrentStep(steps)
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
export function calculateTortStatus(finding: FindingDamage, steps: readonly TortStepSummary[], limits: TortTimeLimits) {
  const next = nextTortStage(finding, steps)
  const limitations = listLimitationPeriods(steps, limits)
  const [first] = limitations
  const usual = calculateStageDueDate(finding, steps, next, limits)
  const due = first && (!usual || first.endsOn < usual.on) ? {on: first.endsOn, by: first.limit} : usual
  return {...calculateTortAmounts(finding, steps), next, due, limitations}
}

export type TortStatus = ReturnType<typeof calculateTortStatus>
