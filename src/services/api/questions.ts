// A program gets the questions that a person gets before a form is saved, and answers each by its id.
import {hash} from 'node:crypto'
import {z} from 'zod'
import {conflict, readJson} from '#lib'
import type {Question} from './shapes.ts'

/** A body that is not JSON holds the answers as a JSON text. */
function parseAnswers(sent: unknown): unknown {
  try {
    return typeof sent === 'string' && sent.length < 1_000_000 ? readJson<unknown>(sent) : sent
  } catch {
    return sent
  }
}

export const answersField = z
  .preprocess(parseAnswers, z.record(z.string(), z.string('api.expected.answers'), 'api.expected.answers'))
  .nullish()
  .describe('The answers to `error.questions`, by id. In a body that is not JSON, send them as a JSON text.')

/** The id follows from the wording, so an answer does not count once the values in the question have changed. */
export const buildConfirmation = (question: string, field: string | null = null): Question => ({
  id: `confirm:${hash('sha256', question).slice(0, 12)}`,
  question,
  field,
  choices: ['yes'],
})

/** @throws Refusal conflict with all questions, unless each has one of its choices as its answer */
export function requireAnswers(questions: readonly Question[], answers: Readonly<Record<string, string>>): void {
  if (!questions.every(({id, choices}) => choices.includes(answers[id] ?? '')))
    throw conflict('api.questions', {questions})
}
