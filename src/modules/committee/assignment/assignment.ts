// An assignment is what a committee asks of a unit or person: to carry out a resolution's task, or to answer an
// oversight letter.

import type {Role} from '#core'
import {truncateWithEllipsis} from '#lib'
import type {OversightLetterTable} from '../oversight/tables.ts'
import type {ResolutionTaskTable} from '../tables.ts'

export const resolutionTaskSubject = 'ResolutionTask'
export const oversightLetterSubject = 'OversightLetter'

export const assignmentsPath = '/assignments'
export const assignedTaskPath = (id: string): string => `${assignmentsPath}/tasks/${id}`
export const assignedLetterPath = (id: string): string => `${assignmentsPath}/letters/${id}`

export const assignmentHeadRoles = ['unit-head', 'head-of-office'] as const satisfies Role[]
/** The roles that may answer an assignment on behalf of a unit. */
export const assignmentUnitRoles = [...assignmentHeadRoles, 'auditee-contact'] as const satisfies Role[]

export type TaskOwnerIds = Pick<ResolutionTaskTable, 'ownerUnitId' | 'ownerOfficialId'>

export const isOwnerKnownUnitOrOfficial = ({ownerUnitId, ownerOfficialId}: TaskOwnerIds): boolean =>
  ownerUnitId !== null || ownerOfficialId !== null

/** Whether the secretary has recorded the task's completion, after which the owner cannot change the answer. */
export const isTaskClosed = (task: Pick<ResolutionTaskTable, 'doneOn' | 'answeredByName'>): boolean =>
  task.doneOn !== null && task.answeredByName === null

export const isLetterClosed = (letter: Pick<OversightLetterTable, 'answeredOn' | 'answeredByName'>): boolean =>
  letter.answeredOn !== null && letter.answeredByName === null

/** Collapses text to one line, and truncates it with an ellipsis at `maxLength` characters. */
export function truncateToOneLine(text: string, maxLength = 120): string {
  return truncateWithEllipsis(text.replace(/\s+/g, ' '), maxLength)
}

type Request = Pick<ResolutionTaskTable, 'resolutionId' | 'what' | 'dueOn'>

/**
 * Returns the key that groups the rows of one task. A task has one row per owner, because each owner answers
 * separately.
 */
export const resolutionTaskKey = ({resolutionId, what, dueOn}: Request): string => `${resolutionId} ${dueOn} ${what}`

export const listTaskOwnerNames = (rows: readonly Pick<ResolutionTaskTable, 'who' | 'groupName'>[]): string[] => [
  ...new Set(rows.map(({who, groupName}) => groupName ?? who)),
]

/**
 * A task assigned by a committee resolution is stored as one row per owner. This merges those rows into one object per
 * task. It has the first row's columns, all owners' names in `who`, and the original rows in `rows`.
 */
export const groupResolutionTasks = <Row extends ResolutionTaskTable>(all: readonly Row[]) =>
  [...Map.groupBy(all, resolutionTaskKey).values()].map((rows) => ({
    ...rows[0]!,
    who: listTaskOwnerNames(rows).join(', '),
    rows,
  }))
