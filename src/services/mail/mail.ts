// A mail is an outbox row, written in the transaction of the change that it reports and sent afterwards.
import type {Config} from '#core'
import {dayMs, minuteMs} from '#lib'

export type MailContent = {
  subject: string
  text: string
  replyTo?: string
  attachments?: {name: string; type: string; bytes: Uint8Array}[]
  /** An iCalendar entry that email clients offer to add to the calendar. `method` must match the METHOD in `text`. */
  calendar?: {method: 'PUBLISH' | 'REQUEST' | 'CANCEL'; text: string}
}

export type Mail = MailContent & {
  /** The recipient. With only `accountId`, the account's address is looked up at sending time. */
  to: {accountId: string; address?: string} | {accountId?: undefined; address: string}
  /** A deduplication key. A second email with the same key and recipient is not queued. */
  once?: string
  /**
   * The record whose page shows the email's status. Such emails are kept until `deleteMailForRecords` is called; others
   * are kept for 90 days.
   */
  about?: {subject: string; id: string}
  /** Hides the email's existence: the administrator's pages neither show nor count it. */
  secret?: boolean
  /** The instant after which the mail is useless and is dropped. */
  until?: string
}

/**
 * An email's delivery status. `sent` means that the server accepted it. A `failed` email can be retried, and a
 * `dropped` email is never sent.
 */
export type MailState = 'waiting' | 'sent' | 'failed' | 'dropped'

/** The failure reasons that lie with the mail server rather than with one message, and so block all email. */
export const serverFailureReasons = ['down', 'silent', 'tls', 'signIn', 'token', 'sender', 'quota', 'busy'] as const

/** Why a mail was not sent; its text is the message `mail.why.<why>`. */
export type MailFailureReason =
  | (typeof serverFailureReasons)[number]
  // `policy`: the mail server rejected the email under one of its rules, such as a ban on relaying to other domains.
  // This does not count as a server failure, because the server still accepts email for its own domain.
  | 'policy'
  | ('refused' | 'later' | 'content' | 'noAddress' | 'closed' | 'restored' | 'unreadable' | 'stale')

export const isMailServerFailure = (why: MailFailureReason | null): boolean =>
  serverFailureReasons.some((one) => one === why)

/** Returns whether email is enabled: a mail server is configured, or this is the demo, which shows emails on a page. */
export const isMailEnabled = ({config}: {config: Config}): boolean => config.mail !== null || config.demo

/** The absolute URL of a page, for a mail. */
export const buildAbsoluteMailUrl = ({config}: {config: Config}, path: string): string =>
  (config.mail?.site ?? config.publicUrl ?? `http://127.0.0.1:${config.port}`) + path

/** The limit for all attachments of one mail together; few servers accept more. */
export const maxMailBytes = 15 * 1024 * 1024

/** How long delivery is retried. Five days outlast a long weekend. */
export const mailRetryPeriodMs = 5 * dayMs

/** Returns the delay before the next delivery attempt: one minute, doubling each time up to an hour. */
export const mailRetryDelayMs = (attempts: number): number => Math.min(2 ** (attempts - 1), 60) * minuteMs

/** Drops the unsent mail of a restored backup, as it has probably been sent since. `row` has SQL column names. */
export const dropRestoredUnsentMail = <Row extends Record<string, unknown>>(row: Row, madeAt: string): Row =>
  row.state === 'waiting' || row.state === 'failed'
    ? {...row, state: 'dropped', why: 'restored', held_by: null, ended_at: madeAt}
    : row
