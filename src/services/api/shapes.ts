// The schemas that many answers share.
import {z} from 'zod'
import {idPattern, refusalHttpStatus} from '#lib'

export const text = z.string()
export const id = text.regex(idPattern).describe('The id of the record, a ULID.')
export const date = text.regex(/^\d{4}-\d\d-\d\d$/).describe('A day of the Gregorian calendar, YYYY-MM-DD.')
export const money = z.number().describe('An amount in baht.')
export const href = text.describe('The path of its page in this installation.')
export const year = z.int().describe('A year of the Buddhist Era.')
export const version = z.int().describe('Send it with a change, to get 409 if somebody has changed the record since.')
export const badge = z
  .object({
    label: text.describe('What the page shows.'),
    tone: text.describe('Its colour, such as `good` or `attention`.'),
  })
  .describe('A state, in words.')

/** Converts a stored amount in satang to baht. */
export const toBaht = <Satang extends number | null>(satang: Satang) =>
  (satang === null ? null : satang / 100) as Satang extends number ? number : null

const question = z.object({
  id: text.describe('The key of its answer in `answers`.'),
  question: text.describe('What a person would be asked.'),
  field: text.nullable().describe('The field that it is about; null if it is about the whole request.'),
  choices: z.array(text).describe('The possible answers.'),
})

export type Question = z.output<typeof question>

export const refusal = z
  .object({
    error: z.object({
      kind: z
        .enum([...Object.keys(refusalHttpStatus), 'unavailable', 'full', 'fault'])
        .describe('The kind of refusal.'),
      message: text.describe('The reason, in words.'),
      fields: z.record(text, text).describe('What is wrong, by field; under "" what concerns no single field.'),
      questions: z.array(question).optional().describe('With 409: send the request again with `answers` to these.'),
    }),
  })
  .meta({id: 'Refusal'})
