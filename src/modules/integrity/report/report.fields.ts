// A portal serves its forms itself, so here the declared fields are shown and read without `formGroup`.
import type {Translate} from '#core'
import {invalid, Refusal} from '#lib'
import {type FieldDefinition, type Fields, field, parseFields, type State} from '#web'
import {type Letter, letterFields, longest, signatureProblems} from '../complaint/letter.ts'

export const additionFields = {
  words: field.textarea(longest, {help: 'publicReport.help.what'}),
  named: letterFields.named,
}

export const shownFields = (fields: Fields, t: Translate): FieldDefinition[] =>
  Object.entries(fields).map(
    ([
      name,
      {
        widget: {kind, help, options, ...widget},
      },
    ]) => ({
      name,
      kind: kind === 'hidden' ? 'text' : kind,
      label: `publicReport.field.${name}`,
      help: help === true ? `publicReport.help.${name}` : help,
      options: typeof options === 'function' ? options(t) : options,
      ...widget,
    }),
  )

/** @throws Refusal invalid, with all problems at once */
export function letterIn(body: State['body']): Letter {
  const problems = signatureProblems(body)
  try {
    const letter = parseFields(letterFields, body)
    if (problems.length === 0) return letter
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    const more = problems.filter((problem) => !error.problems.some((own) => own.field === problem.field))
    throw invalid([...error.problems, ...more])
  }
  throw invalid(problems)
}
