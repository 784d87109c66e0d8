import {type Ability, cachedQuery, insertMany, type Reader, type SqlCondition, visible, type Writer} from '#core'
import {agendaItemSubject} from './agenda-item.ts'

const selectUnseenChanges = (db: Reader, readable: SqlCondition, accountId: string) =>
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
export const listUnseenAgendaChanges = (db: Reader, ability: Ability, accountId: string, meetingId: string) =>
  selectUnseenChanges(db, visible(ability, 'read', agendaItemSubject, 'agendaItem'), accountId)
    .where('meeting.id', '=', meetingId)
    .execute()

type UpcomingParams = {readable: SqlCondition; answers: SqlCondition; accountId: string; today: string}

const upcomingChangesQuery = cachedQuery((db: Reader, {readable, answers, accountId, today}: UpcomingParams) =>
  selectUnseenChanges(db, readable, accountId)
    .innerJoin('committee', 'committee.id', 'meeting.committeeId')
    .select(['agendaItem.secrecy', 'committee.name as committeeName', 'committee.kind as committeeKind'])
    .where('meeting.heldOn', '>=', today)
    .where(answers),
)

/** Lists the unacknowledged agenda changes of all upcoming meetings in which the user has a seat. */
export const listUpcomingAgendaChanges = (db: Reader, ability: Ability, accountId: string, today: string) =>
  upcomingChangesQuery(db, {
    readable: visible(ability, 'read', agendaItemSubject, 'agendaItem'),
    answers: visible(ability, 'answer', 'Meeting', 'meeting'),
    accountId,
    today,
  })

export const markAgendaChangesSeen = (db: Writer, accountId: string, changes: readonly {id: string}[]) =>
  insertMany(
    db,
    'agendaChangeSeen',
    changes.map(({id}) => ({changeId: id, accountId})),
  )
