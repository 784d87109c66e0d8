import {type Ability, cachedQuery, insertMany, type Reader, type SqlCondition, visible, type Writer} from '#core'
import {itemSubject} from './agenda-item.ts'

const unseen = (db: Reader, readable: SqlCondition, accountId: string) =>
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

/** Lists the changes to a called meeting's agenda that the user may read and has not acknowledged, oldest first. */
export const unseenChanges = (db: Reader, ability: Ability, accountId: string, meetingId: string) =>
  unseen(db, visible(ability, 'read', itemSubject, 'agendaItem'), accountId)
    .where('meeting.id', '=', meetingId)
    .execute()

type Ahead = {readable: SqlCondition; answers: SqlCondition; accountId: string; today: string}

const ahead = cachedQuery((db: Reader, {readable, answers, accountId, today}: Ahead) =>
  unseen(db, readable, accountId)
    .innerJoin('committee', 'committee.id', 'meeting.committeeId')
    .select(['agendaItem.secrecy', 'committee.name as committeeName', 'committee.kind as committeeKind'])
    .where('meeting.heldOn', '>=', today)
    .where(answers),
)

/** Lists the unacknowledged agenda changes of all upcoming meetings in which the user has a seat. */
export const unseenChangesAhead = (db: Reader, ability: Ability, accountId: string, today: string) =>
  ahead(db, {
    readable: visible(ability, 'read', itemSubject, 'agendaItem'),
    answers: visible(ability, 'answer', 'Meeting', 'meeting'),
    accountId,
    today,
  })

export const markSeen = (db: Writer, accountId: string, changes: readonly {id: string}[]) =>
  insertMany(
    db,
    'agendaChangeSeen',
    changes.map(({id}) => ({changeId: id, accountId})),
  )
