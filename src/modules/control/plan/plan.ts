// A fiscal year's risk plan: its risks, the measures against them, and the results.

import {z} from 'zod'
import {type AssertSchemaAccepts, createImmutableJsonReader} from '#lib'
import {type Day, fiscalYearOf} from '#thai'
import {field, type Input} from '#web'
import {buildFieldError, requiredChoice} from '#web/fields'
import {improvementProgressStatuses} from '../control.ts'
import type {RiskPlanTable, RiskTable} from '../tables.ts'
import {riskSnapshotSchema} from './frozen-risks.schema.ts'

export const riskKinds = ['strategic', 'operational', 'financial', 'compliance', 'technology', 'corruption'] as const
export const riskResponses = ['reduce', 'avoid', 'share', 'accept'] as const
const scores = ['1', '2', '3', '4', '5'] as const

export const riskLevelTones = {high: 'attention', medium: 'info', low: 'neutral'}

const scoreField = (keyPrefix: string) =>
  field.withSchema(
    field.radios(scores, keyPrefix),
    z.preprocess((it) => (typeof it === 'number' ? String(it) : it), requiredChoice(scores)).transform(Number),
  )

export const riskFields = {
  kind: field.radios(riskKinds, 'control.kind'),
  process: field.textarea(2000, {rows: 2}),
  risk: field.textarea(2000, {rows: 3}),
  likelihood: scoreField('matrix.likelihood'),
  impact: scoreField('matrix.impact'),
  response: field.radios(riskResponses, 'control.response'),
  measure: field.textarea(2000, {rows: 3}),
  owner: field.text(240),
  dueOn: field.plannedDay({optional: true}),
}

export type RiskInput = Input<typeof riskFields>

export const validatePlannedRisk = ({response, dueOn}: Partial<RiskInput>) =>
  response && response !== 'accept' && dueOn === null ? [buildFieldError('dueOn', 'control.problem.measureDay')] : []

export const riskResultFields = {
  progress: field.radios(improvementProgressStatuses, 'control.progress'),
  progressWords: field.textarea(2000, {rows: 3}),
  likelihoodAfter: scoreField('matrix.likelihood'),
  impactAfter: scoreField('matrix.impact'),
}

/** Whether the plan's fiscal year has begun. A plan can be approved earlier, but has no results until then. */
export const hasPlanYearBegun = ({fiscalYear}: RiskPlanTable, today: Day): boolean => fiscalYear <= fiscalYearOf(today)

export const sortRisksByScore = (risks: readonly RiskTable[]): RiskTable[] =>
  risks.toSorted((a, b) => b.likelihood * b.impact - a.likelihood * a.impact)

/** Parses the snapshot of risks that was stored when a plan was approved or reported on. */
export const parseRiskSnapshot = (json: string | null): RiskTable[] => readRiskSnapshotJson(json ?? '[]')

/** The column values of a plan that has never been approved. */
export const unapprovedPlanColumns = {approvedOn: null, signedOn: null, signatureId: null, content: null}

export const readRiskSnapshotJson = createImmutableJsonReader<
  AssertSchemaAccepts<typeof riskSnapshotSchema, RiskTable[]>
>('frozen risks', riskSnapshotSchema)
