// The schemas of what programs send. Each reads the JSON value and also its text, as a query or a form sends it.
// `.optional()` lets a program omit the field, and `.nullable()` lets it clear the field.
import {z} from 'zod'
import {translateGlossaryTermsToEnglish, translator} from '#core'
import {idPattern, type Message} from '#lib'
import {arabicDigits, readBaht, readThaiDate} from '#thai'
import type {Upload} from '#web'
import {describeUnknownChoice, findChoice, readFields, type Shape} from './read-request.ts'

function refuse(context: z.RefinementCtx, {key, values}: Message) {
  context.addIssue({code: 'custom', message: key, params: values})
  return z.NEVER
}

/** A longer text is no date, number or choice, and is not handed to their parsers. */
const maxScalarLength = 255

/** Builds a schema that converts a text or a number with `read`. Any other value is refused with the message `key`. */
const scalar = <Schema extends z.ZodType>(
  schema: Schema,
  key: string,
  read: (text: string, context: z.RefinementCtx) => unknown,
) =>
  z.preprocess((value, context) => {
    const text = ['string', 'number', 'boolean'].includes(typeof value) ? String(value).trim() : ''
    return text === '' || text.length > maxScalarLength ? refuse(context, {key}) : read(text, context)
  }, schema)

/** A text. A number is read as its digits, as a position number often is sent. */
export const text = (max: number) =>
  z.preprocess(
    (value) => (typeof value === 'number' ? String(value) : value),
    z.string('api.expected.text').max(max, 'form.tooLong'),
  )

/** A parameter that says where a page of a list begins. `parse` gives a falsy value for one that the list never gave. */
export const cursor = (parse: (sent: string) => unknown) =>
  text(600)
    .refine(parse, 'api.unknown.value')
    .optional()
    .describe('Where the page begins. Do not make it: follow `next`.')

export const id = z.string('api.expected.id').regex(idPattern, 'api.expected.id')

/** A date as `YYYY-MM-DD` or as typed in Thai. */
export const date = scalar(z.string().meta({format: 'date'}), 'api.expected.date', (text, context) => {
  const read = readThaiDate(text)
  return read.ok ? read.day : refuse(context, read.problem)
})

/** An amount in baht. */
export const money = scalar(z.number(), 'api.expected.number', (text, context) => {
  const read = readBaht(text, {zero: true})
  if (!read.ok) return refuse(context, read.problem)
  return read.satang === null ? refuse(context, {key: 'api.expected.number'}) : read.satang / 100
})

function readNumber(text: string, context: z.RefinementCtx) {
  const digits = arabicDigits(text).replace(/,(?=\d{3}\b)/g, '')
  return /^-?(\d+\.?\d*|\.\d+)$/.test(digits) ? Number(digits) : refuse(context, {key: 'api.expected.number'})
}

export const number = scalar(z.number(), 'api.expected.number', readNumber)

export const integer = (min: number, max: number) =>
  scalar(z.number().int('form.wholeNumber').min(min).max(max), 'api.expected.number', readNumber)

/** A year of the Buddhist Era, also as the English page shows it: FY 2027 (2570). */
export const year = scalar(
  z.number().int('form.wholeNumber').min(2400).max(2799),
  'api.expected.number',
  (text, context) => readNumber(/^(?:FY )?\d{4} \((\d{4})\)$/.exec(text)?.[1] ?? text, context),
)

const booleans = new Map(Object.entries({true: true, yes: true, on: true, false: false, no: false}))

/** True or false, also as `yes` or `no`. */
export const boolean = scalar(
  z.boolean(),
  'api.expected.boolean',
  (text, context) => booleans.get(text) ?? refuse(context, {key: 'api.expected.boolean'}),
)

/**
 * One of `values`, or its English label: the message `<keyPrefix>.<value>`, or the glossary's term for a Thai value.
 * The description offers the terms beside the Thai values.
 */
export function choice<const Value extends string>(values: readonly Value[], keyPrefix?: string) {
  const names = [...new Set([...values, ...values.map(translateGlossaryTermsToEnglish)])]
  return scalar(z.enum(values).meta({enum: names}), 'form.choiceUnknown', (text, context) => {
    const options = values.map((value) => ({
      value,
      label: keyPrefix ? translator('en')(`${keyPrefix}.${value}`) : value,
    }))
    return findChoice(options, text) ?? refuse(context, describeUnknownChoice(options, text))
  })
}

/** A list. A single value counts as a list of one, as a form sends it. */
export const list = <Item extends z.ZodType>(item: Item, max = 1000) =>
  z.preprocess((value) => (Array.isArray(value) ? value : [value]), z.array(item).max(max))

/** A list in a query parameter, separated by commas. */
export const commaList = <Item extends z.ZodType>(item: Item, max = 100) =>
  z.preprocess((value) => (typeof value === 'string' ? value.split(',') : value), z.array(item).min(1).max(max))

/** An object within a body, whose fields are read like those of the body itself. */
export const object = <Fields extends Shape>(shape: Fields) =>
  z.preprocess((sent, context) => {
    if (typeof sent !== 'object' || sent === null || Array.isArray(sent))
      return refuse(context, {key: 'api.expected.object'})
    const {values, problems} = readFields(shape, sent)
    for (const {field, message} of problems)
      context.addIssue({code: 'custom', path: [field], message: message.key, params: message.values})
    return values
  }, z.strictObject(shape))

const uploads = z.custom<Upload[]>(
  (sent) => Array.isArray(sent) && typeof sent[0]?.content?.chunks === 'function',
  'api.expected.file',
)
const binary = {type: 'string', format: 'binary'}

/** One file, in a body of the type `multipart/form-data`. */
export const file = uploads.meta(binary)

export const files = uploads.meta({type: 'array', items: binary})
