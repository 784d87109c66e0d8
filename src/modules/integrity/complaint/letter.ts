// The fields and processing shared by the officer's complaint form and the public complaint form.
import {blindIndex, type Keys, type Problem, parsePastedAddress} from '#lib'
import {cleanText} from '#thai'
import {field, type Input} from '#web'
import {multipleChoiceSchema, optionalText, requiredText} from '#web/fields'
import {type ComplainantIdentity, complainantIdentityFields, redactComplainant} from '../complainant/complainant.ts'
import {caseManagerRoles, complaintCategories} from '../docket/docket.ts'

export const maxComplaintLength = 20_000

const identityField = (name: string, max: number, widget: {kind?: 'tel' | 'email'; width?: 'medium'} = {}) =>
  field.custom(
    {kind: 'text', label: `intake.field.${name}`, max, rows: 2, optional: true, autocomplete: 'off', ...widget},
    optionalText(max).transform((text) => text && cleanText(widget.kind === 'email' ? parsePastedAddress(text) : text)),
  )

const shortTextareaOptions = {rows: 2, optional: true} as const

/** The fields for a complaint's content. Each form supplies its own labels and help, worded for its audience. */
export const complaintContentFields = {
  title: field.custom({kind: 'text', max: 200, rows: 2, autocomplete: 'off'}, requiredText(200).transform(cleanText)),
  category: field.radios(complaintCategories, 'docket.category', {label: 'docket.field.category'}),
  against: field.textarea(1000, {...shortTextareaOptions, help: true}),
  named: field.withSchema(
    field.checkboxes(caseManagerRoles, 'docket.desk', {
      label: 'intake.field.named',
      help: 'intake.help.named',
      optional: true,
    }),
    multipleChoiceSchema(caseManagerRoles).transform((ticked) =>
      caseManagerRoles.filter((desk) => ticked.includes(desk)),
    ),
  ),
  what: field.textarea(maxComplaintLength, {rows: 8, help: true}),
  whenWhere: field.textarea(2000, shortTextareaOptions),
  evidence: field.textarea(4000, shortTextareaOptions),
  witnesses: field.textarea(4000, shortTextareaOptions),
}

export const buildComplainantFields = (area: 'intake' | 'publicReport') => ({
  signed: field.radios(['yes', 'no'], `${area}.signed`, {help: true}),
  name: identityField('name', 200),
  address: identityField('address', 400),
  phone: identityField('phone', 60, {kind: 'tel', width: 'medium'}),
  email: identityField('email', 200, {kind: 'email'}),
  nationalId: identityField('nationalId', 30, {width: 'medium'}),
  wantsSecrecy: field.checkbox({optional: true}),
})

/** The fields of the public complaint form. */
export const publicComplaintFields = {...complaintContentFields, ...buildComplainantFields('publicReport')}
export type ComplaintInput = Input<typeof publicComplaintFields>

const isFilledIn = (body: Record<string, unknown>, name: string): boolean => cleanText(String(body[name] ?? '')) !== ''

/**
 * Validates the identity fields against the choice to sign or stay anonymous. Conflicting input is rejected instead of
 * being silently dropped or stored.
 */
export function validateAnonymityChoice(body: Record<string, unknown>): Problem[] {
  if (body.signed === 'yes')
    return isFilledIn(body, 'name') ? [] : [{field: 'name', message: {key: 'intake.problem.name'}}]
  const typed = body.signed === 'no' ? complainantIdentityFields.filter((part) => isFilledIn(body, part)) : []
  return typed.map((part) => ({field: part, message: {key: 'intake.problem.unsigned'}}))
}

export const readComplainantIdentity = ({
  signed,
  name,
  address,
  phone,
  email,
  nationalId,
}: ComplaintInput): ComplainantIdentity | null => (signed === 'yes' ? {name, address, phone, email, nationalId} : null)

/** Builds a docket's text columns from a complaint, with mentions of the complainant redacted. */
export function buildRedactedDocketTextColumns(letter: ComplaintInput) {
  const without = (text: string) => redactComplainant(text, readComplainantIdentity(letter), letter.against)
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

type HashedField = 'title' | 'against' | 'named' | 'what' | 'whenWhere' | 'evidence' | 'witnesses'

/**
 * Hashes a complaint's text and the people it names, to detect duplicates. Whitespace and the complainant's identity do
 * not affect the hash.
 */
export function hashComplaint(keys: Keys, letter: Pick<ComplaintInput, HashedField>, ...more: unknown[]): string {
  const {title, against, named, what, whenWhere, evidence, witnesses} = letter
  const texts = [title, against, what, whenWhere, evidence, witnesses].map((text) => text?.replace(/\s/g, ''))
  return blindIndex(keys, 'complaint', JSON.stringify([texts, named, more]))
}
