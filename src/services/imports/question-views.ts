// Questions and answers as the command line and other programs exchange them.
import type {Translate} from '#core'
import {type Answers, chosen, message, openQuestions, type Question, type Reading} from '#lib/tables'

/** Each of the `choices` may be given as the answer; `rows` is how many wait for it. */
export type QuestionView = {
  id: string
  question: string
  column?: string
  value?: string
  choices: string[]
  rows: number
}

/** The questions that are still open. */
export const questionViews = (reading: Reading, t: Translate): QuestionView[] =>
  openQuestions(reading).map(({id, asks, column, value, choices, rows}) => ({
    id,
    question: t(asks.key, asks.values),
    ...(column !== undefined && {column}),
    ...(value !== undefined && {value}),
    choices: choices.map(({value, label}) => (typeof label === 'string' ? label : value)),
    rows,
  }))

/** The questions that these answers settle. An answer that settles none gets a remark. */
export const answeredBy = (answers: Answers, {questions, remarks}: Reading): Question[] =>
  Object.entries(answers).flatMap(([id, answer]) => {
    const question = questions.find((each) => each.id === id && chosen(each.choices, answer))
    if (!question) remarks.push({problem: message('remark.notAsked', {id})})
    return question ?? []
  })
