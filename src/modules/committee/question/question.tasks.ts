import {canSome} from '#core'
import type {Task, TaskLoader} from '#services/tasks'
import {agendaItemSubject} from '../agenda/agenda-item.ts'
import {isInquiryCommittee, meetingSubject} from '../meeting/meeting.ts'
import {listUnansweredItemQuestions, listUnreadAnswers, type QuestionWithAgendaItem} from './question.store.ts'
import {questionsAnchor} from './question.ts'

const byItem = (rows: readonly QuestionWithAgendaItem[]) => [...Map.groupBy(rows, ({id}) => id).values()]

/**
 * Builds one task for all the given questions about an item. For a secret item, the task names the meeting instead of
 * the item's title.
 */
function buildQuestionTask(
  key: string,
  rows: readonly QuestionWithAgendaItem[],
  days: (first: QuestionWithAgendaItem) => Partial<Task>,
): Task[] {
  const [first] = rows
  if (!first) return []
  const {title, committee, number, year} = first
  const secret = first.secrecy !== 'open'
  return [
    {
      label: {key},
      about: secret
        ? {key: 'meeting.named', values: {committee, number, year}}
        : {key: 'memberActs.about', values: {title}},
      href: questionsAnchor(first),
      latest: rows.at(-1)?.questionId ?? null,
      secret,
      unlisted: secret || isInquiryCommittee(first),
      ...days(first),
    },
  ]
}

/**
 * Lists the tasks about questions: the secretary must answer by the meeting's date, and a member gets a link to each
 * unread answer.
 */
export const loadAgendaQuestionTasks: TaskLoader = async ({db}, {ability, actor: {accountId}}) => {
  const [open, answered] = await Promise.all([
    canSome(ability, 'edit', agendaItemSubject) ? listUnansweredItemQuestions(db, ability) : [],
    canSome(ability, 'answer', meetingSubject) ? listUnreadAnswers(db, ability, accountId) : [],
  ])
  return [
    ...byItem(open).flatMap((rows) =>
      buildQuestionTask('itemQuestion.task.answer', rows, ({meetingState, heldOn, askedOn}) => ({
        kind: 'request',
        ...(meetingState === 'called' ? {dueOn: heldOn} : {cameOn: askedOn}),
      })),
    ),
    ...byItem(answered).flatMap((rows) =>
      buildQuestionTask('itemQuestion.task.read', rows, ({answeredOn, askedOn}) => ({cameOn: answeredOn ?? askedOn})),
    ),
  ]
}
