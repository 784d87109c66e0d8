import {type Ability, cachedQuery, type Reader, type SqlCondition, visible, withEvents} from '#core'
import {itemSubject} from '../agenda/agenda-item.ts'
import type {QuestionTable} from './question.ts'

/** The history names who asked. The words stay out of the trail, so that a question which is withdrawn is gone. */
export const questions = withEvents('itemQuestion', {
  subject: itemSubject,
  of: 'itemId',
  event: 'committee.agenda-item',
  unlogged: 'all',
})

/** Only for an item that the reader may see. */
export const questionsOf = (db: Reader, itemId: string): Promise<QuestionTable[]> =>
  db.selectFrom('itemQuestion').selectAll().where('itemId', '=', itemId).orderBy('askedOn').orderBy('id').execute()

const withItem = (db: Reader, rows: SqlCondition) =>
  db
    .selectFrom('itemQuestion')
    .innerJoin('agendaItem', 'agendaItem.id', 'itemQuestion.itemId')
    .innerJoin('meeting', 'meeting.id', 'agendaItem.meetingId')
    .innerJoin('committee', 'committee.id', 'agendaItem.committeeId')
    .select(['agendaItem.id', 'agendaItem.meetingId', 'agendaItem.title', 'agendaItem.secrecy'])
    .select(['meeting.number', 'meeting.year', 'meeting.heldOn', 'meeting.state as meetingState'])
    .select(['committee.name as committee', 'committee.kind as committeeKind'])
    .select(['itemQuestion.id as questionId', 'itemQuestion.askedOn', 'itemQuestion.answeredOn'])
    .where(rows)
    .orderBy('itemQuestion.id')

const unanswered = cachedQuery((db: Reader, {rows}: {rows: SqlCondition}) =>
  withItem(db, rows)
    .where('itemQuestion.answeredOn', 'is', null)
    .where('agendaItem.state', 'in', ['waiting', 'open', 'deferred']),
)

/** Questions on the undecided items that this reader keeps. */
export const questionsToAnswer = (db: Reader, ability: Ability) =>
  unanswered(db, {rows: visible(ability, 'edit', itemSubject, 'agendaItem')})

export type QuestionOnItem = Awaited<ReturnType<typeof questionsToAnswer>>[number]

const unseen = cachedQuery((db: Reader, {rows, accountId}: {rows: SqlCondition; accountId: string}) =>
  withItem(db, rows)
    .where('itemQuestion.accountId', '=', accountId)
    .where('itemQuestion.answeredOn', 'is not', null)
    .where('itemQuestion.seenAt', 'is', null),
)

/** The reader's own questions with an answer that he has not read, unless he has been recused since. */
export const answersToRead = (db: Reader, ability: Ability, accountId: string): Promise<QuestionOnItem[]> =>
  unseen(db, {rows: visible(ability, 'read', itemSubject, 'agendaItem'), accountId})
