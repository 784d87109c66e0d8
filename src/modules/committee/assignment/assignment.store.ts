import {sql} from 'kysely'
import {type Ability, cachedQuery, canSome, type Reader, type RecordKind, type SqlCondition, visible} from '#core'
import {isOutOfService} from '#modules/personnel'
import {draftNumber} from '../oversight/letter.ts'
import {followedBy} from '../resolution/resolution.store.ts'
import {assignedLetterPath, assignedTaskPath, letterSubject, taskSubject} from './assignment.ts'

export const tasksOfOfficial = cachedQuery((db: Reader, {officialId, day}: {officialId: string; day: string}) =>
  db
    .selectFrom('resolutionTask')
    .select('id')
    .where('ownerOfficialId', '=', officialId)
    .where(({not}) => not(isOutOfService(officialId, day))),
)

const allTasks = (db: Reader) =>
  db
    .selectFrom('resolutionTask')
    .innerJoin('agendaItem', 'agendaItem.id', 'resolutionTask.itemId')
    .innerJoin('meeting', 'meeting.id', 'agendaItem.meetingId')
    .innerJoin('committee', 'committee.id', 'resolutionTask.committeeId')

type Reach = {owned: SqlCondition; secret: SqlCondition; heard: SqlCondition}

const reachOf = (ability: Ability): Reach => ({
  owned: visible(ability, 'answer', taskSubject, 'resolutionTask'),
  secret: visible(ability, 'answerSecret', taskSubject, 'resolutionTask'),
  heard: visible(ability, 'hear', 'AgendaItem', 'agendaItem'),
})

/**
 * Builds a query for the tasks that the user may answer. It excludes tasks from a complaint case or inquiry, which only
 * authorised people may access. It also excludes secret tasks recorded from paper, because they repeat the resolution
 * and that meeting's recusals are unknown.
 */
const ownedTasks = (db: Reader, {owned, secret, heard}: Reach) =>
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

const withFacts = (query: ReturnType<typeof allTasks>) =>
  query
    .selectAll('resolutionTask')
    .select(['agendaItem.secrecy', 'agendaItem.meetingId', 'committee.name as committeeName'])
    .select(['meeting.number', 'meeting.year', 'meeting.heldOn'])

/** Finds a task with its committee and meeting. Does not check permissions. */
export const taskById = (db: Reader, id: string) =>
  withFacts(allTasks(db)).where('resolutionTask.id', '=', id).executeTakeFirst()

export const openTasksOf = (db: Reader, officialId: string) =>
  withFacts(allTasks(db))
    .select(['agendaItem.sourceSubject', 'committee.kind as committeeKind'])
    .where('resolutionTask.ownerOfficialId', '=', officialId)
    .where('resolutionTask.doneOn', 'is', null)
    .orderBy('resolutionTask.id')
    .execute()

export type AssignedTask = NonNullable<Awaited<ReturnType<typeof taskById>>>

export const ownTask = (db: Reader, ability: Ability, id: string): Promise<AssignedTask | undefined> =>
  withFacts(ownedTasks(db, reachOf(ability)))
    .where('resolutionTask.id', '=', id)
    .executeTakeFirst()

/** Lists the tasks that the user may answer: open tasks first, then newest first. */
export const ownTasks = (db: Reader, ability: Ability, most: number): Promise<AssignedTask[]> =>
  withFacts(ownedTasks(db, reachOf(ability)))
    .orderBy(sql`case when resolution_task.done_on is null then 0 else 1 end`)
    .orderBy('resolutionTask.id', 'desc')
    .limit(sql.lit(most))
    .execute()

const undone = cachedQuery((db: Reader, reach: Reach) =>
  withFacts(ownedTasks(db, reach)).where('resolutionTask.doneOn', 'is', null).orderBy('resolutionTask.id'),
)

export const ownOpenTasks = (db: Reader, ability: Ability): Promise<AssignedTask[]> => undone(db, reachOf(ability))

const allLetters = (db: Reader) =>
  db
    .selectFrom('oversightLetter')
    .innerJoin('oversightProject', 'oversightProject.id', 'oversightLetter.projectId')
    .innerJoin('committee', 'committee.id', 'oversightProject.committeeId')
    .where('oversightLetter.letter', '<>', draftNumber)

const lettersWhere = (db: Reader, rows: SqlCondition) =>
  allLetters(db)
    .selectAll('oversightLetter')
    .select(['oversightProject.name as projectName', 'oversightProject.agency', 'committee.name as committeeName'])
    .select(['oversightProject.committeeId', 'oversightProject.unitId'])
    .where(rows)

const addressed = (ability: Ability) => visible(ability, 'answer', letterSubject, 'oversightLetter')
const ofProjects = (ability: Ability, action: 'read' | 'edit' | 'follow') =>
  visible(ability, action, 'OversightProject', 'oversightProject')

export const ownLetter = (db: Reader, ability: Ability, id: string) =>
  lettersWhere(db, addressed(ability)).where('oversightLetter.id', '=', id).executeTakeFirst()

export type AssignedLetter = NonNullable<Awaited<ReturnType<typeof ownLetter>>>

/** Finds an oversight letter if the user may read its project. */
export const visibleLetter = (db: Reader, ability: Ability, id: string): Promise<AssignedLetter | undefined> =>
  lettersWhere(db, ofProjects(ability, 'read')).where('oversightLetter.id', '=', id).executeTakeFirst()

export const ownLetters = (db: Reader, ability: Ability, most: number): Promise<AssignedLetter[]> =>
  lettersWhere(db, addressed(ability))
    .orderBy(sql`case when oversight_letter.answered_on is null then 0 else 1 end`)
    .orderBy('oversightLetter.id', 'desc')
    .limit(sql.lit(most))
    .execute()

const unanswered = cachedQuery((db: Reader, {rows}: {rows: SqlCondition}) =>
  lettersWhere(db, rows).where('oversightLetter.answeredOn', 'is', null).orderBy('oversightLetter.id'),
)

export const ownOpenLetters = (db: Reader, ability: Ability): Promise<AssignedLetter[]> =>
  unanswered(db, {rows: addressed(ability)})

/** Lists the unanswered letters of the oversight projects that the user may edit. */
export const awaitedLetters = (db: Reader, ability: Ability): Promise<AssignedLetter[]> =>
  unanswered(db, {rows: ofProjects(ability, 'edit')})

export const accountsOfOfficial = (db: Reader, officialId: string) =>
  db
    .selectFrom('account')
    .select(['id as accountId', 'name'])
    .where('officialId', '=', officialId)
    .where('closedAt', 'is', null)
    .execute()

/**
 * The record types of tasks and oversight letters. They exist only to own the answers' files. All other events are in
 * the history of the resolution or project.
 */
export const assignmentRecords: Record<string, RecordKind> = {
  [taskSubject]: {
    label: 'assignment.task',
    href: assignedTaskPath,
    confidential: true,
    isSecret: async ({db}, id) => ((await taskById(db, id))?.secrecy ?? 'open') !== 'open',
    readable(db, ability) {
      if (!canSome(ability, 'answer', taskSubject) && !canSome(ability, 'read', 'Resolution')) return null
      const owned = ownedTasks(db, reachOf(ability)).select('resolutionTask.id')
      return db
        .selectFrom('resolutionTask as task')
        .innerJoin('resolution', 'resolution.id', 'task.resolutionId')
        .select('task.id')
        .where((where) => where.or([followedBy(ability), where('task.id', 'in', owned)]))
    },
  },
  [letterSubject]: {
    label: 'assignment.letter',
    href: assignedLetterPath,
    readable: (db, ability) =>
      canSome(ability, 'answer', letterSubject) || canSome(ability, 'read', 'OversightProject')
        ? allLetters(db)
            .select('oversightLetter.id')
            .where((where) =>
              where.or([addressed(ability), where.and([ofProjects(ability, 'read'), ofProjects(ability, 'follow')])]),
            )
        : null,
  },
}

export const resolutionText = (db: Reader, id: string) =>
  db.selectFrom('resolution').select(['text', 'carried', 'instead']).where('id', '=', id).executeTakeFirstOrThrow()
