// Zod schemas for the fields of forms: they clean and read what people type, and report problems by the messages of
// `form.*`.
import {z} from 'zod'
import type {Message} from '#lib'
import {arabicDigits, cleanLines, cleanTextKeepingTabs, normaliseIdentifierNumber, readBaht, readThaiDate} from '#thai'

/** Builds a string schema that normalises its input with `clean`. A missing field counts as empty. */
const cleanedBy = (clean: (text: string) => string) =>
  z
    .string('form.unreadable')
    .nullish()
    .transform((text) => clean(text ?? ''))

const cleanedText = cleanedBy(cleanLines)

export const textWithTabsSchema = cleanedBy(cleanTextKeepingTabs)

const refuse = (context: z.RefinementCtx, {key, values}: Message) => {
  context.addIssue({code: 'custom', message: key, params: values})
  return z.NEVER
}

/** The length limit that replaces a text's own while `parseWithLengthLimit` runs. Zod passes no context to a check. */
let raisedLimit: number | undefined

/** Parses a value. If there is a `limit`, `requiredText` and `optionalText` apply it in place of their own. */
export function parseWithLengthLimit<T>(schema: z.ZodType<T>, value: unknown, limit: number | undefined) {
  raisedLimit = limit
  try {
    return schema.safeParse(value)
  } finally {
    raisedLimit = undefined
  }
}

const limitedText = (ownLimit: number) =>
  z.string().superRefine((text, context) => {
    const max = raisedLimit ?? ownLimit
    if (text.length > max) refuse(context, {key: 'form.tooLong', values: {max}})
  })

/** Required text of at most `max` characters. */
export const requiredText = (max: number, input = cleanedText) => input.pipe(limitedText(max).min(1, 'form.required'))

/** Text or null, at most `max` characters. */
export const optionalText = (max: number, input = cleanedText) =>
  input.pipe(limitedText(max)).transform((text) => text || null)

/** A required identifying number that is stored as text, such as a position number. */
export const requiredIdentifierNumber = (max: number) => requiredText(max).transform(normaliseIdentifierNumber)

/** An optional identifying number that is stored as text, such as a position number. Null if empty. */
export const optionalIdentifierNumber = (max: number) =>
  optionalText(max).transform((text) => text && normaliseIdentifierNumber(text))

/**
 * A list entered one item per line, in order and without duplicates. It needs at least one item, and each has at most
 * `max` characters.
 */
export const requiredLineList = (max: number) =>
  cleanedText.transform((text, context) => {
    const lines = [...new Set(text.split('\n'))].filter(Boolean)
    const long = lines.find((line) => line.length > max)
    if (long) return refuse(context, {key: 'form.lineTooLong', values: {line: long.slice(0, 30), max}})
    return lines.length > 0 ? lines : refuse(context, {key: 'form.required'})
  })

function readDay(text: string, context: z.RefinementCtx) {
  const read = readThaiDate(text)
  return read.ok ? read.day : refuse(context, read.problem)
}

/** A required date in any format that Thai officials use, parsed to `YYYY-MM-DD`. */
export const thaiDate = () =>
  cleanedText.transform((text, context) => (text ? readDay(text, context) : refuse(context, {key: 'form.required'})))

/** An optional date in any format that Thai officials use, parsed to `YYYY-MM-DD`. Null if empty. */
export const optionalThaiDate = () => cleanedText.transform((text, context) => (text ? readDay(text, context) : null))

/** Options for a money field. Set `zero` to accept an amount of zero. */
type AmountOptions = {zero?: boolean}

function readSatang(text: string, amount: AmountOptions, context: z.RefinementCtx) {
  const read = readBaht(text, amount)
  return read.ok ? read.satang : refuse(context, read.problem)
}

/** An amount typed in baht, returned in satang. */
export const requiredBaht = (amount: AmountOptions = {}) =>
  cleanedText.transform((text, context) => readSatang(text, amount, context) ?? refuse(context, {key: 'form.required'}))

/** An optional amount entered in baht and returned in satang. Null if empty. */
export const optionalBaht = (amount: AmountOptions = {}) =>
  cleanedText.transform((text, context) => readSatang(text, amount, context))

function readWhole(text: string, context: z.RefinementCtx) {
  const digits = arabicDigits(text).replaceAll(',', '')
  if (/^-?\d{1,15}(\.0+)?$/.test(digits)) return Number(digits)
  return refuse(context, {key: /^-?\d*\.\d+$/.test(digits) ? 'form.wholeNumber' : 'form.numberUnreadable'})
}

const between = (min: number, max: number) => z.number().min(min, 'form.tooSmall').max(max, 'form.tooLarge')
const numberAsText = z.preprocess((value) => (typeof value === 'number' ? String(value) : value), cleanedText)

/** A whole number, in Arabic or Thai digits. */
export const wholeNumber = (min: number, max: number) =>
  numberAsText
    .transform((text, context) => (text ? readWhole(text, context) : refuse(context, {key: 'form.required'})))
    .pipe(between(min, max))

/** An optional whole number in Arabic or Thai digits. Null if empty. */
export const optionalWholeNumber = (min: number, max: number) =>
  numberAsText.transform((text, context) => (text ? readWhole(text, context) : null)).pipe(between(min, max).nullable())

const parseChoice = <const V extends string>(values: readonly V[], text: string, context: z.RefinementCtx): V =>
  values.find((value) => value === text) ?? refuse(context, {key: text ? 'form.choiceUnknown' : 'form.choiceRequired'})

/** A required choice of one of `values`. */
export const requiredChoice = <const V extends string>(values: readonly V[]) =>
  cleanedText.transform((text, context) => parseChoice(values, text, context))

/** One of the values, or null when none was chosen. */
export const optionalChoice = <const V extends string>(values: readonly V[]) =>
  cleanedText.transform((text, context) => (text ? parseChoice(values, text, context) : null))

/** The maximum number of ticked checkboxes. The embedded database takes 32,766 values in one query. */
const maxTicked = 30_000

const tickedValues = z
  .union([z.string(), z.array(z.string())])
  .nullish()
  .transform((sent) => [sent ?? []].flat())
  .pipe(z.array(z.string()).max(maxTicked, 'form.tooMany'))

/** Any number of the values, from checkboxes. */
export const multipleChoiceSchema = <const V extends string>(values: readonly V[]) =>
  tickedValues.transform((ticked, context) => {
    const known = new Set<string>(values)
    const unknown = ticked.find((text) => !known.has(text))
    return unknown === undefined ? (ticked as V[]) : parseChoice([], unknown, context)
  })

/** The distinct values of the ticked checkboxes, unvalidated, for an action that validates them itself. */
export const optionalCheckboxValuesSchema = () =>
  tickedValues.transform((ticked) => [...new Set(ticked.filter(Boolean))])

/** The distinct IDs of the ticked checkboxes. At least one is required. */
export const requiredCheckboxIdsSchema = () =>
  tickedValues.transform((ticked) => [...new Set(ticked)]).pipe(z.array(z.string()).min(1, 'form.choiceRequired'))

/** A checkbox: ticked or not. */
export const checkboxFlag = () =>
  z
    .union([z.boolean(), z.string()])
    .nullish()
    .transform((input) => input === true || input === 'yes' || input === 'on' || input === 'true')

const answers: Readonly<Record<string, boolean>> = {yes: true, true: true, on: true, no: false, false: false}

/** Yes, no, or null when unknown. */
export const optionalYesNo = () =>
  z.preprocess(
    (input) => (typeof input === 'boolean' ? String(input) : input),
    cleanedText.transform((text, context) => {
      if (text === '') return null
      return answers[text] ?? refuse(context, {key: 'form.choiceUnknown'})
    }),
  )
