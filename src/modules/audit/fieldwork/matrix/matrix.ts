// The risk and control matrix of an engagement: its rows, how grave a risk is, its gaps, and what a signature covers.

import {readJson} from '#lib'
import type {FindingTable} from '../../follow-up/finding/tables.ts'
import {engagementPath} from '../engagement/engagement.ts'
import type {MatrixRowTable, RowTexts, TestResult} from './tables.ts'

export const matrixPath = (engagementId: string): string => `${engagementPath(engagementId)}/matrix`
export const rowPath = ({engagementId, id}: Pick<MatrixRowTable, 'engagementId' | 'id'>): string =>
  `${matrixPath(engagementId)}/rows/${id}`

/** A row with its number in the matrix, and the ids of what hangs on it. */
export type MatrixRow = MatrixRowTable & {number: number; procedureIds: string[]; findingIds: string[]}

export const mostRows = 200

/** Words `matrix.<column>.<value>`. */
export const scores = ['1', '2', '3', '4', '5'] as const
export const frequencies = ['each-time', 'daily', 'weekly', 'monthly', 'quarterly', 'yearly', 'occasional'] as const
export const controlKinds = ['preventive', 'detective', 'corrective', 'directive'] as const
export const results = ['effective', 'in-part', 'failed', 'not-tested'] as const satisfies readonly TestResult[]

export type RowInput = RowTexts & {procedures: string[]; version: number}

const wordNames = [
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

export const labelsOf = (row: RowTexts): RowTexts =>
  Object.fromEntries(wordNames.map((name) => [name, row[name]])) as RowTexts

export const sameRisk = (one: RowTexts, other: RowTexts): boolean =>
  one.subject === other.subject && one.risk === other.risk

/** A risk has a row for each of its controls, or a single one that says it has none. */
export const clashes = (one: RowTexts, other: RowTexts): boolean =>
  sameRisk(one, other) && (one.control === other.control || one.control === null || other.control === null)

/** The scores from which a risk is medium and high. The program's own convention, and said wherever levels are shown. */
export const levelsFrom = {medium: 5, high: 10}

export function levelOf({likelihood, impact}: Pick<RowTexts, 'likelihood' | 'impact'>) {
  const score = likelihood * impact
  const level = score >= levelsFrom.high ? 'high' : score >= levelsFrom.medium ? 'medium' : 'low'
  return {score, level} as const
}

/** `open`: there is a control, and no result yet. Words `matrix.standing.<standing>`. */
export type Standing = TestResult | 'no-control' | 'open'

export const standingOf = ({control, result}: Pick<MatrixRowTable, 'control' | 'result'>): Standing =>
  control === null ? 'no-control' : (result ?? 'open')

/** Risks without a control, and controls that failed or were not tested: the gravest risk first. */
export const gapsOf = (matrix: readonly MatrixRow[]): MatrixRow[] =>
  matrix.filter((row) => standingOf(row) !== 'effective').sort((a, b) => levelOf(b).score - levelOf(a).score)

/** The auditors know that something is amiss here, so a finding is to be expected. */
export const isWeak = (row: MatrixRow): boolean => ['no-control', 'in-part', 'failed'].includes(standingOf(row))

/** Withdrawn after the agency had it. */
export const isRetracted = ({state, issuedOn}: FindingTable): boolean => state === 'withdrawn' && issuedOn !== null

export const retractedOn = ({findingIds}: MatrixRow, findings: readonly FindingTable[]): FindingTable[] =>
  findings.filter((each) => findingIds.includes(each.id) && isRetracted(each))

/** Its result may rest on what the auditors no longer hold, so they record it again before the report goes up. */
export const isInDoubt = (row: MatrixRow, findings: readonly FindingTable[]): boolean =>
  (row.result === 'failed' || row.result === 'in-part') && retractedOn(row, findings).length > 0

/** It says how to test, but no procedure of the programme does so. */
export const lacksProcedure = ({test, procedureIds}: MatrixRow): boolean => test !== null && procedureIds.length === 0

/** What the signatures of the programme cover. Results and findings come later, and are no part of it. */
export const plannedOf = (matrix: readonly MatrixRow[]) =>
  matrix.map((row) => ({id: row.id, ...labelsOf(row), procedures: row.procedureIds.toSorted()}))

export const handsOf = ({hands}: Pick<MatrixRowTable, 'hands'>): string[] => readJson(hands)

/** Unlike `withQuery`, it keeps the parameter when it is empty. */
export const withSubject = (path: string, subject: string): string => `${path}?${new URLSearchParams({subject})}`
