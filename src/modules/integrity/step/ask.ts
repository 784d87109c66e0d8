// The questions of a step's form: each is its field, how it is read, and how the answer is put into words.
import {z} from 'zod'
import {type Reader, type Translate, translator} from '#core'
import {idsOf, type Message} from '#lib'
import {nameAndPost, officialsCalled, type PostHeld, postsHeldOn} from '#modules/personnel'
import {type Day, formatDay} from '#thai'
import {field, type Option} from '#web'
import * as read from '#web/fields'
import type {StepSummary} from '../docket/dossier.ts'

/** `word`: a message key, for a label that is not a name. */
export type Choice<V extends string = string> = {value: V} & ({word: string} | Pick<Option, 'label' | 'help'>)

export type Ask<T = unknown> = field.Field<T> & {
  /** Null: it is not shown under the step. */
  say(answer: T): StepSummary[number]['value'] | null
  /** What the field holds at first, as typed. */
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

/** A day further from today is asked back, since its year is likely mistyped. */
export const usualDays = {usualWithin: 330} as const

export const text = (max: number, more?: More) => ask<string>(field.text(max), asTyped, more)
export const optionalText = (max: number, more?: More) => ask(field.text(max, optional), asTyped, more)
export const lines = (max: number, more?: More) => ask<string>(field.textarea(max), asTyped, more)
export const optionalLines = (max: number, more?: More) => ask(field.textarea(max, optional), asTyped, more)
export const day = (more?: More) => ask<Day>(field.date(usualDays), asDay, more)
export const optionalDay = (more?: More) => ask(field.date({...optional, ...usualDays}), asDay, more)
export const number = (min: number, max: number, more?: More) => ask<number>(field.integer(min, max), String, more)
export const flag = (more?: More) => ask(field.checkbox(optional), (is) => (is ? {key: 'layout.yes'} : null), more)

/** Values whose labels are the messages `<words>.<value>`. */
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

/** The reverse of `say`. */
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
 * The official whom a typed name means, with his post on a day. The number of a post in brackets tells namesakes
 * apart. Otherwise what is wrong with the name.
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

/** An official of the register, by his name; null when nothing was typed. */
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
