// The risk plan of a year: its risks with what is done about them, and what came of it.

import {z} from 'zod'
import {type AcceptedBy, frozenJsonReader} from '#lib'
import {type Day, fiscalYearOf} from '#thai'
import {field, type Input} from '#web'
import {choice, problemAt} from '#web/fields'
import {progresses} from '../control.ts'
import type {PlanTable, RiskTable} from '../tables.ts'
import {frozenRisksSchema} from './frozen-risks.schema.ts'

const riskKinds = ['strategic', 'operational', 'financial', 'compliance', 'technology', 'corruption'] as const
const responses = ['reduce', 'avoid', 'share', 'accept'] as const
const scores = ['1', '2', '3', '4', '5'] as const

const score = (keyPrefix: string) =>
  field.parsedBy(
    field.radios(scores, keyPrefix),
    z.preprocess((it) => (typeof it === 'number' ? String(it) : it), choice(scores)).transform(Number),
  )

export const riskFields = {
  kind: field.radios(riskKinds, 'control.kind'),
  process: field.textarea(2000, {rows: 2}),
  risk: field.textarea(2000, {rows: 3}),
  likelihood: score('matrix.likelihood'),
  impact: score('matrix.impact'),
  response: field.radios(responses, 'control.response'),
  measure: field.textarea(2000, {rows: 3}),
  owner: field.text(240),
  dueOn: field.plannedDay({optional: true}),
}

export type RiskInput = Input<typeof riskFields>

export const checkRisk = ({response, dueOn}: Partial<RiskInput>) =>
  response && response !== 'accept' && dueOn === null ? [problemAt('dueOn', 'control.problem.measureDay')] : []

export const resultFields = {
  progress: field.radios(progresses, 'control.progress'),
  progressWords: field.textarea(2000, {rows: 3}),
  likelihoodAfter: score('matrix.likelihood'),
  impactAfter: score('matrix.impact'),
}

/** A plan is approved before its year, but has no results then. */
export const hasBegun = ({fiscalYear}: PlanTable, today: Day): boolean => fiscalYear <= fiscalYearOf(today)

export const gravestFirst = (risks: readonly RiskTable[]): RiskTable[] =>
  risks.toSorted((a, b) => b.likelihood * b.impact - a.likelihood * a.impact)

/** The risks that a plan kept when it was approved or reported on. */
export const risksIn = (json: string | null): RiskTable[] => readFrozenRisks(json ?? '[]')

/** A plan as it is before its first approval. */
export const unapproved = {approvedOn: null, signedOn: null, signature: null, content: null}

export const readFrozenRisks = frozenJsonReader<AcceptedBy<typeof frozenRisksSchema, RiskTable[]>>(
  'frozen risks',
  frozenRisksSchema,
)
