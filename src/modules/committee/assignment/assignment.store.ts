import {sql} from 'kysely'
import {
  type Ability,
  cached,
  cachedQuery,
  can,
  canSome,
  type Reader,
  type RecordKind,
  type SqlCondition,
  visible,
} from '#core'
import {pluckIds} from '#lib'
import {outOfServiceCondition} from '#modules/personnel'
import {listRecipientsByRole} from '#services/dispatch'
import type {Day} from '#thai'
import {unsignedLetterNumberPlaceholder} from '../oversight/letter.ts'
import {tasksReadableCondition} from '../resolution/resolution.store.ts'
import {
  assignedLetterPath,
  assignedTaskPath,
  assignmentUnitRoles,
  oversightLetterSubject,
  resolutionTaskSubject,
  type TaskOwnerIds,
} from './assignment.ts'

export const listOfficialTaskIds = cachedQuery((db: Reader, {officialId, day}: {officialId: string; day: string}) =>
  db
    .selectFrom('resolutionTask')
    .select('id')
    .where('ownerOfficialId', '=', officialId)
    .where(({not}) => not(outOfServiceCondition(officialId, day))),
)

const allTasks = (db: Reader) =>
  db
    .selectFrom('resolutionTask')
    .innerJoin('agendaItem', 'agendaItem.id', 'resolutionTask.itemId')
    .innerJoin('meeting', 'meeting.id', 'agendaItem.meetingId')
    .innerJoin('committee', 'committee.id', 'resolutionTask.committeeId')

type TaskAccess = {owned: SqlCondition; secret: SqlCondition; heard: SqlCondition}

const taskAccessConditions = (ability: Ability): TaskAccess => ({
  owned: visible(ability, 'answer', resolutionTaskSubject, 'resolutionTask'),
  secret: visible(ability, 'answerSecret', resolutionTaskSubject, 'resolutionTask'),
  heard: visible(ability, 'hear', 'AgendaItem', 'agendaItem'),
})

/**
 * Builds a query for the resolution tasks that the user may answer. Tasks from a complaint case or inquiry are
 * excluded, because only authorised people may access them. Secret tasks from a meeting that was entered from paper
 * minutes are excluded too: their text repeats the secret resolution, and Mukda does not know who was recused from it.
 */
const ownedTasks = (db: Reader, {owned, secret, heard}: TaskAccess) =>
  allTasks(db)
    .where(owned)
    .where('committee.kind', '<>', 'fact-finding')
    .where((where) =>
      where.or([where('agendaItem.secrecy', '=', 'open'), where.and([secret, where('meeting.secret', 'is', null)])]),
    )
    .where((where) =>
      where.or([
        where('agendaItem.sourceId', 'is', null),
        where.and([heard, where('agendaItem.sourceSubject', '<>', 'DocketStep')]),
      ]),
    )

const withMeetingColumns = (query: ReturnType<typeof allTasks>) =>
  query
    .selectAll('resolutionTask')
    .select(['agendaItem.secrecy', 'agendaItem.meetingId', 'committee.name as committeeName'])
    .select(['meeting.number', 'meeting.year', 'meeting.heldOn'])

/** Finds a task with its committee and meeting. Does not check permissions. */
export const assignedTaskById = (db: Reader, id: string) =>
  withMeetingColumns(allTasks(db)).where('resolutionTask.id', '=', id).executeTakeFirst()

export const listOfficialOpenTasks = (db: Reader, officialId: string) =>
  withMeetingColumns(allTasks(db))
    .select(['agendaItem.sourceSubject', 'committee.kind as committeeKind'])
    .where('resolutionTask.ownerOfficialId', '=', officialId)
    .where('resolutionTask.doneOn', 'is', null)
    .orderBy('resolutionTask.id')
    .execute()

export type AssignedTask = NonNullable<Awaited<ReturnType<typeof assignedTaskById>>>

export const findOwnAssignedTask = (db: Reader, ability: Ability, id: string): Promise<AssignedTask | undefined> =>
  withMeetingColumns(ownedTasks(db, taskAccessConditions(ability)))
    .where('resolutionTask.id', '=', id)
    .executeTakeFirst()

/** Lists the tasks that the user may answer: open tasks first, then newest first. */
export const listOwnAssignedTasks = (db: Reader, ability: Ability): Promise<AssignedTask[]> =>
  withMeetingColumns(ownedTasks(db, taskAccessConditions(ability)))
    .orderBy(sql`case when resolution_task.done_on is null then 0 else 1 end`)
    .orderBy('resolutionTask.id', 'desc')
    .execute()

/** Lists the whole office's unfinished tasks, without checking permissions. */
export const listUnfinishedTasks = cached((db, today: Day) =>
  withMeetingColumns(allTasks(db))
    .select(({ref}) => outOfServiceCondition(ref('resolutionTask.ownerOfficialId'), today).as('hasOwnerLeft'))
    .where('resolutionTask.doneOn', 'is', null)
    .orderBy('resolutionTask.id')
    .execute(),
)

export type UnfinishedTask = Awaited<ReturnType<typeof listUnfinishedTasks>>[number]

const ownOpenTaskIdsQuery = cachedQuery((db: Reader, reach: TaskAccess) =>
  ownedTasks(db, reach).select('resolutionTask.id').where('resolutionTask.doneOn', 'is', null),
)

/** Selects those of the unfinished tasks that the user may answer. */
export async function selectOwnTasks<Row extends UnfinishedTask>(db: Reader, ability: Ability, tasks: readonly Row[]) {
  const addressed = tasks.filter((task) => can(ability, 'answer', resolutionTaskSubject, task))
  if (addressed.length === 0) return []
  const ids = new Set(pluckIds(await ownOpenTaskIdsQuery(db, taskAccessConditions(ability))))
  return addressed.filter(({id}) => ids.has(id))
}

const allLetters = (db: Reader) =>
  db
    .selectFrom('oversightLetter')
    .innerJoin('oversightProject', 'oversightProject.id', 'oversightLetter.projectId')
    .innerJoin('committee', 'committee.id', 'oversightProject.committeeId')
    .where('oversightLetter.letter', '<>', unsignedLetterNumberPlaceholder)

const selectLetters = (db: Reader) =>
  allLetters(db)
    .selectAll('oversightLetter')
    .select(['oversightProject.name as projectName', 'oversightProject.agency', 'committee.name as committeeName'])
    .select(['oversightProject.committeeId', 'oversightProject.unitId'])

const lettersWhere = (db: Reader, rows: SqlCondition) => selectLetters(db).where(rows)

const addressedToUser = (ability: Ability) => visible(ability, 'answer', oversightLetterSubject, 'oversightLetter')
const inPermittedProjects = (ability: Ability, action: 'read' | 'follow') =>
  visible(ability, action, 'OversightProject', 'oversightProject')

export const findOwnAssignedLetter = (db: Reader, ability: Ability, id: string) =>
  lettersWhere(db, addressedToUser(ability)).where('oversightLetter.id', '=', id).executeTakeFirst()

export type AssignedLetter = NonNullable<Awaited<ReturnType<typeof findOwnAssignedLetter>>>

/** Finds an oversight letter if the user may read its project. */
export const findVisibleOversightLetter = (
  db: Reader,
  ability: Ability,
  id: string,
): Promise<AssignedLetter | undefined> =>
  lettersWhere(db, inPermittedProjects(ability, 'read')).where('oversightLetter.id', '=', id).executeTakeFirst()

export const listOwnAssignedLetters = (db: Reader, ability: Ability): Promise<AssignedLetter[]> =>
  lettersWhere(db, addressedToUser(ability))
    .orderBy(sql`case when oversight_letter.answered_on is null then 0 else 1 end`)
    .orderBy('oversightLetter.id', 'desc')
    .execute()

/** Lists the whole office's unanswered letters, without checking permissions. */
export const listUnansweredLetters = cached(
  (db): Promise<AssignedLetter[]> =>
    selectLetters(db).where('oversightLetter.answeredOn', 'is', null).orderBy('oversightLetter.id').execute(),
)

export const listOfficialAccounts = (db: Reader, officialId: string) =>
  db
    .selectFrom('account')
    .select(['id as accountId', 'name'])
    .where('officialId', '=', officialId)
    .where('closedAt', 'is', null)
    .execute()

/** Lists the accounts that answer for a task's owner. Secrecy or a recusal may still hide the task from them. */
export const listTaskOwnerAccounts = async (
  deps: Parameters<typeof listRecipientsByRole>[0],
  {ownerUnitId, ownerOfficialId}: TaskOwnerIds,
) => [
  ...(ownerUnitId ? await listRecipientsByRole(deps, [...assignmentUnitRoles], ownerUnitId) : []),
  ...(ownerOfficialId ? await listOfficialAccounts(deps.db, ownerOfficialId) : []),
]

/**
 * Registers resolution tasks and oversight letters as record types, only so that files can be attached to their
 * answers. All other changes to them are logged in the history of their resolution or project.
 */
export const assignmentRecords: Record<string, RecordKind> = {
  [resolutionTaskSubject]: {
    label: 'assignment.task',
    href: assignedTaskPath,
    confidential: true,
    isSecret: async ({db}, id) => ((await assignedTaskById(db, id))?.secrecy ?? 'open') !== 'open',
    readable(db, ability) {
      if (!canSome(ability, 'answer', resolutionTaskSubject) && !canSome(ability, 'read', 'Resolution')) return null
      const owned = ownedTasks(db, taskAccessConditions(ability)).select('resolutionTask.id')
      return db
        .selectFrom('resolutionTask as task')
        .innerJoin('resolution', 'resolution.id', 'task.resolutionId')
        .select('task.id')
        .where((where) => where.or([tasksReadableCondition(ability), where('task.id', 'in', owned)]))
    },
  },
  [oversightLetterSubject]: {
    label: 'assignment.letter',
    href: assignedLetterPath,
    readable: (db, ability) =>
      canSome(ability, 'answer', oversightLetterSubject) || canSome(ability, 'read', 'OversightProject')
        ? allLetters(db)
            .select('oversightLetter.id')
            .where((where) =>
              where.or([
                addressedToUser(ability),
                where.and([inPermittedProjects(ability, 'read'), inPermittedProjects(ability, 'follow')]),
              ]),
            )
        : null,
  },
}

export const loadResolutionText = (db: Reader, id: string) =>
  db.selectFrom('resolution').select(['text', 'carried', 'instead']).where('id', '=', id).executeTakeFirstOrThrow()
