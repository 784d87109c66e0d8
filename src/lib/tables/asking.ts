// Collects the questions and warnings for the user while a table is imported. Each question is asked once, however many
// rows depend on it.
import type {Message} from '#lib'
import type {Answers, Choice, Question, Remark} from './reading.ts'

export type OpenQuestion = Omit<Question, 'choices' | 'rows' | 'answer'> & {choices(): readonly Choice[]}

export type Asking = ReturnType<typeof asking>

/** The maximum number of questions about unknown values shown at once. Those that affect the most rows come first. */
const maxTextLength = 50
const mostWeighed = 500

export const message = (key: string, values?: Message['values']): Message =>
  values ? {key: `table.${key}`, values} : {key: `table.${key}`}

/** Builds answer choices whose labels are the messages `table.way.<value>`. */
export const methodChoices = (...values: string[]): Choice[] =>
  values.map((value) => ({value, label: message(`way.${value}`)}))

export const chosen = (choices: readonly Choice[], input: string | undefined): Choice | undefined =>
  choices.find(({value}) => value === input) ?? choices.find(({label}) => label === input)

const isOpenWord = ({answer, value}: Question) => answer === null && value !== undefined

export function asking(answers: Answers) {
  const questions = new Map<string, Question>()
  const remarks = new Map<string, Remark>()
  let words = 0
  let times = 0
  const remark = (problem: Message, where: Omit<Remark, 'problem'> = {}) => {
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
    ask(open: OpenQuestion, rows = 1, settled: string | null = null): string | null {
      times += 1
      let question = questions.get(open.id)
      if (!question) {
        const input = answers[open.id]
        if (open.value !== undefined && input === undefined && ++words > mostWeighed) return null
        const choices = open.choices()
        question = {...open, choices, rows: 0, answer: chosen(choices, input)?.value ?? settled}
        questions.set(open.id, question)
      }
      question.rows += rows
      return question.answer
    },

    finish(): {questions: Question[]; remarks: Remark[]} {
      const all = [...questions.values()]
      for (const {value, column = '', answer, choices, rows} of all) {
        const label = choices.find((choice) => choice.value === answer)?.label
        if (value !== undefined && typeof label === 'string')
          remark(message('remark.answered', {value, label, count: rows}), {column})
      }
      const open = all.filter(isOpenWord).sort((one, other) => other.rows - one.rows)
      if (open.length > maxTextLength) remark(message('remark.moreWords', {count: maxTextLength}))
      return {
        questions: [...all.filter((each) => !isOpenWord(each)), ...open.slice(0, maxTextLength)],
        remarks: [...remarks.values()],
      }
    },
  }
}
