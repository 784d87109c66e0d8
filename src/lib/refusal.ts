// A request that is refused. There are a few kinds, each with its HTTP status; any other error is a fault of the
// program.

/** A message by its key in `messages/`, with the values it names. The language is chosen when the page is written. */
export type Message = {key: string; values?: Record<string, string | number>}

/** One problem with a form; `field` is the input's name, or '' for the form as a whole. */
export type Problem = {field: string; message: Message}

/** The page on which a refusal is put right, as its `detail.remedy`. `label` is a message key. */
export type Remedy = {label: string; href: string}

export const statusOf = {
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

export type RefusalKind = keyof typeof statusOf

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

/** The same answer for a record that does not exist and for one the caller may not see. */
export const notFound = () => new Refusal('not-found', {key: 'refusal.notFound'})

/** @throws Refusal not-found */
export function orNotFound<T>(value: T | null | undefined): T {
  if (!value) throw notFound()
  return value
}

export const forbidden = (key = 'refusal.forbidden', values?: Message['values']) =>
  new Refusal('forbidden', values ? {key, values} : {key})

export const conflict = (key: string, detail: Record<string, unknown> = {}) =>
  new Refusal('conflict', {key}, [], detail)

/** All problems of an input at once. */
export const invalid = (problems: Problem[]) => new Refusal('invalid', {key: 'refusal.invalid'}, problems)

/** One problem at one field. */
export const invalidField = (field: string, key: string, values?: Message['values']) =>
  invalid([{field, message: values ? {key, values} : {key}}])
