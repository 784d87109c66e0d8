// `Refusal` is the error for a rejected request. Each kind has an HTTP status, and any other error is an internal
// fault.

/**
 * A translatable message: its key in `messages/`, and the values for its placeholders. It is translated when the page
 * is rendered.
 */
export type Message = {key: string; values?: Record<string, string | number>}

/** One problem with a form; `field` is the input's name, or '' for the form as a whole. */
export type Problem = {
  field: string
  message: Message
  /** Set if the value is only doubtful. Names the checkbox with which the user confirms it. */
  confirmedBy?: string
}

/** A link to the page where the user can resolve a refusal, passed as its `detail.remedy`. `label` is a message key. */
export type RefusalFixLink = {label: string; href: string}

export const refusalHttpStatus = {
  'bad-request': 400,
  unauthenticated: 401,
  forbidden: 403,
  'not-found': 404,
  conflict: 409,
  'too-large': 413,
  invalid: 422,
  'too-many': 429,
  busy: 503,
} as const

export type RefusalKind = keyof typeof refusalHttpStatus

export class Refusal extends Error {
  readonly kind: RefusalKind
  readonly reason: Message
  readonly problems: Problem[]
  /** What the page needs to explain the refusal, such as the other person's version after a conflict. */
  readonly detail: Record<string, unknown>

  constructor(kind: RefusalKind, message: Message, problems: Problem[] = [], detail: Record<string, unknown> = {}) {
    super(`${kind}: ${message.key}`)
    this.kind = kind
    this.reason = message
    this.problems = problems
    this.detail = detail
  }
}

/** Creates the 404 refusal, which is identical for a record that does not exist and one that the caller may not see. */
export const notFound = () => new Refusal('not-found', {key: 'refusal.notFound'})

/**
 * Returns `value` if it is truthy.
 * @throws Refusal not-found otherwise
 */
export function orNotFound<T>(value: T | null | undefined): T {
  if (!value) throw notFound()
  return value
}

export const forbidden = (key = 'refusal.forbidden', values?: Message['values']) =>
  new Refusal('forbidden', values ? {key, values} : {key})

export const conflict = (key: string, detail: Record<string, unknown> = {}) =>
  new Refusal('conflict', {key}, [], detail)

/** Creates a refusal for invalid input, with all of its validation errors. */
export const invalid = (problems: Problem[]) => new Refusal('invalid', {key: 'refusal.invalid'}, problems)

/** Creates a refusal for invalid input, with one error on one field. */
export const invalidField = (field: string, key: string, values?: Message['values']) =>
  invalid([{field, message: values ? {key, values} : {key}}])
