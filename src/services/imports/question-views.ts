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
 * An open import question. `choices` lists the accepted answers, and `rows` is the number of rows that depend on the
 * answer.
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
 * Returns the questions that the supplied answers resolve. Adds a remark to the parse result for each answer that
 * matches no question.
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
