// The risk plan of a year: its risks with what is done about them, and what came of it.
import {z} from 'zod'
import {type Day, fiscalYearOf} from '#thai'
import {alsoBetween, choice, optionalThaiDate, problemAt, requiredText} from '#web/fields'
import {progresses} from '../control.ts'
import type {PlanTable, RiskTable} from '../tables.ts'

export const riskKinds = ['strategic', 'operational', 'financial', 'compliance', 'technology', 'corruption'] as const
export const responses = ['reduce', 'avoid', 'share', 'accept'] as const
export const scores = ['1', '2', '3', '4', '5'] as const

const score = () => z.preprocess((it) => (typeof it === 'number' ? String(it) : it), choice(scores)).transform(Number)

export const riskInput = alsoBetween(
  z.object({
    kind: choice(riskKinds),
    process: requiredText(2000),
    risk: requiredText(2000),
    likelihood: score(),
    impact: score(),
    response: choice(responses),
    measure: requiredText(2000),
    owner: requiredText(240),
    dueOn: optionalThaiDate(),
  }),
  ({response, dueOn}) =>
    response && response !== 'accept' && dueOn === null ? [problemAt('dueOn', 'control.problem.measureDay')] : [],
)

export const resultInput = z.object({
  progress: choice(progresses),
  progressWords: requiredText(2000),
  likelihoodAfter: score(),
  impactAfter: score(),
})

/** A plan is approved before its year, but has no results then. */
export const hasBegun = ({fiscalYear}: PlanTable, today: Day): boolean => fiscalYear <= fiscalYearOf(today)

export const gravestFirst = (risks: readonly RiskTable[]): RiskTable[] =>
  risks.toSorted((a, b) => b.likelihood * b.impact - a.likelihood * a.impact)

/** The risks that a plan kept when it was approved or reported on. */
export const risksIn = (kept: string | null): RiskTable[] => JSON.parse(kept ?? '[]')
