// The kinds of form field. One declaration gives a field its widget, its validation and its description for programs.
import {z} from 'zod'
import type {Translate} from '#core'
import type {Day} from '#thai'
import * as parse from '#web/fields'
import type {Upload} from '../http/context.ts'
import type {FieldDefinition, Option} from './form.ts'

/** The label is the message `<messages>.field.<name>` unless another is named; `help: true` is `<messages>.help.<name>`. */
export type Widget = Omit<FieldDefinition, 'name' | 'kind' | 'label' | 'help' | 'options'> & {
  kind: FieldDefinition['kind'] | 'hidden'
  label?: string
  help?: string | true
  options?: readonly Option[] | ((t: Translate) => readonly Option[])
  /** For a date: a day that is more than so many days from today is asked back once. */
  usualWithin?: number
  /** For a date: it says when something was done, so a day before today is a late entry. */
  isActDay?: boolean
  /** For a textarea: it keeps pasted tables, and rows whose columns are uncertain are asked back once. */
  keepsTables?: boolean
}

export type Field<T = unknown> = {widget: Widget; schema: z.ZodType<T>; rows?: Rows<Record<string, Field>>}

/** `fieldsOf` gives the fields of the row with that key, and `nameOf` the name under which one of them is sent. */
type Rows<F> = {keys: readonly string[]; fieldsOf(key: string): F; nameOf(field: string, key: string): string}

type Extras = Partial<Widget>

/** An optional field that is left empty has the value null. */
type Value<T, E> = E extends {optional: true} ? T | null : T

/** For a field that none of the kinds below fits. */
export const custom = <T>(widget: Widget, schema: z.ZodType<T>): Field<T> => ({widget, schema})

/** The same widget, read by another schema. */
export const parsedBy = <T>({widget}: Field, schema: z.ZodType<T>): Field<T> => ({widget, schema})

/** A required field that `adapt` may leave out. */
export const omissible = <T>(field: Field<T>): Field<T | null> => field

function either<T, E extends Extras>(
  widget: Widget,
  required: z.ZodType<T>,
  optional: z.ZodType<T | null>,
  extras?: E,
) {
  return custom({...widget, ...extras}, extras?.optional ? optional : required) as Field<Value<T, E>>
}

export const text = <const E extends Extras>(max: number, extras?: E) =>
  either({kind: 'text', max}, parse.requiredText(max), parse.optionalText(max), extras)

export const textarea = <const E extends Extras>(max: number, extras?: E) =>
  either({kind: 'textarea', max}, parse.requiredText(max), parse.optionalText(max), extras)

/** A textarea that keeps pasted tables. Show it by `partials/paper/typed`, and on paper by `typedBlocks`. */
export const prose = <const E extends Extras>(max: number, extras?: E) =>
  either(
    {kind: 'textarea', max, keepsTables: true},
    parse.requiredText(max, parse.withTabs),
    parse.optionalText(max, parse.withTabs),
    extras,
  )

/** Typed in any form that Thai officials write; its value is `YYYY-MM-DD`. */
export const date = <const E extends Extras>(extras?: E) =>
  either({kind: 'date'}, parse.thaiDate(), parse.optionalThaiDate(), extras)

/**
 * The day on which something was sent, received, held or decided. A day before today is listed for the auditors, and
 * one about a year away is asked back, since its year is likely mistyped.
 */
export const actDay = <const E extends Extras>(extras?: E) =>
  date({isActDay: true, usualWithin: 330, ...extras}) as Field<Value<Day, E>>

/** A deadline or a day that is planned. One about a year away is asked back too. */
export const plannedDay = <const E extends Extras>(extras?: E) =>
  date({usualWithin: 330, ...extras}) as Field<Value<Day, E>>

export const integer = <const E extends Extras>(min: number, max: number, extras?: E) =>
  either({kind: 'number'}, parse.wholeNumber(min, max), parse.optionalWholeNumber(min, max), extras)

/** Typed in baht; its value is in satang. `zero`: zero is allowed. */
export const money = <const E extends Extras>(amount: {zero?: boolean}, extras?: E) =>
  either({kind: 'money'}, parse.baht(amount), parse.optionalBaht(amount), extras)

export const checkbox = (extras?: Extras) => custom({kind: 'checkbox', ...extras}, parse.flag())

const labelled = (values: readonly string[], keyPrefix: string) => (t: Translate) =>
  values.map((value) => ({value, label: t(`${keyPrefix}.${value}`)}))

/** One of the values, each labelled by the message `<keyPrefix>.<value>`. */
export const radios = <const V extends string, const E extends Extras>(
  values: readonly V[],
  keyPrefix: string,
  extras?: E,
) =>
  either(
    {kind: 'radios', options: labelled(values, keyPrefix)},
    parse.choice(values),
    parse.optionalChoice(values),
    extras,
  )

/** The same in a drop-down list. */
export const select = <const V extends string, const E extends Extras>(
  values: readonly V[],
  keyPrefix: string,
  extras?: E,
) => radios(values, keyPrefix, {...extras, kind: 'select'}) as Field<Value<V, E>>

/** The id of a record, chosen among the options that the form's `widgets` gives. The action checks that it is one. */
export const reference = <const E extends Extras>(extras?: E) =>
  either({kind: 'select'}, parse.requiredText(26), parse.optionalText(26), extras)

/** A value that the form carries along unseen. It comes from `values`, and is left out of the page when it is empty. */
export const hidden = <T>(schema: z.ZodType<T>) => custom({kind: 'hidden'}, schema)

/** Any number of the values, each labelled by the message `<keyPrefix>.<value>`. */
export const checkboxes = <const V extends string>(values: readonly V[], keyPrefix: string, extras?: Extras) =>
  custom({kind: 'checkboxes', options: labelled(values, keyPrefix), ...extras}, parse.choices(values))

/** Its value is the list of uploads. Their kind and size are checked where they are stored. */
export const files = (extras?: Extras) =>
  custom({kind: 'file', multiple: true, optional: true, ...extras}, z.custom<Upload[]>())

/** One upload. */
export function file<const E extends Extras>(extras?: E) {
  const first = z.custom<Upload[]>().transform(([upload]) => upload ?? null)
  const required = first.pipe(z.custom<Upload>((upload) => upload !== null, 'form.required'))
  return either({kind: 'file'}, required, first, extras)
}

/** The name under which a field of a row is sent, unless the form has a `nameOf` of its own. */
export const rowField = (field: string, key: string | number): string => `${field}-${key}`

/**
 * The same fields for each of several keys, as in the rows of a table. Its value lists the rows. Where the keys depend
 * on the record, the form declares it with none and gives them in `adapt`.
 */
export const rows = <F extends Record<string, Field>>(
  rows: Omit<Rows<F>, 'nameOf'> & {nameOf?: Rows<F>['nameOf']},
) => ({
  ...hidden(z.custom<({[Name in keyof F]: z.output<F[Name]['schema']>} & {key: string})[]>()),
  rows: {nameOf: rowField, ...rows},
})
