import {type Ability, cachedQuery, type Reader, type SqlCondition, visible, withEvents} from '#core'
import {agendaItemSubject} from '../agenda/agenda-item.ts'
import type {QuestionTable} from './question.ts'

/**
 * Members' questions about agenda items. Events name who asked but omit the text, so that a withdrawn question does not
 * survive in the audit trail.
 */
export const itemQuestions = withEvents('itemQuestion', {
  subject: agendaItemSubject,
  of: 'itemId',
  event: 'committee.agenda-item',
  unlogged: 'all',
})

/** Lists the questions about an agenda item. The caller must check that the user may read the item. */
export const listItemQuestions = (db: Reader, itemId: string): Promise<QuestionTable[]> =>
  db.selectFrom('itemQuestion').selectAll().where('itemId', '=', itemId).orderBy('askedOn').orderBy('id').execute()

export async function loadQuestionsOfItems(db: Reader, itemIds: string[]) {
  const dates = db.selectFrom('itemQuestion').select(['id', 'itemId', 'askedOn', 'answeredOn'])
  const rows = await dates.where('itemId', 'in', itemIds).execute()
  return [...Map.groupBy(rows, ({itemId}) => itemId)].map(([id, questions]) => ({id, questions}))
}

const selectQuestionsWithItem = (db: Reader, rows: SqlCondition) =>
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

const unansweredQuestionsQuery = cachedQuery((db: Reader, {rows}: {rows: SqlCondition}) =>
  selectQuestionsWithItem(db, rows)
    .where('itemQuestion.answeredOn', 'is', null)
    .where('agendaItem.state', 'in', ['waiting', 'open', 'deferred']),
)

/** Lists the unanswered questions about undecided items that the user may edit. */
export const listUnansweredItemQuestions = (db: Reader, ability: Ability) =>
  unansweredQuestionsQuery(db, {rows: visible(ability, 'edit', agendaItemSubject, 'agendaItem')})

export type QuestionWithAgendaItem = Awaited<ReturnType<typeof listUnansweredItemQuestions>>[number]

const unreadAnswersQuery = cachedQuery((db: Reader, {rows, accountId}: {rows: SqlCondition; accountId: string}) =>
  selectQuestionsWithItem(db, rows)
    .where('itemQuestion.accountId', '=', accountId)
    .where('itemQuestion.answeredOn', 'is not', null)
    .where('itemQuestion.seenAt', 'is', null),
)

/**
 * Lists the user's own questions that have an unread answer, except on items from which the user has since been
 * recused.
 */
export const listUnreadAnswers = (db: Reader, ability: Ability, accountId: string): Promise<QuestionWithAgendaItem[]> =>
  unreadAnswersQuery(db, {rows: visible(ability, 'read', agendaItemSubject, 'agendaItem'), accountId})
