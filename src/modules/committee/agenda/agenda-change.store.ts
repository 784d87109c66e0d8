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

/** Changes to the items of a called meeting that he may read and has not acknowledged, the oldest first. */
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

/** The same of all coming meetings in which he has a seat. */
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
