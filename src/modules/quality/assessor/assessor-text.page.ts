// The labels and badges for an assessor's independence, shared by all pages that show assessors.

import {can, type Translate} from '#core'
import type {PageViewerContext} from '#web'
import {assessmentsPath} from '../assessment/assessment.ts'
import {
  type AssessorSelectionState,
  assessorPath,
  assessorSubject,
  assessorsPath,
  parseAssessorQualifications,
} from './assessor.ts'
import type {AssessorConflict} from './conflict-of-interest.ts'
import type {AssessorTable} from './tables.ts'

export const assessorIndependenceBadge = (ties: readonly AssessorConflict[], t: Translate) =>
  ties.length === 0
    ? {tone: 'good', label: t('assessor.standing.independent')}
    : {tone: 'attention', label: t('assessor.standing.tied', {count: ties.length})}

const tones = {on: 'good', 'to-come': 'info', over: 'neutral', ended: 'neutral'} as const satisfies Record<
  AssessorSelectionState,
  string
>

export const assessorSelectionBadge = (state: AssessorSelectionState, t: Translate) => ({
  tone: tones[state],
  label: t(`assessor.state.${state}`),
})

export const qualificationLabels = (row: Pick<AssessorTable, 'qualifications'>, t: Translate): string[] =>
  parseAssessorQualifications(row).map((word) => t(`assessor.qualifications.${word}`))

/** Lists an assessor's conflicts of interest, each with a link to resolve it if the user may edit the assessor. */
export const buildAssessorConflictListItems = (
  row: AssessorTable,
  ties: readonly AssessorConflict[],
  {ability, t}: PageViewerContext,
) =>
  ties.map(({kind, officialId, message}) => ({
    text: t(message.key, message.values),
    href: !can(ability, 'edit', assessorSubject, row)
      ? null
      : kind === 'namesake' && officialId !== null
        ? `${assessorPath(row.id)}/namesakes/${officialId}`
        : `${assessorPath(row.id)}/edit`,
  }))

export const assessorListCrumbs = (t: Translate) => [
  {label: t('quality.nav'), href: assessmentsPath},
  {label: t('assessor.many'), href: assessorsPath},
]
