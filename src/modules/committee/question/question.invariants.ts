import {defineInvariant, type Violation} from '#core'
import type {Day} from '#thai'
import {agendaItemSubject} from '../agenda/agenda-item.ts'
import {validateDateNotInFuture} from '../committee/acting-member.ts'
import {loadQuestionsOfItems} from './question.store.ts'

type Question = {id?: string; askedOn?: Day | null | undefined; answeredOn?: Day | null | undefined}

const checkQuestion = ({askedOn, answeredOn}: Question, today: Day): Violation[] => [
  ...validateDateNotInFuture('askedOn', askedOn, today),
  ...(askedOn && answeredOn && answeredOn < askedOn
    ? [{field: 'answeredOn', message: {key: 'itemQuestion.problem.beforeQuestion', values: {askedOn}}}]
    : validateDateNotInFuture('answeredOn', answeredOn, today)),
]

/** A member's question is asked before it is answered, and neither happens in the future. */
export const questionDateOrder = defineInvariant({
  name: 'committee.questions',
  record: agendaItemSubject,
  table: 'agendaItem',
  correctedBy: 'edit',
  load: loadQuestionsOfItems,
  check: ({questions}: {questions: readonly Question[]}, today) =>
    questions.flatMap((question) => checkQuestion(question, today).map((each) => ({...each, key: question.id ?? ''}))),
})
