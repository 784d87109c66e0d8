// The fields and processing shared by the officer's complaint form and the public complaint form.
import {blindIndex, type Keys, type Problem, pastedAddress} from '#lib'
import {cleanText} from '#thai'
import {field, type Input} from '#web'
import {choices, optionalText, requiredText} from '#web/fields'
import {type Identity, identityParts, withoutWriter} from '../complainant/complainant.ts'
import {categories, desks} from '../docket/docket.ts'

export const longest = 20_000

const personal = (name: string, max: number, widget: {kind?: 'tel' | 'email'; width?: 'medium'} = {}) =>
  field.custom(
    {kind: 'text', label: `intake.field.${name}`, max, rows: 2, optional: true, autocomplete: 'off', ...widget},
    optionalText(max).transform((text) => text && cleanText(widget.kind === 'email' ? pastedAddress(text) : text)),
  )

const brief = {rows: 2, optional: true} as const

/** The fields for a complaint's content. Each form supplies its own labels and help, worded for its audience. */
export const matterFields = {
  title: field.custom({kind: 'text', max: 200, rows: 2, autocomplete: 'off'}, requiredText(200).transform(cleanText)),
  category: field.radios(categories, 'docket.category', {label: 'docket.field.category'}),
  against: field.textarea(1000, {...brief, help: true}),
  named: field.parsedBy(
    field.checkboxes(desks, 'docket.desk', {label: 'intake.field.named', help: 'intake.help.named', optional: true}),
    choices(desks).transform((ticked) => desks.filter((desk) => ticked.includes(desk))),
  ),
  what: field.textarea(longest, {rows: 8, help: true}),
  whenWhere: field.textarea(2000, brief),
  evidence: field.textarea(4000, brief),
  witnesses: field.textarea(4000, brief),
}

export const writerFields = (area: 'intake' | 'publicReport') => ({
  signed: field.radios(['yes', 'no'], `${area}.signed`, {help: true}),
  name: personal('name', 200),
  address: personal('address', 400),
  phone: personal('phone', 60, {kind: 'tel', width: 'medium'}),
  email: personal('email', 200, {kind: 'email'}),
  nationalId: personal('nationalId', 30, {width: 'medium'}),
  wantsSecrecy: field.checkbox({optional: true}),
})

/** The fields of the public complaint form. */
export const letterFields = {...matterFields, ...writerFields('publicReport')}
export type Letter = Input<typeof letterFields>

const isTyped = (body: Record<string, unknown>, name: string): boolean => cleanText(String(body[name] ?? '')) !== ''

/**
 * Validates the identity fields against the choice to sign or stay anonymous. Conflicting input is rejected instead of
 * being silently dropped or stored.
 */
export function signatureProblems(body: Record<string, unknown>): Problem[] {
  if (body.signed === 'yes')
    return isTyped(body, 'name') ? [] : [{field: 'name', message: {key: 'intake.problem.name'}}]
  const typed = body.signed === 'no' ? identityParts.filter((part) => isTyped(body, part)) : []
  return typed.map((part) => ({field: part, message: {key: 'intake.problem.unsigned'}}))
}

export const writerOf = ({signed, name, address, phone, email, nationalId}: Letter): Identity | null =>
  signed === 'yes' ? {name, address, phone, email, nationalId} : null

/** Builds a docket's text columns from a complaint, with mentions of the complainant redacted. */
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

/**
 * Hashes a complaint's text and the people it names, to detect duplicates. Whitespace and the complainant's identity do
 * not affect the hash.
 */
export function letterHashOf(keys: Keys, letter: Pick<Letter, Worded>, ...more: unknown[]): string {
  const {title, against, named, what, whenWhere, evidence, witnesses} = letter
  const texts = [title, against, what, whenWhere, evidence, witnesses].map((text) => text?.replace(/\s/g, ''))
  return blindIndex(keys, 'complaint', JSON.stringify([texts, named, more]))
}
