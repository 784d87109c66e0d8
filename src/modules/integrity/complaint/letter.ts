// A complaint as it is written down, by an officer or by the complainant himself: what both forms ask and do.
import {z} from 'zod'
import type {Translate} from '#core'
import {blindIndex, type Keys, type Problem} from '#lib'
import {cleanText} from '#thai'
import {type FieldDefinition, optionsOf, type State} from '#web'
import {choice, choices, flag, optionalText, requiredText} from '#web/fields'
import {type Identity, identityParts, withoutWriter} from '../complainant/complainant.ts'
import {categories, desks} from '../docket/docket.ts'

export const longest = 20_000

const rowOf = (max: number) => optionalText(max).transform((text) => text && cleanText(text))

export const letterInput = z.object({
  title: requiredText(200).transform(cleanText),
  category: choice(categories),
  against: optionalText(1000),
  named: choices(desks).transform((ticked) => desks.filter((desk) => ticked.includes(desk))),
  what: requiredText(longest),
  whenWhere: optionalText(2000),
  evidence: optionalText(4000),
  witnesses: optionalText(4000),
  signed: choice(['yes', 'no']),
  name: rowOf(200),
  address: rowOf(400),
  phone: rowOf(60),
  email: rowOf(200),
  nationalId: rowOf(30),
  wantsSecrecy: flag(),
})

export type Letter = z.output<typeof letterInput>

export const isTyped = (body: State['body'], name: string): boolean => cleanText(String(body[name] ?? '')) !== ''

/** A name that was typed is never dropped or kept against what was chosen. */
export function signatureProblems(body: State['body']): Problem[] {
  if (body.signed === 'yes')
    return isTyped(body, 'name') ? [] : [{field: 'name', message: {key: 'intake.problem.name'}}]
  const typed = body.signed === 'no' ? identityParts.filter((part) => isTyped(body, part)) : []
  return typed.map((field) => ({field, message: {key: 'intake.problem.unsigned'}}))
}

export const writerOf = ({signed, name, address, phone, email, nationalId}: Letter): Identity | null =>
  signed === 'yes' ? {name, address, phone, email, nationalId} : null

/** What of a letter stands in the docket. */
export function textsOf(letter: Letter) {
  const without = (text: string) => withoutWriter(text, writerOf(letter))
  const {against, whenWhere, evidence, witnesses} = letter
  return {
    kind: 'complaint' as const,
    category: letter.category,
    title: without(letter.title).slice(0, 255).trim(),
    against: against && without(against),
    what: without(letter.what),
    whenWhere: whenWhere && without(whenWhere),
    evidence: evidence && without(evidence),
    witnesses: witnesses && without(witnesses),
  }
}

type Worded = 'title' | 'against' | 'named' | 'what' | 'whenWhere' | 'evidence' | 'witnesses'

/** The same for the same words about the same people, whoever signs them and however they are spaced. */
export function letterHashOf(keys: Keys, letter: Pick<Letter, Worded>, ...more: unknown[]): string {
  const {title, against, named, what, whenWhere, evidence, witnesses} = letter
  const texts = [title, against, what, whenWhere, evidence, witnesses].map((text) => text?.replace(/\s/g, ''))
  return blindIndex(keys, 'complaint', JSON.stringify([texts, named, more]))
}

export const namedField = (t: Translate): FieldDefinition => ({
  name: 'named',
  kind: 'checkboxes',
  label: 'intake.field.named',
  help: 'intake.help.named',
  optional: true,
  options: optionsOf(desks, 'docket.desk', t),
})

/** `area`: the messages that speak to the one who fills it in. */
export function letterFields(area: 'intake' | 'publicReport', t: Translate) {
  const text = (name: string, max: number, more: Partial<FieldDefinition> = {}): FieldDefinition => ({
    name,
    kind: 'textarea',
    label: `${area}.field.${name}`,
    max,
    rows: 2,
    optional: true,
    ...more,
  })
  const own = (name: string, max: number, more: Partial<FieldDefinition> = {}) =>
    text(name, max, {kind: 'text', label: `intake.field.${name}`, autocomplete: 'off', ...more})
  const matter: FieldDefinition[] = [
    text('title', 200, {kind: 'text', optional: false, autocomplete: 'off'}),
    {
      name: 'category',
      kind: 'radios',
      label: 'docket.field.category',
      options: optionsOf(categories, 'docket.category', t),
    },
    text('against', 1000, {help: `${area}.help.against`}),
    namedField(t),
    text('what', longest, {optional: false, rows: 8, help: `${area}.help.what`}),
    text('whenWhere', 2000),
    text('evidence', 4000),
    text('witnesses', 4000),
  ]
  const writer: FieldDefinition[] = [
    {
      name: 'signed',
      kind: 'radios',
      label: `${area}.field.signed`,
      help: `${area}.help.signed`,
      options: optionsOf(['yes', 'no'], `${area}.signed`, t),
    },
    own('name', 200),
    own('address', 400),
    own('phone', 60, {kind: 'tel', width: 'medium'}),
    own('email', 200, {kind: 'email'}),
    ...(area === 'intake' ? [own('nationalId', 30, {width: 'medium'})] : []),
    {name: 'wantsSecrecy', kind: 'checkbox', label: `${area}.field.wantsSecrecy`, optional: true},
  ]
  return {matter, writer}
}
