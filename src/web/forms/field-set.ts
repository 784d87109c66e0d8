// Derives a form's widgets, initial values and parsed input from its declared fields.
import type {z} from 'zod'
import type {Translate} from '#core'
import {invalid, type Problem} from '#lib'
import {formatBaht, formatDay, isDay, type Lang} from '#thai'
import {parseWithLengthLimit, zodErrorToFieldErrors} from '#web/fields'
import type {RequestState} from '../http/context.ts'
import type {Field, Widget} from './field.ts'
import type {FieldDefinition, FormValues} from './form.ts'

export type Fields = Record<string, Field>

/** The validated values of a form's fields, as passed to an action. */
export type Input<F extends Fields> = {[Name in keyof F]: z.output<F[Name]['schema']>}

/**
 * Validated form input with the record version that the form showed, for an action that checks for concurrent changes.
 */
export type VersionedInput<F extends Fields> = Input<F> & {version: number}

/**
 * Overrides of a form's fields for one record. Null removes a field, whose value is then null regardless of what was
 * submitted.
 */
export type FieldOverrides<F extends Fields> = {
  [Name in keyof F]?: Field<Input<F>[Name]> | (null extends Input<F>[Name] ? null : never)
}

export type WidgetOverrides<F extends Fields> = {[Name in keyof F]?: Partial<Widget> | null | undefined}

/** A form's fields after `adapt` has been applied for one record. Removed fields are null. */
export type ResolvedFields = Record<string, Field | null>

/** Lists a form's fields under their submitted names, expanding repeated rows into the fields of each row. */
export const flattenFormFields = (fields: ResolvedFields): [string, Field][] =>
  Object.entries(fields).flatMap(([name, field]): [string, Field][] => {
    if (!field?.rows) return field ? [[name, field]] : []
    const {keys, fieldsOf, nameOf} = field.rows
    return keys.flatMap((key) =>
      Object.entries(fieldsOf(key)).map(([part, each]): [string, Field] => [
        nameOf(part, key),
        {...each, widget: {...each.widget, rowKey: key}},
      ]),
    )
  })

export function buildFormWidgets(
  fields: ResolvedFields,
  messages: string,
  t: Translate,
  changes: WidgetOverrides<Fields> = {},
) {
  const visible: FieldDefinition[] = []
  const hidden: FieldDefinition[] = []
  for (const [name, {widget, schema}] of flattenFormFields(fields)) {
    if (changes[name] === null) continue
    // A browser sends the name of such a field twice: for the chosen button, and for the text box.
    if (changes[name]?.other && !schema.safeParse(['', 'text']).success)
      throw new Error(`the field ${name} takes another text, so declare it with field.choiceOrText`)
    const {
      label = `${messages}.field.${name}`,
      help,
      options,
      kind,
      usualWithin: _,
      isActDay: __,
      keepsTables: ___,
      ...rest
    } = {...widget, ...changes[name]}
    const list = kind === 'hidden' ? hidden : visible
    list.push({
      name,
      kind: kind === 'hidden' ? 'text' : kind,
      label,
      ...rest,
      ...(help && {help: help === true ? `${messages}.help.${name}` : help}),
      ...(options && {options: typeof options === 'function' ? options(t) : options}),
    })
  }
  return {visible, hidden}
}

/**
 * Formats stored values, such as dates and money, for form inputs. Text that is not in the stored format, such as a
 * query parameter, is left unchanged.
 */
export function formatFormValues(widgets: readonly FieldDefinition[], row: object, lang: Lang): FormValues {
  const stored = new Map<string, unknown>(Object.entries(row))
  const known = widgets.filter(({name}) => stored.has(name))
  return Object.fromEntries(known.map(({name, kind}) => [name, formatFieldValue(kind, stored.get(name), lang)]))
}

function formatFieldValue(kind: FieldDefinition['kind'], value: unknown, lang: Lang): string | string[] {
  if (value === null || value === undefined) return ''
  if (Array.isArray(value)) return value.map(String)
  if (kind === 'date' && isDay(String(value))) return formatDay(String(value), lang, 'numeric')
  if (kind === 'money' && typeof value === 'number') return formatBaht(value)
  if (kind === 'checkbox') return value ? 'yes' : ''
  return String(value)
}

/** A text area with a lower limit may be stored in a column of fixed length. */
const minRaisableLimit = 1000

/**
 * Finds the text areas whose text is longer than they allow, and returns a higher limit for each by its name. A text
 * that Mukda composes from several records has no upper bound, and its form must accept it with room for additions.
 */
export function findRaisedLengthLimits(fields: ResolvedFields, texts: object): Map<string, number> {
  const limits = new Map<string, number>()
  for (const [name, {widget}] of flattenFormFields(fields)) {
    const {kind, max = 0} = widget
    const text: unknown = Reflect.get(texts, name)
    if (kind === 'textarea' && max >= minRaisableLimit && typeof text === 'string' && text.length > max)
      limits.set(name, text.length + max)
  }
  return limits
}

/** A longer value is refused before it is normalised, which would hold up other requests. */
const maxParsedLength = 1_000_000

type SubmittedData = {body: Readonly<Record<string, unknown>>; uploads?: RequestState['uploads']}

/**
 * Parses a submitted form. `partial` holds the valid fields. `problemsWith(more)` returns the field errors, plus those
 * errors in `more` whose fields have none yet.
 * @param raisedLimits the result of `findRaisedLengthLimits`
 */
export function parseFormInput<T extends object>(
  fields: ResolvedFields,
  {body, uploads = []}: SubmittedData,
  raisedLimits?: ReadonlyMap<string, number>,
) {
  const problems: Problem[] = []
  function readField(name: string, {widget, schema}: Field): unknown {
    const sent = Object.hasOwn(body, name) ? body[name] : undefined
    const raised = raisedLimits?.get(name)
    const max = raised ?? widget.max ?? maxParsedLength
    if (typeof sent === 'string' && sent.length > Math.max(2 * max, maxParsedLength))
      return void problems.push({field: name, message: {key: 'form.tooLong', values: {max}}})
    const value = widget.kind === 'file' ? uploads.filter(({field}) => field === name) : sent
    const parsed = parseWithLengthLimit(schema, value, raised)
    const [first] = parsed.success ? [] : zodErrorToFieldErrors(parsed.error)
    if (first) problems.push({field: name, message: first.message})
    return parsed.data
  }
  const readRows = ({keys, fieldsOf, nameOf}: NonNullable<Field['rows']>) =>
    keys.map((key) => {
      const parts = Object.entries(fieldsOf(key)).map(([part, each]) => [part, readField(nameOf(part, key), each)])
      return {...Object.fromEntries(parts), key}
    })
  const values = Object.entries(fields).map(([name, field]) => [
    name,
    field && (field.rows ? readRows(field.rows) : readField(name, field)),
  ])
  const invalidNames = new Set(problems.map(({field}) => field))
  const problemsWith = (more: readonly Problem[]): Problem[] => [
    ...problems,
    ...more.filter(({field}) => !invalidNames.has(field)),
  ]
  return {partial: Object.fromEntries(values) as Partial<T>, problemsWith}
}

/**
 * Validates values against declared fields outside a form, such as a workbook row.
 * @throws Refusal invalid
 */
export function parseFields<F extends Fields>(
  fields: F,
  body: SubmittedData['body'],
  check?: (input: Partial<Input<F>>) => readonly Problem[],
): Input<F> {
  const {partial, problemsWith} = parseFormInput<Input<F>>(fields, {body})
  const problems = problemsWith(check?.(partial) ?? [])
  if (problems.length > 0) throw invalid(problems)
  return partial as Input<F>
}

/** Pairs each field of repeated rows with a regular expression that matches its submitted names. */
const rowPatterns = (fields: Fields) =>
  Object.values(fields).flatMap(({rows}) =>
    Object.entries(rows?.fieldsOf('') ?? {}).map(([part, each]): [string, Field] => {
      const around = String(rows?.nameOf(part, '\n')).split('\n')
      return [`^${around.map((text) => text.replace(/[.[\]]/g, '\\$&')).join('.+')}$`, each]
    }),
  )

const typedKinds = new Set<unknown>(['text', 'textarea', 'email', 'tel', 'number', 'money', 'date'])

/** Lists the text that the user typed, in submission order. Choices, hidden values and passwords are excluded. */
export function listEnteredTexts(fields: Fields, body: RequestState['body']): string[] {
  const patterns = rowPatterns(fields).map(([pattern, field]) => [new RegExp(pattern), field] as const)
  const fieldOf = (name: string) => fields[name] ?? patterns.find(([pattern]) => pattern.test(name))?.[1]
  return Object.entries(body).flatMap(([name, text]) =>
    text && typedKinds.has(fieldOf(name)?.widget?.kind) ? text : [],
  )
}
