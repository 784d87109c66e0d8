// The types of form field. One declaration defines a field's widget and its validation.
import {z} from 'zod'
import type {Translate} from '#core'
import type {Day} from '#thai'
import * as parse from '#web/fields'
import type {Upload} from '../http/context.ts'
import type {FieldDefinition, Option} from './form.ts'

/**
 * How a field is displayed. The default label is the message `<messages>.field.<name>`, and `help: true` uses
 * `<messages>.help.<name>`.
 */
export type Widget = Omit<FieldDefinition, 'name' | 'kind' | 'label' | 'help' | 'options'> & {
  kind: FieldDefinition['kind'] | 'hidden'
  label?: string
  help?: string | true
  options?: readonly Option[] | ((t: Translate) => readonly Option[])
  /** For a date field: the user must confirm a date that is more than this many days from today. */
  usualWithin?: number
  /** For a date field: it records when something was done, so a date before today counts as a backdated entry. */
  isActDay?: boolean
  /** For a textarea: pasted tables are preserved, and the user must confirm rows whose columns are ambiguous. */
  keepsTables?: boolean
}

export type Field<T = unknown> = {widget: Widget; schema: z.ZodType<T>; rows?: Rows<Record<string, Field>>}

/**
 * A group of fields that repeats for each key. `fieldsOf` returns the fields of one row, and `nameOf` the name under
 * which a field is submitted.
 */
type Rows<F> = {keys: readonly string[]; fieldsOf(key: string): F; nameOf(field: string, key: string): string}

type Extras = Partial<Widget>

/** An optional field that is left empty has the value null. */
type Value<T, E> = E extends {optional: true} ? T | null : T

/** Creates a field from any widget and schema, for cases that no standard field type covers. */
export const custom = <T>(widget: Widget, schema: z.ZodType<T>): Field<T> => ({widget, schema})

/** Returns a copy of a field that is validated by another schema. */
export const withSchema = <T>({widget}: Field, schema: z.ZodType<T>): Field<T> => ({widget, schema})

/** Types a required field as nullable, so that the form's `adapt` may remove it. */
export const asRemovableField = <T>(field: Field<T>): Field<T | null> => field

function requiredOrOptional<T, E extends Extras>(
  widget: Widget,
  required: z.ZodType<T>,
  optional: z.ZodType<T | null>,
  extras?: E,
) {
  return custom({...widget, ...extras}, extras?.optional ? optional : required) as Field<Value<T, E>>
}

export const text = <const E extends Extras>(max: number, extras?: E) =>
  requiredOrOptional({kind: 'text', max}, parse.requiredText(max), parse.optionalText(max), extras)

/**
 * A text field that `widgets` can turn into radio buttons. With `other`, the last button takes a typed text. The value
 * is the chosen option, or else that text.
 */
export function choiceOrText<const E extends Extras>(max: number, extras?: E) {
  const {widget, schema} = text(max, extras)
  return custom(
    widget,
    z.preprocess((sent) => (Array.isArray(sent) ? (sent.find(Boolean) ?? '') : sent), schema),
  )
}

export const textarea = <const E extends Extras>(max: number, extras?: E) =>
  requiredOrOptional({kind: 'textarea', max}, parse.requiredText(max), parse.optionalText(max), extras)

/**
 * A textarea that preserves pasted tables. Render its value with `partials/paper/typed`, and in printed documents with
 * `typedBlocks`.
 */
export const prose = <const E extends Extras>(max: number, extras?: E) =>
  requiredOrOptional(
    {kind: 'textarea', max, keepsTables: true},
    parse.requiredText(max, parse.textWithTabsSchema),
    parse.optionalText(max, parse.textWithTabsSchema),
    extras,
  )

/** A date field that accepts any format that Thai officials use. Its value is `YYYY-MM-DD`. */
export const date = <const E extends Extras>(extras?: E) =>
  requiredOrOptional({kind: 'date'}, parse.thaiDate(), parse.optionalThaiDate(), extras)

/**
 * A field for the date on which something happened, such as sending a letter or holding a meeting. A date before today
 * is listed for the auditors as backdated. The user must confirm a date about a year or more from today, since its year
 * is probably mistyped.
 */
export const actDay = <const E extends Extras>(extras?: E) =>
  date({isActDay: true, usualWithin: 330, ...extras}) as Field<Value<Day, E>>

/** A field for a deadline or planned date. The user must confirm a date about a year or more away. */
export const plannedDay = <const E extends Extras>(extras?: E) =>
  date({usualWithin: 330, ...extras}) as Field<Value<Day, E>>

export const integer = <const E extends Extras>(min: number, max: number, extras?: E) =>
  requiredOrOptional({kind: 'number'}, parse.wholeNumber(min, max), parse.optionalWholeNumber(min, max), extras)

/** A money field, entered in baht, whose value is in satang. Set `zero` to accept an amount of zero. */
export const money = <const E extends Extras>(amount: {zero?: boolean}, extras?: E) =>
  requiredOrOptional({kind: 'money'}, parse.requiredBaht(amount), parse.optionalBaht(amount), extras)

export const checkbox = (extras?: Extras) => custom({kind: 'checkbox', ...extras}, parse.checkboxFlag())

/** An empty `keyPrefix` is for a field whose labels come from the form's `widgets`. */
const translatedOptions = (values: readonly string[], keyPrefix: string) => (t: Translate) =>
  values.map((value) => ({value, label: keyPrefix ? t(`${keyPrefix}.${value}`) : value}))

/**
 * A question whose answer is yes, no, or null if nobody has given one. Use it in place of a checkbox wherever a rule
 * would read an empty box as a breach. It accepts the values that a checkbox sends.
 */
export const yesNo = (extras?: Extras) =>
  custom(
    {
      kind: 'radios',
      optional: true,
      options: (t) => [...translatedOptions(['yes', 'no'], 'layout')(t), {value: '', label: t('layout.notKnown')}],
      ...extras,
    },
    parse.optionalYesNo(),
  )

/** Radio buttons for choosing one of `values`, each labelled by the message `<keyPrefix>.<value>`. */
export const radios = <const V extends string, const E extends Extras>(
  values: readonly V[],
  keyPrefix: string,
  extras?: E,
) =>
  requiredOrOptional(
    {kind: 'radios', options: translatedOptions(values, keyPrefix)},
    parse.requiredChoice(values),
    parse.optionalChoice(values),
    extras,
  )

/** A drop-down list for choosing one of `values`, each labelled by the message `<keyPrefix>.<value>`. */
export const select = <const V extends string, const E extends Extras>(
  values: readonly V[],
  keyPrefix: string,
  extras?: E,
) => radios(values, keyPrefix, {...extras, kind: 'select'}) as Field<Value<V, E>>

/**
 * A drop-down list for a record's ID, with options supplied by the form's `widgets`. The action must check that the ID
 * is a valid choice.
 */
export const reference = <const E extends Extras>(extras?: E) =>
  requiredOrOptional({kind: 'select'}, parse.requiredText(26), parse.optionalText(26), extras)

/** A hidden field. Its value comes from the form's `values`, and the field is omitted from the page when empty. */
export const hidden = <T>(schema: z.ZodType<T>) => custom({kind: 'hidden'}, schema)

/** Any number of the values, each labelled by the message `<keyPrefix>.<value>`. */
export const checkboxes = <const V extends string>(values: readonly V[], keyPrefix: string, extras?: Extras) =>
  custom(
    {kind: 'checkboxes', options: translatedOptions(values, keyPrefix), ...extras},
    parse.multipleChoiceSchema(values),
  )

/** A field for uploading several files. Their type and size are validated when they are stored. */
export const files = (extras?: Extras) =>
  custom({kind: 'file', multiple: true, optional: true, ...extras}, z.custom<Upload[]>())

/** A field for uploading one file. */
export function file<const E extends Extras>(extras?: E) {
  const first = z.custom<Upload[]>().transform(([upload]) => upload ?? null)
  const required = first.pipe(z.custom<Upload>((upload) => upload !== null, 'form.required'))
  return requiredOrOptional({kind: 'file'}, required, first, extras)
}

/**
 * Builds the default HTML name of a field in a repeated row, such as `amount-3`. A form can replace this naming with
 * its own `nameOf`.
 */
export const rowField = (field: string, key: string | number): string => `${field}-${key}`

/**
 * Repeats a group of fields for each key, like the rows of a table. The value is the list of rows. If the keys depend
 * on the record, declare the field without keys and supply them in `adapt`.
 */
export const rows = <F extends Record<string, Field>>(
  rows: Omit<Rows<F>, 'nameOf'> & {nameOf?: Rows<F>['nameOf']},
) => ({
  ...hidden(z.custom<({[Name in keyof F]: z.output<F[Name]['schema']>} & {key: string})[]>()),
  rows: {nameOf: rowField, ...rows},
})
