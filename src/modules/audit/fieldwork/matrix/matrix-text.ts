// Formats the rows of a risk and control matrix, identically for pages and printed documents.
import type {Translate} from '#core'
import {findingPath} from '../../follow-up/finding/finding.ts'
import type {FindingTable} from '../../follow-up/finding/tables.ts'
import {
  calculateMatrixRiskLevel,
  listRetractedRowFindings,
  type MatrixControlStatus,
  type MatrixRow,
  matrixControlStatus,
  matrixRowPath,
} from './matrix.ts'
import type {MatrixRowContent} from './tables.ts'

const levelTones = {high: 'attention', medium: 'info', low: 'neutral'}

const statusTones: Record<MatrixControlStatus, string> = {
  effective: 'good',
  'in-part': 'attention',
  failed: 'attention',
  'no-control': 'attention',
  'not-tested': 'attention',
  open: 'neutral',
}

export function matrixRiskBadge(row: MatrixRowContent, t: Translate) {
  const {level, score} = calculateMatrixRiskLevel(row)
  return {label: t(`matrix.level.${level}`, {score}), tone: levelTones[level]}
}

export const controlStatusBadge = (row: MatrixRow, t: Translate) => ({
  label: t(`matrix.standing.${matrixControlStatus(row)}`),
  tone: statusTones[matrixControlStatus(row)],
})

/** Who carries the control out, how often, and of which kind it is. */
export const formatControlDetails = (
  {controlOwner, frequency, controlKind}: MatrixRowContent,
  t: Translate,
): string | null =>
  [controlOwner, frequency && t(`matrix.frequency.${frequency}`), controlKind && t(`matrix.controlKind.${controlKind}`)]
    .filter(Boolean)
    .join(' · ') || null

export const formatMatrixRowTexts = (row: MatrixRowContent, t: Translate) => ({
  subject: row.subject,
  objective: row.objective,
  risk: row.risk,
  likelihood: row.likelihood,
  impact: row.impact,
  level: matrixRiskBadge(row, t),
  control: row.control,
  controlFacts: formatControlDetails(row, t),
  test: row.test,
})

/** Returns the note on a row's test result, or null if the result has been cleared. */
export const getControlTestNote = ({result, resultNote}: MatrixRow): string | null =>
  result === null ? null : resultNote

/** Builds the link to a matrix row, for the pages of the procedures and findings linked to the row. */
export const matrixRowLink = (row: MatrixRow, t: Translate) => ({
  label: t('matrix.numbered', {number: row.number, risk: row.risk}),
  href: matrixRowPath(row),
  standing: controlStatusBadge(row, t),
})

/** Lists the audit findings linked to a row of the risk and control matrix, except withdrawn findings. */
export const listMatrixRowFindings = ({findingIds}: MatrixRow, findings: readonly FindingTable[]): FindingTable[] =>
  findings.filter(({id, state}) => findingIds.includes(id) && state !== 'withdrawn')

/**
 * Lists the notes that the audit report adds to a missing or ineffective control. A note is added for each linked
 * finding that was withdrawn after being issued, and another if the matrix row changed after the draft report.
 */
export const listControlGapNotes = (row: MatrixRow, findings: readonly FindingTable[], t: Translate): string[] => [
  ...listRetractedRowFindings(row, findings).map(({number}) => t('matrix.retracted', {number})),
  ...(row.afterDraftOn === null ? [] : [t('matrix.afterDraft', {day: row.afterDraftOn})]),
]

export const findingLink = ({id, number, title}: FindingTable, t: Translate) => ({
  label: t('finding.numbered', {number, title}),
  href: findingPath(id),
})
