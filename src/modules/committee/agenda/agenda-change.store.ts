import {type Expression, type SqlBool, sql} from 'kysely'
import {
  type Ability,
  cachedQuery,
  compileSqlCondition,
  insertMany,
  type Reader,
  type SqlCondition,
  systemActor,
  visible,
  type Writer,
} from '#core'
import {createObjectCache} from '#lib'
import type {TrailReader} from '#services/history'
import {precedesItemAccess} from '../drafts.store.ts'
import {agendaItemSubject} from './agenda-item.ts'
import type {AgendaChangeTable} from './tables.ts'

/** The condition that the reader may read a change's item, and already could when the change was made. */
const isChangeReadable = (reader: TrailReader) =>
  sql<SqlBool>`(${visible(reader.ability, 'read', agendaItemSubject, 'agendaItem')}
    and not (${precedesItemAccess(reader, sql.ref('agendaChange.id'))}))`

/** Lists the readable changes that were made to an agenda after the meeting notice was sent, newest first. */
export const listVisibleAgendaChanges = (
  db: Reader,
  reader: TrailReader,
  meetingId: string,
): Promise<AgendaChangeTable[]> =>
  db
    .selectFrom('agendaChange')
    .innerJoin('agendaItem', 'agendaItem.id', 'agendaChange.itemId')
    .selectAll('agendaChange')
    .where('agendaChange.meetingId', '=', meetingId)
    .where(isChangeReadable(reader))
    .orderBy('agendaChange.id', 'desc')
    .execute()

export const hasAgendaChange = async (
  db: Reader,
  {id, meetingId}: {id: string; meetingId: string},
  kind: AgendaChangeTable['kind'],
) =>
  (await db
    .selectFrom('agendaChange')
    .select('id')
    .where('meetingId', '=', meetingId)
    .where('itemId', '=', id)
    .where('kind', '=', kind)
    .executeTakeFirst()) !== undefined

/** `answers` and `edits` select the meetings of which the user is a member and the secretary. */
type UnseenParams = {readable: Expression<SqlBool>; answers: SqlCondition; edits: SqlCondition; accountId: string}

const toUnseenParams = ({ability}: TrailReader, accountId: string) => ({
  answers: visible(ability, 'answer', 'Meeting', 'meeting'),
  edits: visible(ability, 'edit', 'Meeting', 'meeting'),
  accountId,
})

/**
 * Selects what a member is told until the meeting begins, and the automatic changes, which the secretary is told until
 * the meeting ends. With `today`, a member is told nothing about a meeting whose date has passed.
 */
const selectUnseenChanges = (db: Reader, {readable, answers, edits, accountId}: UnseenParams, today?: string) =>
  db
    .selectFrom('meeting')
    .innerJoin('agendaChange', 'agendaChange.meetingId', 'meeting.id')
    .innerJoin('agendaItem', 'agendaItem.id', 'agendaChange.itemId')
    .leftJoin('agendaChangeSeen as seen', (on) =>
      on.onRef('seen.changeId', '=', 'agendaChange.id').on('seen.accountId', '=', accountId),
    )
    .selectAll('agendaChange')
    .where('meeting.state', 'in', ['called', 'open'])
    .where((where) =>
      where.or([
        where.and([
          answers,
          where('meeting.state', '=', 'called'),
          ...(today === undefined ? [] : [where('meeting.heldOn', '>=', today)]),
        ]),
        where.and([edits, where('agendaChange.recordedByName', '=', systemActor.name)]),
      ]),
    )
    .where('seen.changeId', 'is', null)
    .where(readable)
    .orderBy('agendaChange.id')

/**
 * Lists the changes made to a meeting's agenda after the meeting notice was sent, oldest first. Includes only changes
 * that the user may read and has not acknowledged.
 */
export const listUnseenAgendaChanges = (db: Reader, reader: TrailReader, accountId: string, meetingId: string) =>
  selectUnseenChanges(db, {readable: isChangeReadable(reader), ...toUnseenParams(reader, accountId)})
    .where('meeting.id', '=', meetingId)
    .execute()

type UpcomingParams = Omit<UnseenParams, 'readable'> & {readable: SqlCondition; today: string}

const upcomingChangesQuery = cachedQuery((db: Reader, {readable, answers, edits, accountId, today}: UpcomingParams) =>
  selectUnseenChanges(db, {readable, answers, edits, accountId}, today)
    .innerJoin('committee', 'committee.id', 'meeting.committeeId')
    .select(['agendaItem.secrecy', 'committee.name as committeeName', 'committee.kind as committeeKind']),
)

const cachedCondition = createObjectCache<Ability, SqlCondition>(1)

/** Lists the unacknowledged agenda changes of all upcoming meetings of which the user is a member or the secretary. */
export const listUpcomingAgendaChanges = (db: Reader, reader: TrailReader, accountId: string, today: string) =>
  upcomingChangesQuery(db, {
    readable: cachedCondition(reader.ability, '', () => compileSqlCondition(db, isChangeReadable(reader))),
    ...toUnseenParams(reader, accountId),
    today,
  })

export const markAgendaChangesSeen = (db: Writer, accountId: string, changes: readonly {id: string}[]) =>
  insertMany(
    db,
    'agendaChangeSeen',
    changes.map(({id}) => ({changeId: id, accountId})),
  )
