// Builders for the questions on a docket step's form. A question defines its field, how the answer is parsed, and how
// the answer appears in the step's summary.
import {z} from 'zod'
import {type Reader, type Translate, translator} from '#core'
import {idsOf, type Message} from '#lib'
import {nameAndPost, officialsCalled, type PostHeld, postsHeldOn} from '#modules/personnel'
import {type Day, formatDay} from '#thai'
import {field, type Option} from '#web'
import * as read from '#web/fields'
import type {StepSummary} from '../docket/dossier.ts'

/** An option of a question. It has either a literal `label`, such as a name, or a message key in `word`. */
export type Choice<V extends string = string> = {value: V} & ({word: string} | Pick<Option, 'label' | 'help'>)

export type Ask<T = unknown> = field.Field<T> & {
  /** Formats the answer for the step's summary. Returns null to leave the answer out. */
  say(answer: T): StepSummary[number]['value'] | null
  /** The field's initial value, as form text. */
  first?: string | string[]
}

export type Asks = Record<string, Ask>
export type Answers<A extends Asks> = {[Name in keyof A]: NonNullable<A[Name]> extends Ask<infer T> ? T : never}

type More = Partial<field.Widget> & Pick<Ask, 'first'>

const ask = <T>({widget, schema}: field.Field<T>, describe: Ask<T>['say'], {first, ...more}: More = {}): Ask<T> => ({
  widget: {...widget, ...more},
  schema,
  say: describe,
  ...(first !== undefined && {first}),
})

const asTyped = (text: string | null) => text
const asDay = (day: Day | null): Message | null => (day === null ? null : {key: 'docket.day', values: {day}})
const optional = {optional: true} as const

/** A date more than this many days from today needs the user's confirmation, because its year is probably mistyped. */
export const usualDays = {usualWithin: 330} as const

export const text = (max: number, more?: More) => ask<string>(field.text(max), asTyped, more)
export const optionalText = (max: number, more?: More) => ask(field.text(max, optional), asTyped, more)
export const lines = (max: number, more?: More) => ask<string>(field.textarea(max), asTyped, more)
export const optionalLines = (max: number, more?: More) => ask(field.textarea(max, optional), asTyped, more)
export const day = (more?: More) => ask<Day>(field.date(usualDays), asDay, more)
export const optionalDay = (more?: More) => ask(field.date({...optional, ...usualDays}), asDay, more)
export const number = (min: number, max: number, more?: More) => ask<number>(field.integer(min, max), String, more)
export const flag = (more?: More) => ask(field.checkbox(optional), (is) => (is ? {key: 'layout.yes'} : null), more)

/** Builds choices whose labels are the messages `<keyPrefix>.<value>`. */
export const worded = <const V extends string>(keyPrefix: string, values: readonly V[]): Choice<V>[] =>
  values.map((value) => ({value, word: `${keyPrefix}.${value}`}))

const valuesOf = <V extends string>(choices: readonly Choice<V>[]) => choices.map(({value}) => value)
const optionsOf = (choices: readonly Choice[]) => (t: Translate) =>
  choices.map((each) => ('word' in each ? {value: each.value, label: t(each.word)} : each))
const kindFor = (choices: readonly Choice[]) => (choices.length > 7 ? 'select' : 'radios')

function wordOf(choices: readonly Choice[], value: string): string | Message {
  const found = choices.find((each) => each.value === value)
  return found && 'word' in found ? {key: found.word} : (found?.label ?? value)
}

export const one = <V extends string>(choices: readonly Choice<V>[], more?: More) =>
  ask<V>(
    field.custom({kind: kindFor(choices), options: optionsOf(choices)}, read.choice(valuesOf(choices))),
    (value) => wordOf(choices, value),
    more,
  )

export const optionalOne = <V extends string>(choices: readonly Choice<V>[], more?: More) =>
  ask<V | null>(
    field.custom({kind: 'select', options: optionsOf(choices), ...optional}, read.optionalChoice(valuesOf(choices))),
    (value) => value && wordOf(choices, value),
    more,
  )

export const some = <V extends string>(choices: readonly Choice<V>[], more?: More) =>
  ask<V[]>(
    field.custom(
      {kind: 'checkboxes', options: optionsOf(choices)},
      read.choices(valuesOf(choices)).transform((values) => [...new Set(values)]),
    ),
    (values) => (values.length > 0 ? values.map((value) => wordOf(choices, value)) : null),
    more,
  )

/** Converts a value from a step's summary back to form input. It is the inverse of the question's `say` method. */
export function typedAgain({widget: {kind, options}}: Ask, value: StepSummary[number]['value']): string | string[] {
  const t = translator('th')
  const choices = typeof options === 'function' ? options(t) : []
  const typed = (each: string | Message) => {
    if (kind === 'checkbox') return 'yes'
    if (typeof each !== 'string' && kind === 'date') return formatDay(String(each.values?.day), 'th', 'numeric')
    const text = typeof each === 'string' ? each : t(each.key, each.values)
    return choices.find(({label}) => label === text)?.value ?? text
  }
  return Array.isArray(value) ? value.map(typed) : typed(value)
}

type Where = {db: Reader; provinceId: string; day: Day}

/**
 * Finds the official with the entered name, and returns their position on the given date. A position number in brackets
 * distinguishes namesakes. Returns an error message if the name is unknown or ambiguous.
 */
export async function officialMeant({db, provinceId, day}: Where, typed: string): Promise<PostHeld | Message> {
  const {name} = nameAndPost(typed)
  const meant = (await officialsCalled(db, provinceId, [typed])).get(typed) ?? []
  if (meant.length > 1) {
    const posts = meant.map((each) => `${each.name} (${each.positionNumber ?? '-'})`).join(', ')
    return {key: 'agenda.problem.severalCalled', values: {name, posts}}
  }
  const [posting] = await postsHeldOn(db, idsOf(meant), day)
  return posting ?? {key: 'docket.problem.notInRegister', values: {name}}
}

/** A question that looks up an official in the personnel register by name. The answer is null if the field is empty. */
export function optionalOfficial(where: Where, more?: More): Ask<PostHeld | null> {
  const {widget, schema} = field.text(240, {help: 'docket.help.official', ...optional})
  const lookedUp = schema.transform(async (typed, context) => {
    const found = typed === null ? null : await officialMeant(where, typed)
    if (found === null || !('key' in found)) return found
    context.addIssue({code: 'custom', message: found.key, params: found.values})
    return z.NEVER
  })
  return ask(
    {widget, schema: lookedUp},
    (posting) => posting && [posting.name, posting.post].filter(Boolean).join(' '),
    more,
  )
}

export function official(where: Where, more?: More): Ask<PostHeld> {
  const params = optionalOfficial(where, {optional: false, ...more})
  return {...params, schema: params.schema.refine((posting) => posting !== null, 'form.required')} as Ask<PostHeld>
}
