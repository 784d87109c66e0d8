// Import questions and answers in the format used by the command line and API clients.
import type {Translate} from '#core'
import {
  buildImportMessage,
  findAnswerChoice,
  type ImportAnswers,
  type ImportQuestion,
  listUnansweredImportQuestions,
  type TableReadReport,
} from '#lib/tables'

/**
 * A question about an uploaded file that the user has yet to answer for the import. `choices` lists the accepted
 * answers. `rows` is the number of rows that the answer affects.
 */
export type QuestionView = {
  id: string
  question: string
  column?: string
  value?: string
  choices: string[]
  rows: number
}

/** Returns the unanswered questions of an import, translated. */
export const buildQuestionViews = (reading: TableReadReport, t: Translate): QuestionView[] =>
  listUnansweredImportQuestions(reading).map(({id, asks, column, value, choices, rows}) => ({
    id,
    question: t(asks.key, asks.values),
    ...(column !== undefined && {column}),
    ...(value !== undefined && {value}),
    choices: choices.map(({value, label}) => (typeof label === 'string' ? label : value)),
    rows,
  }))

/**
 * An import asks questions about unclear parts of a file. This returns the questions for which `answers` has a valid
 * choice. Each answer that fits no question adds a note to `remarks`.
 */
export const matchAnswersToQuestions = (
  answers: ImportAnswers,
  {questions, remarks}: TableReadReport,
): ImportQuestion[] =>
  Object.entries(answers).flatMap(([id, answer]) => {
    const question = questions.find((each) => each.id === id && findAnswerChoice(each.choices, answer))
    if (!question) remarks.push({problem: buildImportMessage('remark.notAsked', {id})})
    return question ?? []
  })
