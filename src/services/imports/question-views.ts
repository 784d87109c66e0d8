// Import questions and answers in the format used by the command line and API clients.
import type {Translate} from '#core'
import {conflict, invalid} from '#lib'
import {
  buildImportMessage,
  findAnswerChoice,
  type ImportAnswers,
  type ImportQuestion,
  listUnansweredImportQuestions,
  type ParsedTable,
  type TableReadReport,
} from '#lib/tables'
import {describeUnknown} from '#services/api'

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

const listChoiceNames = ({choices}: Pick<ImportQuestion, 'choices'>): string[] =>
  choices.map(({value, label}) => (typeof label === 'string' ? label : value))

/** Returns the unanswered questions of an import, translated. */
export const buildQuestionViews = (reading: TableReadReport, t: Translate): QuestionView[] =>
  listUnansweredImportQuestions(reading).map(({id, asks, column, value, choices, rows}) => ({
    id,
    question: t(asks.key, asks.values),
    ...(column !== undefined && {column}),
    ...(value !== undefined && {value}),
    choices: listChoiceNames({choices}),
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

/**
 * Whether the table has open questions that are worth asking. If a required column is missing, one value can be given
 * for all rows (a `whole:` question). That is not asked if other required columns would still be missing.
 */
export function hasAnswerableQuestions(reading: TableReadReport): boolean {
  const open = listUnansweredImportQuestions(reading)
  return open.some(({id}) => !id.startsWith('whole:') || open.length >= reading.problems.length)
}

/**
 * Requires that a program has answered every question about a table, and returns the questions that it has answered.
 * @throws Refusal invalid if an answer is not one of its question's choices; conflict with the questions. Those already
 * answered are among them, because their answers must be sent again.
 */
export function requireImportAnswers({reading}: ParsedTable, answers: ImportAnswers, t: Translate): ImportQuestion[] {
  const problems = reading.questions.flatMap(({id, choices}) => {
    const answer = answers[id]
    if (answer === undefined || findAnswerChoice(choices, answer)) return []
    return {field: `answers.${id}`, message: describeUnknown('value', answer, listChoiceNames({choices}))}
  })
  if (problems.length > 0) throw invalid(problems)
  if (!hasAnswerableQuestions(reading)) return matchAnswersToQuestions(answers, reading)
  const questions = reading.questions
    .filter(({id, answer}) => answer === null || id in answers)
    .map(({id, asks, choices}) => ({
      id,
      question: t(asks.key, asks.values),
      field: 'file',
      choices: listChoiceNames({choices}),
    }))
  throw conflict('api.questions', {questions})
}
