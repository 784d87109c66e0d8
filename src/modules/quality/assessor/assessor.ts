// External assessors, and their selection for an assessment.

import {readJson} from '#lib'
import type {Day} from '#thai'
import {assessmentPath} from '../assessment/assessment.ts'
import type {AssessmentAssessorTable, AssessorTable} from './tables.ts'

export const assessorSubject = 'Assessor'
export const assessorsPath = '/audit/quality/assessors'
export const assessorPath = (id: string): string => `${assessorsPath}/${id}`
/** The page of an assessment that shows its assessors. */
export const assessorTeamPath = (assessmentId: string): string => `${assessmentPath(assessmentId)}/assessors`

/**
 * The qualifications that an assessor can have. Each type of assessment lists those it requires. Their labels are the
 * messages `assessor.qualifications.<name>`.
 */
export const assessorQualifications = ['internal-audit', 'assessment-training', 'cgia', 'cia'] as const
export type Qualification = (typeof assessorQualifications)[number]

export const assessorRoles = ['member', 'lead'] as const

/** For how many months, at most, an account may see an assessment. */
export const maxAssessorAccessMonths = 12

export const parseAssessorQualifications = ({
  qualifications: stored,
}: Pick<AssessorTable, 'qualifications'>): Qualification[] => readJson<Qualification[]>(stored)

export const parseSameNameOfficialIds = ({namesakes}: Pick<AssessorTable, 'namesakes'>): string[] => readJson(namesakes)

export const splitTrimmedLines = (text: string | null): string[] =>
  (text ?? '')
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '')

export type AssessorSelectionState = 'to-come' | 'on' | 'over' | 'ended'

/**
 * Returns the status of an assessor's selection on a date. `over`: the access period has expired; `ended`: the
 * selection was ended early.
 */
export function assessorSelectionState(
  {fromDay, toDay, endedOn}: Pick<AssessmentAssessorTable, 'fromDay' | 'toDay' | 'endedOn'>,
  day: Day,
): AssessorSelectionState {
  if (endedOn !== null) return 'ended'
  if (toDay < day) return 'over'
  return fromDay > day ? 'to-come' : 'on'
}
