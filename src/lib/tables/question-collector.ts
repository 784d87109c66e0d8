// Collects the questions and warnings for the user while a table is imported. Each question is asked once, however many
// rows depend on it.
import type {Message} from '#lib'
import type {ImportAnswerChoice, ImportAnswers, ImportQuestion, ImportRemark} from './reading.ts'

export type PendingImportQuestion = Omit<ImportQuestion, 'choices' | 'rows' | 'answer'> & {
  choices(): readonly ImportAnswerChoice[]
}

export type QuestionCollector = ReturnType<typeof createQuestionCollector>

/** The maximum number of questions about unknown values shown at once. Those that affect the most rows come first. */
const maxValueQuestions = 50
const maxTrackedValues = 500

export const buildImportMessage = (key: string, values?: Message['values']): Message =>
  values ? {key: `table.${key}`, values} : {key: `table.${key}`}

/** Builds answer choices whose labels are the messages `table.way.<value>`. */
export const buildTranslatedAnswerChoices = (...values: string[]): ImportAnswerChoice[] =>
  values.map((value) => ({value, label: buildImportMessage(`way.${value}`)}))

export const findAnswerChoice = (
  choices: readonly ImportAnswerChoice[],
  input: string | undefined,
): ImportAnswerChoice | undefined =>
  choices.find(({value}) => value === input) ?? choices.find(({label}) => label === input)

const isOpenValueQuestion = ({answer, value}: ImportQuestion) => answer === null && value !== undefined

export function createQuestionCollector(answers: ImportAnswers) {
  const questions = new Map<string, ImportQuestion>()
  const remarks = new Map<string, ImportRemark>()
  let words = 0
  let times = 0
  const remark = (problem: Message, where: Omit<ImportRemark, 'problem'> = {}) => {
    const key = JSON.stringify(problem)
    if (!remarks.has(key)) remarks.set(key, {...where, problem})
  }
  return {
    answers,
    remark,
    /** The number of calls to `ask` so far. */
    times: () => times,

    /**
     * Registers a question and returns the user's answer, or else `settled`, the default inferred from the table. Null
     * means that it is unanswered.
     */
    ask(open: PendingImportQuestion, rows = 1, settled: string | null = null): string | null {
      times += 1
      let question = questions.get(open.id)
      if (!question) {
        const input = answers[open.id]
        if (open.value !== undefined && input === undefined && ++words > maxTrackedValues) return null
        const choices = open.choices()
        question = {...open, choices, rows: 0, answer: findAnswerChoice(choices, input)?.value ?? settled}
        questions.set(open.id, question)
      }
      question.rows += rows
      return question.answer
    },

    finish(): {questions: ImportQuestion[]; remarks: ImportRemark[]} {
      const all = [...questions.values()]
      for (const {value, column = '', answer, choices, rows} of all) {
        const label = choices.find((choice) => choice.value === answer)?.label
        if (value !== undefined && typeof label === 'string')
          remark(buildImportMessage('remark.answered', {value, label, count: rows}), {column})
      }
      const open = all.filter(isOpenValueQuestion).sort((one, other) => other.rows - one.rows)
      if (open.length > maxValueQuestions) remark(buildImportMessage('remark.moreWords', {count: maxValueQuestions}))
      return {
        questions: [...all.filter((each) => !isOpenValueQuestion(each)), ...open.slice(0, maxValueQuestions)],
        remarks: [...remarks.values()],
      }
    },
  }
}
