// The risk and control matrix of an engagement: its rows, risk levels, control gaps, and the content that a sign-off
// covers.

import {readJson} from '#lib'
import type {FindingTable} from '../../follow-up/finding/tables.ts'
import {engagementPath} from '../engagement/engagement.ts'
import type {ControlTestResult, MatrixRowContent, MatrixRowTable} from './tables.ts'

export const matrixPath = (engagementId: string): string => `${engagementPath(engagementId)}/matrix`
export const matrixRowPath = ({engagementId, id}: Pick<MatrixRowTable, 'engagementId' | 'id'>): string =>
  `${matrixPath(engagementId)}/rows/${id}`

/** A matrix row with its display number and the ids of its linked procedures and findings. */
export type MatrixRow = MatrixRowTable & {number: number; procedureIds: string[]; findingIds: string[]}

export const maxMatrixRows = 200

/**
 * The scores for likelihood and impact. These and the following choices have the message keys
 * `matrix.<column>.<value>`.
 */
export const likelihoodAndImpactScores = ['1', '2', '3', '4', '5'] as const
export const controlFrequencies = [
  'each-time',
  'daily',
  'weekly',
  'monthly',
  'quarterly',
  'yearly',
  'occasional',
] as const
export const controlKinds = ['preventive', 'detective', 'corrective', 'directive'] as const
export const controlTestResults = [
  'effective',
  'in-part',
  'failed',
  'not-tested',
] as const satisfies readonly ControlTestResult[]

export type MatrixRowInput = MatrixRowContent & {procedures: string[]; version: number}

const contentColumns = [
  'subject',
  'objective',
  'risk',
  'likelihood',
  'impact',
  'control',
  'controlOwner',
  'frequency',
  'controlKind',
  'test',
] as const

export const pickMatrixRowContent = (row: MatrixRowContent): MatrixRowContent =>
  Object.fromEntries(contentColumns.map((name) => [name, row[name]])) as MatrixRowContent

export const isSameRisk = (one: MatrixRowContent, other: MatrixRowContent): boolean =>
  one.subject === other.subject && one.risk === other.risk

/**
 * Whether two rows duplicate or contradict each other. A risk has either one row for each of its controls, or a single
 * row without a control.
 */
export const areMatrixRowsInConflict = (one: MatrixRowContent, other: MatrixRowContent): boolean =>
  isSameRisk(one, other) && (one.control === other.control || one.control === null || other.control === null)

/**
 * The lowest scores of a medium and a high risk. They are Mukda's own convention, so they are stated wherever risk
 * levels are shown.
 */
export const matrixRiskThresholds = {medium: 5, high: 10}

export function calculateMatrixRiskLevel({likelihood, impact}: Pick<MatrixRowContent, 'likelihood' | 'impact'>) {
  const score = likelihood * impact
  const level = score >= matrixRiskThresholds.high ? 'high' : score >= matrixRiskThresholds.medium ? 'medium' : 'low'
  return {score, level} as const
}

/**
 * The status of a row's control, labelled by the message `matrix.standing.<status>`. 'open' means that the control has
 * no test result yet.
 */
export type MatrixControlStatus = ControlTestResult | 'no-control' | 'open'

export const matrixControlStatus = ({
  control,
  result,
}: Pick<MatrixRowTable, 'control' | 'result'>): MatrixControlStatus =>
  control === null ? 'no-control' : (result ?? 'open')

/** Lists the control gaps, highest risk first: risks without a control, and controls that were not found effective. */
export const listControlGaps = (matrix: readonly MatrixRow[]): MatrixRow[] =>
  matrix
    .filter((row) => matrixControlStatus(row) !== 'effective')
    .sort((a, b) => calculateMatrixRiskLevel(b).score - calculateMatrixRiskLevel(a).score)

/** Whether a row's control is missing, partly effective or ineffective, so that a finding is expected. */
export const isControlWeak = (row: MatrixRow): boolean =>
  ['no-control', 'in-part', 'failed'].includes(matrixControlStatus(row))

/** Whether a finding was withdrawn after it had been issued to the agency. */
export const isFindingRetracted = ({state, issuedOn}: FindingTable): boolean =>
  state === 'withdrawn' && issuedOn !== null

export const listRetractedRowFindings = ({findingIds}: MatrixRow, findings: readonly FindingTable[]): FindingTable[] =>
  findings.filter((each) => findingIds.includes(each.id) && isFindingRetracted(each))

/**
 * Returns whether a control was rated failed or partly effective, and a finding linked to it was later withdrawn after
 * being issued. The rating may have depended on that finding, so it must be recorded again before the report is
 * submitted.
 */
export const reliesOnRetractedFinding = (row: MatrixRow, findings: readonly FindingTable[]): boolean =>
  (row.result === 'failed' || row.result === 'in-part') && listRetractedRowFindings(row, findings).length > 0

/** Whether a row describes a test but is linked to no procedure of the work programme. */
export const isControlTestWithoutProcedure = ({test, procedureIds}: MatrixRow): boolean =>
  test !== null && procedureIds.length === 0

/**
 * Returns the matrix content that the work programme's sign-offs cover. Test results and findings are added later, and
 * are excluded.
 */
export const getMatrixContentForSignOff = (matrix: readonly MatrixRow[]) =>
  matrix.map((row) => ({id: row.id, ...pickMatrixRowContent(row), procedures: row.procedureIds.toSorted()}))

export const matrixRowAuthorIds = ({hands}: Pick<MatrixRowTable, 'hands'>): string[] => readJson(hands)

/** Appends the `subject` query parameter to a path. Unlike `withQuery`, it keeps the parameter when it is empty. */
export const withSubjectQuery = (path: string, subject: string): string => `${path}?${new URLSearchParams({subject})}`
