// Fills in a form for a program as a person would: the form opens with its stored values, and only the sent fields are
// changed.
import type {Deps} from '#core'
import {orNotFound, type Problem} from '#lib'
import type {Lang} from '#thai'
import {
  type Ctx,
  type FieldDefinition,
  findFormRequest,
  getInitialFormValues,
  type OpenedForm,
  type RequestState,
} from '#web'
import {describeUnknownChoice, findChoice} from './read-request.ts'

type FormBody = RequestState['body']

const isTexts = (value: unknown): value is string | string[] => [value].flat().every((each) => typeof each === 'string')

function toFormValue(value: unknown): string | string[] {
  if (Array.isArray(value)) return value.map(String)
  return typeof value === 'boolean' ? (value ? 'yes' : 'no') : String(value ?? '')
}

/** Converts values to the fields that a browser sends. Files travel apart, in `state.uploads`. */
const toFormBody = (values: object): FormBody =>
  Object.fromEntries(
    Object.entries(values)
      .filter(([, value]) => value !== undefined && [value].flat().every((each) => typeof (each ?? '') !== 'object'))
      .map(([name, value]) => [name, toFormValue(value)]),
  )

/** Replaces the English labels among the sent values by the values of their options. */
function replaceLabels(sent: Record<string, unknown>, fields: readonly FieldDefinition[]): Record<string, unknown> {
  const replaced = fields.flatMap(({name, options}) => {
    const value = Object.hasOwn(sent, name) ? sent[name] : null
    // A longer list cannot be valid, and looking up its thousands of texts would hold up the server.
    if (!options || !isTexts(value) || [value].flat().length > options.length) return []
    const values = [value].flat().map((text) => (text && findChoice(options, text)) ?? text)
    return String(values) === String(value) ? [] : [[name, Array.isArray(value) ? values : values[0]]]
  })
  return Object.fromEntries(replaced)
}

const unknownChoiceKeys = ['form.choiceUnknown', 'api.expected.id']

/** One choice, such as the kind of an order, can add further choices to the form. */
const maxLabelRounds = 3

/**
 * Opens the form that is submitted to `url`. `resolved` holds the sent fields with values in place of English labels.
 * @throws Refusal if the caller may not use the form
 */
export async function fillForm(deps: Deps, ctx: Ctx, url: string, sent: Record<string, unknown>) {
  async function open(values: object, lang: Lang = 'en'): Promise<OpenedForm> {
    const request = await findFormRequest(deps, ctx, url, {body: toFormBody(values), lang})
    return orNotFound(await request.form.open?.(request.ctx))
  }

  let resolved = sent
  let form = await open(resolved)
  for (let round = 0; round < maxLabelRounds; round++) {
    const replaced = replaceLabels(resolved, form.visible)
    if (Object.keys(replaced).length === 0) break
    resolved = {...resolved, ...replaced}
    form = await open(resolved)
  }
  let values: FormBody = {}

  return {
    resolved,
    /** Builds the body to submit from the valid `changes`, and finds the changes that the form would ignore. */
    async complete(changes: object, {submission, version, baseline}: Record<string, unknown>) {
      const current = await open(changes, ctx.state.lang)
      const stored = toFormBody(getInitialFormValues(current))
      const changed = toFormBody(changes)
      values = {...stored, ...changed, ...toFormBody({submission, baseline, version: version ?? current.version})}
      for (const {name, kind} of current.visible) if (kind === 'checkboxes' && values[name] === '') values[name] = []
      const isNew = ([name, value]: [string, unknown]) =>
        !['', 'no', String(stored[name])].includes(String(value)) &&
        (sent[name] === undefined || String(sent[name]) !== String(stored[name]))
      const problems = Object.entries(changed)
        .filter(isNew)
        .flatMap(([name]) => findReasonToIgnore(current, name, values) ?? [])
      return {values, problems, hasVersion: current.version !== undefined}
    },
    /** Adds the nearest valid value to the form's refusals of a choice. */
    explain: (problems: readonly Problem[]): Problem[] =>
      problems.map((problem) => {
        const {options} = form.visible.find(({name}) => name === problem.field) ?? {}
        if (!options || !unknownChoiceKeys.includes(problem.message.key)) return problem
        return {
          ...problem,
          message: describeUnknownChoice(options, String(resolved[problem.field] ?? values[problem.field])),
        }
      }),
  }
}

/** A person cannot send a field that the form does not offer for this record, or shows only with another choice. */
function findReasonToIgnore({visible, hidden}: OpenedForm, field: string, values: FormBody): Problem | null {
  if (![...visible, ...hidden].some(({name}) => name === field)) return {field, message: {key: 'api.notForRecord'}}
  const {shownIf} = visible.find(({name}) => name === field) ?? {}
  if (!shownIf || !visible.some(({name}) => name === shownIf.field)) return null
  if ([values[shownIf.field]].flat().some((value) => shownIf.is.includes(value ?? ''))) return null
  return {field, message: {key: 'api.onlyWith', values: {other: shownIf.field, values: shownIf.is.join(', ')}}}
}
