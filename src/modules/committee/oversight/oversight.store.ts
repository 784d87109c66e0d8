import {
  type Ability,
  cachedQuery,
  can,
  canSome,
  entity,
  type Reader,
  type RecordKind,
  type SqlCondition,
  visible,
  withEvents,
} from '#core'
import type {CommitteeRecordMetadataColumns} from '../tables.ts'
import {unsignedLetterNumberPlaceholder} from './letter.ts'
import {projectPath, projectSubject, visitSubject} from './oversight.ts'
import type {OversightProjectTable, OversightVisitTable} from './tables.ts'

/**
 * Whether the user may read the answers to the committee's letters about a project. The user may not if they are
 * recused from an agenda item that follows up any of those letters.
 */
export const canReadLetterAnswers = (ability: Ability, projectId: string): boolean =>
  can(ability, 'follow', projectSubject, {id: projectId})

/** The entity of projects under oversight. A project that was removed from the plan keeps its history. */
export const oversightProjects = entity('oversightProject', {
  subject: projectSubject,
  event: 'committee.oversight',
  name: 'name',
  page: {
    label: 'oversight.project.one',
    messages: 'oversight',
    table: 'oversight_project',
    href: projectPath,
    fields:
      (ability, {subjectId}) =>
      (field) =>
        !['answer', 'answerLetter'].includes(field) || canReadLetterAnswers(ability, subjectId),
  },
  // A project's committee never changes, and the removal event already has the date of removal.
  unlogged: ['committeeId', 'removedOn'],
})

export const oversightVisits = withEvents('oversightVisit', {
  subject: projectSubject,
  of: 'projectId',
  event: 'committee.oversight',
  unlogged: ['committeeId'],
})

const readableProjectCondition = (ability: Ability) => visible(ability, 'read', projectSubject, 'oversightProject')

const selectPlannedProjects = (db: Reader, rows: SqlCondition) =>
  db.selectFrom('oversightProject').where(rows).where('removedOn', 'is', null)

const visibleVisits = (db: Reader, ability: Ability) =>
  db.selectFrom('oversightVisit').where(visible(ability, 'read', visitSubject, 'oversightVisit'))

/** The projects of one fiscal year or of all, in the order in which they were chosen. */
export function listOversightProjects(
  db: Reader,
  ability: Ability,
  {committeeId, fiscalYear}: {committeeId: string; fiscalYear: number | null},
): Promise<OversightProjectTable[]> {
  const own = selectPlannedProjects(db, readableProjectCondition(ability))
    .selectAll()
    .where('committeeId', '=', committeeId)
    .orderBy('id')
  return (fiscalYear === null ? own : own.where('fiscalYear', '=', fiscalYear)).execute()
}

export const visibleProject = (db: Reader, ability: Ability, id: string): Promise<OversightProjectTable | undefined> =>
  selectPlannedProjects(db, readableProjectCondition(ability)).selectAll().where('id', '=', id).executeTakeFirst()

/** Visits to these projects, the latest first. */
export async function listOversightVisits(
  db: Reader,
  ability: Ability,
  projectIds: readonly string[],
): Promise<OversightVisitTable[]> {
  if (projectIds.length === 0) return []
  return visibleVisits(db, ability)
    .selectAll()
    .where('projectId', 'in', projectIds)
    .orderBy('visitedOn', 'desc')
    .orderBy('id', 'desc')
    .execute()
}

/** Returns the display names of visits, by ID. A visit is named after its project. */
async function visitNames(db: Reader, ids: string[]): Promise<Map<string, string>> {
  const rows = await db
    .selectFrom('oversightVisit')
    .innerJoin('oversightProject', 'oversightProject.id', 'oversightVisit.projectId')
    .select(['oversightVisit.id', 'oversightProject.name'])
    .where('oversightVisit.id', 'in', ids)
    .execute()
  return new Map(rows.map(({id, name}) => [id, name]))
}

export const oversightRecords: Record<string, RecordKind> = {
  ...oversightProjects.record,
  // A visit is a record type of its own, because files are attached to it.
  [visitSubject]: {
    label: 'oversight.visit.one',
    readable: (db, ability) =>
      canSome(ability, 'read', visitSubject) ? visibleVisits(db, ability).select('oversightVisit.id') : null,
    names: visitNames,
  },
}

const toNumericCounts = (rows: {committeeId: string; count: number | string | bigint}[]) =>
  rows.map(({committeeId, count}) => ({committeeId, count: Number(count)}))

const unreportedVisitsQuery = cachedQuery((db: Reader, {rows}: {rows: SqlCondition}) =>
  db
    .selectFrom('oversightVisit')
    .leftJoin('oversightLetter', 'oversightLetter.visitId', 'oversightVisit.id')
    .select(({fn}) => ['oversightVisit.committeeId', fn.countAll<number>().as('count')])
    .where(rows)
    .where('oversightVisit.found', '<>', 'nothing')
    .where((eb) =>
      eb('oversightLetter.id', 'is', null).or('oversightLetter.letter', '=', unsignedLetterNumberPlaceholder),
    )
    .groupBy('oversightVisit.committeeId'),
)

/** Counts, for each committee, the visits whose findings the user as secretary still has to report. */
export const countUnreportedVisits = async (db: Reader, ability: Ability) =>
  toNumericCounts(await unreportedVisitsQuery(db, {rows: visible(ability, 'edit', 'OversightVisit', 'oversightVisit')}))

declare module '#core' {
  interface Database {
    visitRemark: VisitRemarkTable
  }
}

/** A member's remark on a site visit. `accountId` is the member's account, even if the secretary entered the remark. */
export type VisitRemarkTable = CommitteeRecordMetadataColumns & {
  id: string
  visitId: string
  projectId: string
  memberName: string
  accountId: string | null
  text: string | null
}

/**
 * The record type of a remark on a visit. Photos are attached to the remark, so that they are removed when it is
 * withdrawn.
 */
export const visitRemarkSubject = 'VisitRemark'

export const visitRemarks = withEvents('visitRemark', {
  subject: projectSubject,
  of: 'projectId',
  event: 'committee.oversight',
  own: ['recordedAt', 'recordedByName'],
  as: {memberName: 'member', text: 'remark'},
  unlogged: ['visitId', 'accountId'],
})

export const visitRemarkRecord: RecordKind = {
  label: 'visitRemark.one',
  readable: (db, ability) =>
    canSome(ability, 'read', visitSubject)
      ? db
          .selectFrom('visitRemark')
          .innerJoin('oversightVisit', 'oversightVisit.id', 'visitRemark.visitId')
          .select('visitRemark.id')
          .where(visible(ability, 'read', visitSubject, 'oversightVisit'))
      : null,
}

/** Lists the remarks on a project's visits. The caller must check that the user may read the project. */
export const listVisitRemarks = (db: Reader, projectId: string): Promise<VisitRemarkTable[]> =>
  db.selectFrom('visitRemark').selectAll().where('projectId', '=', projectId).orderBy('id').execute()
