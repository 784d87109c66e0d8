// Import questions and answers in the format used by the command line and API clients.
import type {Translate} from '#core'
import {type Answers, chosen, message, openQuestions, type Question, type Reading} from '#lib/tables'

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
export const questionViews = (reading: Reading, t: Translate): QuestionView[] =>
  openQuestions(reading).map(({id, asks, column, value, choices, rows}) => ({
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
export const answeredBy = (answers: Answers, {questions, remarks}: Reading): Question[] =>
  Object.entries(answers).flatMap(([id, answer]) => {
    const question = questions.find((each) => each.id === id && chosen(each.choices, answer))
    if (!question) remarks.push({problem: message('remark.notAsked', {id})})
    return question ?? []
  })
