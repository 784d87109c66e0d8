import type {MailFailureReason, MailState} from './mail.ts'

declare module '#core' {
  interface Database {
    mail: MailTable
    /** An email's encrypted content, split into chunks. */
    mailPiece: {mailId: string; place: number; bytes: Uint8Array}
    /** The lease of the process that is sending email. Has at most one row. */
    mailLease: {name: string; heldBy: string; endsAt: string}
    mailAddress: {accountId: string; address: string; confirmedAt: string}
    /** A request to change an account's email address. `tokenHash` is null once the link is used or replaced. */
    mailConfirmation: {id: string; accountId: string; address: string; tokenHash: string | null; askedAt: string}
  }
}

/**
 * An email in the outbox. `address` and `sentTo` are encrypted; if `address` is null, the account's address is used.
 * While a process has claimed the email, `dueAt` is the end of the lease. An unsent email fails after `giveUpAt` and is
 * dropped after `usefulUntil`.
 */
export type MailTable = {
  id: string
  accountId: string | null
  address: string | null
  sentTo: string | null
  once: string | null
  aboutSubject: string | null
  aboutId: string | null
  secret: number
  state: MailState
  why: MailFailureReason | null
  answer: string | null
  attempts: number
  queuedAt: string
  dueAt: string
  giveUpAt: string
  usefulUntil: string | null
  heldBy: string | null
  endedAt: string | null
}
