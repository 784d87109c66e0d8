// Asks the user to confirm before a form is saved: for a date far from today, for text rows that will not print as a
// table, and for side effects of the change.
import {hash} from 'node:crypto'
import type {Translate} from '#core'
import {conflict} from '#lib'
import {cleanTextKeepingTabs, type Day, daysBetween, findFirstMisalignedTableRow, isDay} from '#thai'
import type {Ctx} from '../http/context.ts'
import {flattenFormFields, type ResolvedFields} from './field-set.ts'
import type {FormState} from './form-route.ts'

/** A value derived from a record, such as a deadline, formatted for display. Labels must be unique within a list. */
export type LabelledDerivedValue = {label: string; value: string | null}

/**
 * The hidden field that holds a hash of the confirmation questions the user has seen. A form that is sent without it asks
 * nothing, as when a stored form is replayed after a second person's comparison.
 */
const confirmedField = 'confirmed'

const proseFields = (fields: ResolvedFields) => flattenFormFields(fields).filter(([, {widget}]) => widget?.keepsTables)

export const acceptsConfirmationQuestions = ({state}: Ctx): boolean => state.body[confirmedField] !== undefined

/**
 * Builds a form's hidden `confirmed` field, which holds a hash of the confirmation questions shown to the user, or
 * 'none'. Every form template submits it along with `submission` and `version`.
 */
export const buildConfirmationHashField = ({detail, values}: FormState) => ({
  confirmed: String(detail.digest ?? values?.[confirmedField] ?? 'none'),
})

type DistantDateInput = {
  fields: ResolvedFields
  input: object
  stored: object | null | undefined
  messages: string
  today: Day
}

/**
 * Builds a confirmation question for each date that is unusually far from today. Dates that are already stored are not
 * questioned again.
 */
export function listDistantDateQuestions(
  {fields, input, stored, messages, today}: DistantDateInput,
  t: Translate,
): string[] {
  const before = new Map(Object.entries(stored ?? {}))
  return Object.entries(input).flatMap(([name, day]) => {
    const {usualWithin, label = `${messages}.field.${name}`} = fields[name]?.widget ?? {}
    if (usualWithin === undefined || !isDay(String(day)) || before.get(name) === day) return []
    const days = daysBetween(today, day)
    if (Math.abs(days) <= usualWithin) return []
    return [t(days < 0 ? 'form.askBack.past' : 'form.askBack.ahead', {label: t(label), day, days: Math.abs(days)})]
  })
}

type SentTexts = Pick<DistantDateInput, 'fields' | 'stored' | 'messages'> & {body: Readonly<Record<string, unknown>>}

const maxQuotedLength = 80

const toCleanProse = (value: unknown): string => (typeof value === 'string' ? cleanTextKeepingTabs(value) : '')

/**
 * Builds a confirmation question for each new or edited text that seems to contain a pasted table whose columns cannot
 * be recognised. The question warns that those rows will not be printed as a table.
 */
export function listTableRowQuestions({fields, body, stored, messages}: SentTexts, t: Translate): string[] {
  const before = new Map(Object.entries(stored ?? {}))
  return proseFields(fields).flatMap(([name, {widget}]) => {
    const text = toCleanProse(body[name])
    const first = text === toCleanProse(before.get(name)) ? null : findFirstMisalignedTableRow(text)
    if (first === null) return []
    const row = first.length > maxQuotedLength ? `${first.slice(0, maxQuotedLength)}…` : first
    return [
      t('form.askBack.uncertainRows', {label: t(widget.label ?? `${messages}.field.${name}`, widget.values), row}),
    ]
  })
}

export function describeConsequenceChanges(
  before: readonly LabelledDerivedValue[],
  after: readonly LabelledDerivedValue[],
  t: Translate,
): string[] {
  const valueIn = (list: readonly LabelledDerivedValue[], label: string) =>
    list.find((each) => each.label === label)?.value ?? t('layout.none')
  return [...new Set([...before, ...after].map(({label}) => label))].flatMap((label) => {
    const values = {label, before: valueIn(before, label), after: valueIn(after, label)}
    return values.before === values.after ? [] : [t('form.askBack.changes', values)]
  })
}

/**
 * Requires the user to have confirmed exactly these questions by submitting the form again.
 * @throws Refusal conflict, with the questions to show
 */
export function requireConfirmed({state}: Ctx, questions: string[]): void {
  if (questions.length === 0) return
  const digest = hash('sha256', questions.join('\n')).slice(0, 16)
  if (state.body[confirmedField] === digest) return
  throw conflict('form.askBack.title', {questions, digest, hadFiles: state.uploads.length > 0})
}

/**
 * Builds the notice above a form that is shown again with confirmation questions. Returns null for any other refusal.
 */
export function buildConfirmationQuestionsNotice({detail}: FormState, t: Translate) {
  if (!Array.isArray(detail.questions)) return null
  return {
    text: t(detail.hadFiles ? 'form.askBack.againWithFiles' : 'form.askBack.again'),
    items: detail.questions.map((text: string) => ({text, href: null})),
  }
}
