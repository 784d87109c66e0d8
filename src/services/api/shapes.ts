// The Zod schemas that many API responses share.
import {z} from 'zod'
import {idPattern, refusalHttpStatus} from '#lib'
import type {ApiListDescription} from './module-api.ts'

export const text = z.string()
export const nullableText = text.nullable()
export const id = text.regex(idPattern).describe('The id of the record, a ULID.')
export const apiDateSchema = text.regex(/^\d{4}-\d\d-\d\d$/).describe('A day of the Gregorian calendar, YYYY-MM-DD.')
export const href = text.describe('The path of its page in this installation.')
export const year = z.int().describe('A year of the Buddhist Era.')
export const badge = z
  .looseObject({
    label: text.describe('What the page shows.'),
    tone: text.describe('Its colour, such as `good` or `attention`.'),
  })
  .describe('A state, in words.')

const field = z.looseObject({
  name: text.describe('The name under which its value is sent.'),
  kind: z.enum(['text', 'password', 'date', 'money', 'select', 'radios', 'checkbox', 'checkboxes', 'textarea', 'file']),
  label: text,
  help: nullableText,
  optional: z.boolean(),
  value: text.describe('What it holds now.'),
  checked: z.boolean().describe('For a checkbox: whether it is ticked now.'),
  max: z.int().nullable().describe('The most characters.'),
  options: z.array(z.looseObject({value: text, label: text, selected: z.boolean()})),
})

export const apiFormSchema = z.looseObject({
  list: z.array(field).describe('The fields as this reader gets them for this record.'),
  submission: nullableText,
  version: z.int().nullable(),
  multipart: z.boolean().describe('It takes files.'),
})

export const page = z
  .looseObject({title: text, crumbs: z.array(z.looseObject({label: text, href: href.nullable()}))})
  .describe('The view model of a page. Its other fields are not described.')

export const submittedFormSchema = z
  .object({
    submission: id.optional().describe('A new ULID. What is sent twice under it takes effect once.'),
    version: z.int().optional().describe('The version of the record that was read; 409 if it has changed since.'),
    baseline: text.optional().describe('The `baseline` of the form, with which changes of other fields are merged.'),
  })
  .describe('The fields of the form beside these. Days as YYYY-MM-DD or as typed in Thai, amounts in baht.')

const ignoredFields = z.array(text).optional().describe('The sent fields that the form does not have, at most 100.')

export const savedFormSchema = z.looseObject({ignoredFields}).describe('The view model of the page that follows.')

export const refusal = z.object({
  ignoredFields,
  error: z.object({
    kind: z.enum([...Object.keys(refusalHttpStatus), 'unavailable', 'full', 'fault']),
    message: text,
    fields: z.record(text, text).describe('What is wrong, by field; under "" what concerns no single field.'),
  }),
})

export const anyObjectSchema = z.looseObject({})
export const opaqueObjects = z.array(anyObjectSchema)
export const buildOptionalPathSchema = (what: string) =>
  href.nullable().describe(`The path of ${what}; null if the reader is not offered it.`)

/**
 * The optional fields of a list response besides its items. Most serve only to render the page, so their inner
 * structure is not described.
 */
const listFields = {
  total: z.int().nullable().describe('The number of items on all pages; null where they are not counted.'),
  previous: buildOptionalPathSchema('the page before'),
  first: buildOptionalPathSchema('the first page'),
  pages: z.boolean().describe('There are several pages.'),
  pager: anyObjectSchema.describe('The links to other pages.'),
  lead: text.describe('What is listed, in a sentence.'),
  sentence: text.describe('What is listed, in a sentence.'),
  search: anyObjectSchema.describe('The search box.'),
  filters: anyObjectSchema.describe('The form of filters, or the link to it.'),
  chips: opaqueObjects.describe('The filters in force, each with the path that removes it.'),
  clear: href.describe('The path of the list without filters.'),
  tabs: opaqueObjects.describe('The tabs above the list.'),
  export: anyObjectSchema.nullable().describe('Its `href` gives the list as a workbook; null if the list is empty.'),
  arrangement: anyObjectSchema.describe('The links that sort and count the list.'),
  counts: anyObjectSchema
    .nullable()
    .describe('The counts that `countBy` asks for, each with the path of its rows; else null.'),
  add: buildOptionalPathSchema('the form for a new record'),
}

/** The parameters of a list that can be sorted and counted. */
export const sortAndCountQueryParams = {
  sort: text.describe('A key of `arrangement.headings`. A minus sign before the key reverses the order.'),
  countBy: text.describe('One or two keys of `arrangement.headings`, separated by a comma.'),
}

export const pickListFields = (...names: (keyof typeof listFields)[]) =>
  Object.fromEntries(names.map((name) => [name, listFields[name]]))

export const buildListResponseSchema = ({item, page}: ApiListDescription) =>
  z.looseObject({
    title: text.describe('The heading of the page.'),
    items: z.array(z.looseObject(item)).describe('The records of this page. Days are Gregorian, YYYY-MM-DD.'),
    next: href.nullable().describe('The path and query of the next page; null on the last.'),
    ...page,
    crumbs: opaqueObjects.describe('The pages above this one, and itself.'),
    empty: anyObjectSchema
      .nullable()
      .describe('What the page says if it has no items. It may be set although there are some.'),
  })
