// What a committee asks of a unit or a person: the task of a resolution, or the answer to a letter of oversight.
import type {Role} from '#core'
import type {OversightLetterTable} from '../oversight/tables.ts'
import type {ResolutionTaskTable} from '../tables.ts'

export const taskSubject = 'ResolutionTask'
export const letterSubject = 'OversightLetter'

export const assignmentsPath = '/assignments'
export const assignedTaskPath = (id: string): string => `${assignmentsPath}/tasks/${id}`
export const assignedLetterPath = (id: string): string => `${assignmentsPath}/letters/${id}`

export const headRoles = ['unit-head', 'head-of-office'] as const satisfies Role[]
/** Those who answer for a unit. */
export const unitRoles = [...headRoles, 'auditee-contact'] as const satisfies Role[]

export type Owner = Pick<ResolutionTaskTable, 'ownerUnitId' | 'ownerOfficialId'>

export const hasOwner = ({ownerUnitId, ownerOfficialId}: Owner): boolean =>
  ownerUnitId !== null || ownerOfficialId !== null

/** What the secretary recorded from a letter is not the owner's to change. */
export const isTaskClosed = (task: Pick<ResolutionTaskTable, 'doneOn' | 'answeredByName'>): boolean =>
  task.doneOn !== null && task.answeredByName === null

export const isLetterClosed = (letter: Pick<OversightLetterTable, 'answeredOn' | 'answeredByName'>): boolean =>
  letter.answeredOn !== null && letter.answeredByName === null

/** The beginning of a long text, on one line. */
export function shortened(text: string, most = 120): string {
  const line = text.replace(/\s+/g, ' ')
  return line.length > most ? `${line.slice(0, most - 1).toWellFormed()}…` : line
}

type Request = Pick<ResolutionTaskTable, 'resolutionId' | 'what' | 'dueOn'>

/** A task for several has a row for each owner, who answers for himself. Rows that ask the same are one task. */
export const taskKey = ({resolutionId, what, dueOn}: Request): string => `${resolutionId} ${dueOn} ${what}`

export const ownerNames = (rows: readonly Pick<ResolutionTaskTable, 'who' | 'groupName'>[]): string[] => [
  ...new Set(rows.map(({who, groupName}) => groupName ?? who)),
]

/** Each task once: its first row, in which `who` names all its owners, and their `rows`. */
export const groupedTasks = <Row extends ResolutionTaskTable>(all: readonly Row[]) =>
  [...Map.groupBy(all, taskKey).values()].map((rows) => ({...rows[0]!, who: ownerNames(rows).join(', '), rows}))
