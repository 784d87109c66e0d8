import {canSome} from '#core'
import type {ReadTasks, Task} from '#services/tasks'
import {itemSubject} from '../agenda/agenda-item.ts'
import {isInquiry, meetingSubject} from '../meeting/meeting.ts'
import {answersToRead, type QuestionOnItem, questionsToAnswer} from './question.store.ts'
import {questionsAnchor} from './question.ts'

const byItem = (rows: readonly QuestionOnItem[]) => [...Map.groupBy(rows, ({id}) => id).values()]

/** One task for all these questions on an item. The title of a secret item stays on its own page. */
function taskFor(key: string, rows: readonly QuestionOnItem[], days: (first: QuestionOnItem) => Partial<Task>): Task[] {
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
      unlisted: secret || isInquiry(first),
      ...days(first),
    },
  ]
}

/** The secretary answers by the day of the meeting, and the member is led to the answer until he has read it. */
export const questionTasks: ReadTasks = async ({db}, {ability, actor: {accountId}}) => {
  const [open, answered] = await Promise.all([
    canSome(ability, 'edit', itemSubject) ? questionsToAnswer(db, ability) : [],
    canSome(ability, 'answer', meetingSubject) ? answersToRead(db, ability, accountId) : [],
  ])
  return [
    ...byItem(open).flatMap((rows) =>
      taskFor('itemQuestion.task.answer', rows, ({meetingState, heldOn, askedOn}) => ({
        kind: 'request',
        ...(meetingState === 'called' ? {dueOn: heldOn} : {cameOn: askedOn}),
      })),
    ),
    ...byItem(answered).flatMap((rows) =>
      taskFor('itemQuestion.task.read', rows, ({answeredOn, askedOn}) => ({cameOn: answeredOn ?? askedOn})),
    ),
  ]
}
