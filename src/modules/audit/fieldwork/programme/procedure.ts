// A procedure of the work programme: its texts and its progress.

import {readJson} from '#lib'
import type {Day} from '#thai'
import {engagementPath} from '../engagement/engagement.ts'
import type {EngagementWorkingPaper} from '../engagement/engagement-file.store.ts'
import type {EngagementWithRelatedRecords} from '../engagement/read-engagement.ts'
import type {AuditProcedureTable} from '../engagement/tables.ts'

export const programmePath = (engagementId: string): string => `${engagementPath(engagementId)}/programme`
export const procedurePath = (engagementId: string, id: string): string =>
  `${programmePath(engagementId)}/procedures/${id}`

export type ProcedureTexts = Pick<AuditProcedureTable, 'subject' | 'purpose' | 'what' | 'population' | 'sample'>

export const pickProcedureTexts = ({subject, purpose, what, population, sample}: ProcedureTexts): ProcedureTexts => ({
  subject,
  purpose,
  what,
  population,
  sample,
})

/** Returns default form values for a work programme's first procedure: the engagement's title and first objective. */
export const firstProcedureDefaults = ({engagement, small, procedures}: EngagementWithRelatedRecords) =>
  procedures.length === 0 ? {subject: engagement.title, purpose: small.objective[0]?.words} : {}

/** Returns the official who is responsible for a procedure: its assignee, or else the lead during fieldwork. */
export function findResponsibleOfficialId(
  {officialId}: Pick<AuditProcedureTable, 'officialId'>,
  {engagement: {fieldworkEndedOn}, small}: Pick<EngagementWithRelatedRecords, 'engagement' | 'small'>,
): string | null {
  const leads = small.member
    .filter(({more: role}) => role === 'lead')
    .sort((a, b) => String(a.fromDay).localeCompare(String(b.fromDay)))
  const lead = leads.findLast(({fromDay}) => !fieldworkEndedOn || String(fromDay) <= fieldworkEndedOn) ?? leads[0]
  return officialId ?? lead?.who ?? null
}

/** Returns the first and last scheduled day of an audit if `dueOn` lies outside them, and null otherwise. */
export function findAuditDaysExcluding(dueOn: Day | null, {small}: Pick<EngagementWithRelatedRecords, 'small'>) {
  const days = small.slot.flatMap(({fromDay, toDay}) => [fromDay ?? [], toDay ?? []].flat()).sort()
  const from = days[0]
  const to = days.at(-1)
  return dueOn && from && to && (dueOn < from || dueOn > to) ? {day: dueOn, from, to} : null
}

/** Lists the procedures that have neither a working paper nor a reason for leaving them out. */
export const listOpenProcedures = ({procedures, papers}: Pick<EngagementWithRelatedRecords, 'procedures' | 'papers'>) =>
  procedures.filter(
    ({id, notDoneReason}) => notDoneReason === null && !papers.some(({procedureId}) => procedureId === id),
  )

/** Whether two procedures have the same subject and description. */
export const isSameProcedure = (one: ProcedureTexts, other: ProcedureTexts): boolean =>
  one.subject === other.subject && one.what === other.what

/** Returns the ids of the accounts that wrote or edited a procedure's text. */
export const procedureAuthorIds = ({
  draftedBy,
  redraftedBy,
}: Pick<AuditProcedureTable, 'draftedBy' | 'redraftedBy'>): string[] => [
  ...new Set([...(draftedBy === null ? [] : [draftedBy]), ...readJson(redraftedBy ?? '[]')]),
]

/**
 * A procedure's progress. 'done': all its working papers are reviewed. 'not-done': it was skipped with a reason.
 * 'late': it is overdue and has no working paper.
 */
export type ProcedureProgress = 'done' | 'under-way' | 'not-done' | 'late' | 'to-do'

export function calculateProcedureProgress(
  {id, notDoneReason, dueOn}: Pick<AuditProcedureTable, 'id' | 'notDoneReason' | 'dueOn'>,
  papers: readonly Pick<EngagementWorkingPaper, 'procedureId' | 'state'>[],
  today: Day,
): ProcedureProgress {
  const own = papers.filter(({procedureId}) => procedureId === id)
  if (own.length > 0) return own.every(({state}) => state === 'reviewed') ? 'done' : 'under-way'
  if (notDoneReason !== null) return 'not-done'
  return dueOn !== null && dueOn < today ? 'late' : 'to-do'
}
