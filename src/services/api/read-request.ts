// Validates what a program has sent against an operation's schema. Nothing is ignored: an unknown name or value is a
// problem, with the nearest valid name.
import type {z} from 'zod'
import {langs, translateGlossaryTermsToEnglish} from '#core'
import type {Message, Problem} from '#lib'
import {findSimilarNames} from '#lib/tables'
import type {Ctx, Option} from '#web'
import {zodErrorToFieldErrors} from '#web/fields'

export type Shape = Record<string, z.ZodType>

export type ValuesOf<Fields extends Shape> = {[Name in keyof Fields]: z.output<Fields[Name]>}

export type ChoiceLoader<Request> = (request: Request) => Promise<readonly Option[]> | readonly Option[]

/** A body can hold very many fields, so a refusal names only the first unknown ones. */
const maxUnknownFields = 100
const maxListedNames = 40

/** Builds the message for an unknown name or value. It gives the nearest valid one, or else all of them. */
export function describeUnknown(kind: 'name' | 'value', sent: string, valid: readonly string[]): Message {
  const [nearest] = findSimilarNames(sent.replace(/\s/g, ''), valid)
  if (nearest) return {key: `api.unknown.${kind}Near`, values: {nearest}}
  if (valid.length === 0 || valid.length > maxListedNames) return {key: `api.unknown.${kind}`}
  return {key: `api.unknown.${kind}Among`, values: {valid: valid.join(', ')}}
}

const normaliseLabel = (label: string) => label.trim().toLowerCase()

const listEnglishLabels = ({value, label}: Option) => [label, value].map(translateGlossaryTermsToEnglish)

/**
 * Finds the option that has this value or English label. Many choices are stored in Thai, so a program may send the
 * label instead. Returns null if no option has the label, or if several share it.
 */
export function findChoice(options: readonly Option[], sent: string): string | null {
  if (options.some(({value}) => value === sent)) return sent
  const wanted = normaliseLabel(sent)
  const matching = options.filter((option) => listEnglishLabels(option).some((each) => normaliseLabel(each) === wanted))
  const [only = null, ...others] = new Set(matching.map(({value}) => value))
  return others.length === 0 ? only : null
}

export function describeUnknownChoice(options: readonly Option[], sent: string): Message {
  const values = options.map(({value}) => value).filter(Boolean)
  const names = [...new Set([...values, ...options.flatMap(listEnglishLabels)])]
  const [nearest] = findSimilarNames(sent.replace(/\s/g, ''), names)
  return nearest ? {key: 'api.unknown.valueNear', values: {nearest}} : describeUnknown('value', sent, values)
}

export const isOptional = (schema: z.ZodType): boolean => schema.safeParse(undefined).success

/**
 * Validates fields against their schemas. An omitted field is left out of `values`. An empty text counts as null where
 * null is allowed, because a URL-encoded or multipart body cannot send null.
 */
export function readFields(shape: Shape, sent: object) {
  const values: Record<string, unknown> = {}
  const problems: Problem[] = []
  for (const [name, schema] of Object.entries(shape)) {
    const value: unknown = Object.hasOwn(sent, name) ? Reflect.get(sent, name) : undefined
    const parsed = schema.safeParse(value === '' && schema.safeParse(null).success ? null : value)
    if (parsed.success && parsed.data !== undefined) values[name] = parsed.data
    if (parsed.success) continue
    if ((value ?? '') === '')
      problems.push({field: name, message: {key: isOptional(schema) ? 'api.cannotBeCleared' : 'form.required'}})
    else
      for (const {field, message} of zodErrorToFieldErrors(parsed.error).slice(0, maxUnknownFields))
        problems.push({field: field ? `${name}.${field}` : name, message})
  }
  const unknown = Object.keys(sent).filter((name) => !Object.hasOwn(shape, name))
  for (const field of unknown.slice(0, maxUnknownFields))
    problems.push({field, message: describeUnknown('name', field, Object.keys(shape))})
  return {values, problems}
}

/** Validates a request's query. An empty parameter counts as omitted, and every operation takes `lang`. */
export async function readQuery<Request>(
  ctx: Ctx,
  shape: Shape,
  choices: Record<string, ChoiceLoader<Request> | undefined>,
  request: Request,
) {
  const sent = new Map<string, string>()
  const problems: Problem[] = []
  for (const [name, value] of new URLSearchParams(ctx.querystring)) {
    if (sent.has(name)) problems.push({field: name, message: {key: 'api.repeated'}})
    else if (value !== '' || !Object.hasOwn(shape, name)) sent.set(name, value)
  }
  const lang = sent.get('lang')
  if (lang && !langs.some((each) => each === lang))
    problems.push({field: 'lang', message: describeUnknown('value', lang, langs)})
  sent.delete('lang')
  for (const [name, load] of Object.entries(choices)) {
    const text = sent.get(name)
    if (text === undefined || !load) continue
    const options = await load(request)
    const value = findChoice(options, text)
    if (value === null) problems.push({field: name, message: describeUnknownChoice(options, text)})
    else sent.set(name, value)
  }
  const read = readFields(shape, Object.fromEntries(sent))
  return {values: read.values, problems: [...problems, ...read.problems]}
}

/** Returns a request's fields and files by name, whether its body is JSON, URL-encoded or multipart. */
export const collectSentFields = ({state}: Ctx): Record<string, unknown> => ({
  ...(state.json ?? state.body),
  ...Object.groupBy(state.uploads, ({field}) => field),
})
