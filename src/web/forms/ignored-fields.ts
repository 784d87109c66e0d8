// A form ignores the fields that it does not have, because released programs may send such fields. The JSON answer
// names them, and a caller that sends `Prefer: handling=strict` (RFC 7240) gets a refusal instead.
import {idPattern, invalid, type Problem, Refusal} from '#lib'
import type {Ctx} from '../http/context.ts'

/** The fields that every form takes besides its own. */
const commonFieldNames = ['version', 'baseline', 'confirmed']

/** A body can hold very many fields, so the answer names only the first ones. */
const maxNamedFields = 100

const strictPreference = /(?:^|,)\s*handling\s*=\s*("?)strict\1\s*(?:[,;]|$)/i

export const prefersStrictHandling = (ctx: Ctx): boolean => strictPreference.test(ctx.get('Prefer'))

export const listSentFieldNames = ({state}: Ctx): string[] => [
  ...new Set([...Object.keys(state.body), ...state.uploads.map(({field}) => field)]),
]

/** Builds a form's `reads` for fields that the form reads from the request's body without declaring them. */
export const alsoReads =
  (...names: string[]) =>
  (declared: string[]): string[] => [...declared, ...names]

/** Stores the names of the sent fields that the form does not read in `ctx.state.ignoredFields`. */
export function recordIgnoredFields(ctx: Ctx, sent: readonly string[], read: readonly string[]): void {
  const known = new Set([...commonFieldNames, ...read])
  // A `submission` that is not a ULID does not prevent a repetition, so the caller must learn that it is ignored.
  const {submission} = ctx.state.body
  if (!submission || idPattern.test(String(submission))) known.add('submission')
  const ignored = sent.filter((name) => !known.has(name))
  if (ignored.length > 0) ctx.state.ignoredFields = ignored.slice(0, maxNamedFields)
  if (prefersStrictHandling(ctx)) ctx.set('Preference-Applied', 'handling=strict')
}

const listRefusedFields = (ctx: Ctx): Problem[] =>
  prefersStrictHandling(ctx)
    ? (ctx.state.ignoredFields ?? []).map((field) => ({field, message: {key: 'form.fieldUnknown'}}))
    : []

/** @throws Refusal invalid if the caller prefers strict handling and has sent a field that the form does not read */
export function requireKnownFields(ctx: Ctx): void {
  const problems = listRefusedFields(ctx)
  if (problems.length > 0) throw invalid(problems)
}

/** Adds the unknown fields to a refusal of invalid input, so that a strict caller gets all errors at once. */
export function includeUnknownFields(ctx: Ctx, error: unknown): unknown {
  if (!(error instanceof Refusal) || error.kind !== 'invalid') return error
  const more = listRefusedFields(ctx).filter(({field}) => !error.problems.some((each) => each.field === field))
  return more.length > 0 ? new Refusal('invalid', error.reason, [...error.problems, ...more], error.detail) : error
}

/** Adds `ignoredFields` to a JSON answer. A file is sent unchanged. */
export function nameIgnoredFieldsInAnswer(ctx: Ctx): void {
  const {ignoredFields} = ctx.state
  if (ignoredFields && ctx.body?.constructor === Object) ctx.body = {...ctx.body, ignoredFields}
}
