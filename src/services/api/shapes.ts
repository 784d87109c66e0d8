// The shapes that many answers share.
import {z} from 'zod'
import {idPattern, statusOf} from '#lib'

export const text = z.string()
export const maybeText = text.nullable()
export const id = text.regex(idPattern)
export const day = text.regex(/^\d{4}-\d\d-\d\d$/).describe('A day of the Gregorian calendar, YYYY-MM-DD.')
export const href = text.describe('A path of this installation.')
export const year = z.int().describe('A year of the Buddhist Era.')
export const badge = z.looseObject({label: text, tone: text}).describe('A state, in words.')

const field = z.looseObject({
  name: text.describe('The name under which its value is sent.'),
  kind: z.enum(['text', 'password', 'date', 'money', 'select', 'radios', 'checkbox', 'checkboxes', 'textarea', 'file']),
  label: text,
  help: maybeText,
  optional: z.boolean(),
  value: text.describe('What it holds now.'),
  max: z.int().nullable().describe('The most characters.'),
  options: z.array(z.looseObject({value: text, label: text, selected: z.boolean()})),
})

export const form = z.looseObject({
  list: z.array(field).describe('The fields as this reader gets them for this record.'),
  submission: maybeText,
  version: z.int().nullable(),
  multipart: z.boolean().describe('It takes files.'),
})

export const page = z
  .looseObject({title: text, crumbs: z.array(z.looseObject({label: text, href: href.nullable()}))})
  .describe('The view model of a page. Its other fields are not described.')

export const sent = z
  .looseObject({
    submission: id.optional().describe('A new ULID. What is sent twice under it takes effect once.'),
    version: z.int().optional().describe('The version of the record that was read; 409 if it has changed since.'),
  })
  .describe('The fields of the form beside these. Days as YYYY-MM-DD or as typed in Thai, amounts in baht.')

export const refusal = z.object({
  error: z.object({
    kind: z.enum([...Object.keys(statusOf), 'unavailable', 'full', 'fault']),
    message: text,
    fields: z.record(text, text).describe('What is wrong, by field; under "" what concerns no single field.'),
  }),
})

export const list = (item: Record<string, z.ZodType>) =>
  z.looseObject({
    title: text,
    items: z.array(z.looseObject(item)),
    next: href.nullable().describe('The path and query of the next page; null on the last.'),
    total: z.int().nullable().optional().describe('The items of all pages, where they are counted.'),
  })
