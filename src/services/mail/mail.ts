// A mail is an outbox row, written in the transaction of the change that it reports and sent afterwards.
import type {Config} from '#core'
import {dayMs, minuteMs} from '#lib'

export type Content = {
  subject: string
  text: string
  attachments?: {name: string; type: string; bytes: Uint8Array}[]
  /** An entry that mail programs offer to put into the calendar; `method` as in its text. */
  calendar?: {method: 'PUBLISH' | 'REQUEST' | 'CANCEL'; text: string}
}

export type Mail = Content & {
  /** An account's address is looked up when the mail is sent, unless another is named with it. */
  to: {accountId: string; address?: string} | {accountId?: undefined; address: string}
  /** A second mail with this key to the same addressee is not queued. */
  once?: string
  /** The record whose page shows the mail's state. Such rows stay until `forgetMailAbout`, others 90 days. */
  about?: {subject: string; id: string}
  /** Even that it exists is secret: the administrator's pages neither show nor count it. */
  secret?: boolean
  /** The instant after which the mail is useless and is dropped. */
  until?: string
}

/** `sent`: the server accepted it. `failed` can be retried; `dropped` is never sent. */
export type MailState = 'waiting' | 'sent' | 'failed' | 'dropped'

/** Server failures, which hold up all mail. */
export const serverWhys = ['down', 'silent', 'tls', 'signIn', 'token', 'sender', 'quota', 'busy'] as const

/** Why a mail was not sent; its text is the message `mail.why.<why>`. */
export type Why =
  | (typeof serverWhys)[number]
  // A server that does not relay still takes mail for its own domain, so this holds up no other mail.
  | 'policy'
  | ('refused' | 'later' | 'content' | 'noAddress' | 'closed' | 'restored' | 'unreadable' | 'stale')

export const isOfServer = (why: Why | null): boolean => serverWhys.some((one) => one === why)

/** In the demo mail is shown on a page instead of being sent. */
export const hasMail = ({config}: {config: Config}): boolean => config.mail !== null || config.demo

/** The absolute URL of a page, for a mail. */
export const mailLink = ({config}: {config: Config}, path: string): string =>
  (config.mail?.site ?? config.publicUrl ?? `http://127.0.0.1:${config.port}`) + path

/** The limit for all attachments of one mail together; few servers accept more. */
export const mostMailBytes = 15 * 1024 * 1024

/** Outlasts a long weekend. */
export const triedForMs = 5 * dayMs

/** One minute, two, four, up to an hour. */
export const pauseAfter = (attempts: number): number => Math.min(2 ** (attempts - 1), 60) * minuteMs

/** Drops the unsent mail of a restored backup, as it has probably been sent since. `row` has SQL column names. */
export const asRestored = <Row extends Record<string, unknown>>(row: Row, madeAt: string): Row =>
  row.state === 'waiting' || row.state === 'failed'
    ? {...row, state: 'dropped', why: 'restored', held_by: null, ended_at: madeAt}
    : row
