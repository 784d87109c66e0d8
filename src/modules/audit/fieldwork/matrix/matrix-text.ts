// Formats the rows of a risk and control matrix, identically for pages and printed documents.
import type {Translate} from '#core'
import {findingPath} from '../../follow-up/finding/finding.ts'
import type {FindingTable} from '../../follow-up/finding/tables.ts'
import {levelOf, type MatrixRow, retractedOn, rowPath, type Standing, standingOf} from './matrix.ts'
import type {RowTexts} from './tables.ts'

const levelTones = {high: 'attention', medium: 'info', low: 'neutral'}

const standingTones: Record<Standing, string> = {
  effective: 'good',
  'in-part': 'attention',
  failed: 'attention',
  'no-control': 'attention',
  'not-tested': 'attention',
  open: 'neutral',
}

export function levelBadge(row: RowTexts, t: Translate) {
  const {level, score} = levelOf(row)
  return {label: t(`matrix.level.${level}`, {score}), tone: levelTones[level]}
}

export const standingBadge = (row: MatrixRow, t: Translate) => ({
  label: t(`matrix.standing.${standingOf(row)}`),
  tone: standingTones[standingOf(row)],
})

/** Who carries the control out, how often, and of which kind it is. */
export const controlText = ({controlOwner, frequency, controlKind}: RowTexts, t: Translate): string | null =>
  [controlOwner, frequency && t(`matrix.frequency.${frequency}`), controlKind && t(`matrix.controlKind.${controlKind}`)]
    .filter(Boolean)
    .join(' · ') || null

export const textsShown = (row: RowTexts, t: Translate) => ({
  subject: row.subject,
  objective: row.objective,
  risk: row.risk,
  likelihood: row.likelihood,
  impact: row.impact,
  level: levelBadge(row, t),
  control: row.control,
  controlFacts: controlText(row, t),
  test: row.test,
})

/** Returns the note on a row's test result, or null if the result has been cleared. */
export const noteOf = ({result, resultNote}: MatrixRow): string | null => (result === null ? null : resultNote)

/** Builds the link to a matrix row, for the pages of the procedures and findings linked to the row. */
export const rowLink = (row: MatrixRow, t: Translate) => ({
  label: t('matrix.numbered', {number: row.number, risk: row.risk}),
  href: rowPath(row),
  standing: standingBadge(row, t),
})

/** The findings on a row that were not withdrawn. */
export const findingsOn = ({findingIds}: MatrixRow, findings: readonly FindingTable[]): FindingTable[] =>
  findings.filter(({id, state}) => findingIds.includes(id) && state !== 'withdrawn')

/**
 * Lists the caveats that the report adds to a control gap: linked findings that were retracted, and a change made after
 * the draft report.
 */
export const caveatsOf = (row: MatrixRow, findings: readonly FindingTable[], t: Translate): string[] => [
  ...retractedOn(row, findings).map(({number}) => t('matrix.retracted', {number})),
  ...(row.afterDraftOn === null ? [] : [t('matrix.afterDraft', {day: row.afterDraftOn})]),
]

export const findingLink = ({id, number, title}: FindingTable, t: Translate) => ({
  label: t('finding.numbered', {number, title}),
  href: findingPath(id),
})
