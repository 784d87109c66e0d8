import {type Expression, type SqlBool, sql} from 'kysely'
import {
  type Ability,
  cachedQuery,
  compileSqlCondition,
  insertMany,
  type Reader,
  type SqlCondition,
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

const selectUnseenChanges = (db: Reader, readable: Expression<SqlBool>, accountId: string) =>
  db
    .selectFrom('meeting')
    .innerJoin('agendaChange', 'agendaChange.meetingId', 'meeting.id')
    .innerJoin('agendaItem', 'agendaItem.id', 'agendaChange.itemId')
    .leftJoin('agendaChangeSeen as seen', (on) =>
      on.onRef('seen.changeId', '=', 'agendaChange.id').on('seen.accountId', '=', accountId),
    )
    .selectAll('agendaChange')
    .where('meeting.state', '=', 'called')
    .where('seen.changeId', 'is', null)
    .where(readable)
    .orderBy('agendaChange.id')

/**
 * Lists the changes made to a meeting's agenda after the meeting notice was sent, oldest first. Includes only changes
 * that the user may read and has not acknowledged.
 */
export const listUnseenAgendaChanges = (db: Reader, reader: TrailReader, accountId: string, meetingId: string) =>
  selectUnseenChanges(db, isChangeReadable(reader), accountId).where('meeting.id', '=', meetingId).execute()

type UpcomingParams = {readable: SqlCondition; answers: SqlCondition; accountId: string; today: string}

const upcomingChangesQuery = cachedQuery((db: Reader, {readable, answers, accountId, today}: UpcomingParams) =>
  selectUnseenChanges(db, readable, accountId)
    .innerJoin('committee', 'committee.id', 'meeting.committeeId')
    .select(['agendaItem.secrecy', 'committee.name as committeeName', 'committee.kind as committeeKind'])
    .where('meeting.heldOn', '>=', today)
    .where(answers),
)

const cachedCondition = createObjectCache<Ability, SqlCondition>(1)

/** Lists the unacknowledged agenda changes of all upcoming meetings in which the user has a seat. */
export const listUpcomingAgendaChanges = (db: Reader, reader: TrailReader, accountId: string, today: string) =>
  upcomingChangesQuery(db, {
    readable: cachedCondition(reader.ability, '', () => compileSqlCondition(db, isChangeReadable(reader))),
    answers: visible(reader.ability, 'answer', 'Meeting', 'meeting'),
    accountId,
    today,
  })

export const markAgendaChangesSeen = (db: Writer, accountId: string, changes: readonly {id: string}[]) =>
  insertMany(
    db,
    'agendaChangeSeen',
    changes.map(({id}) => ({changeId: id, accountId})),
  )
