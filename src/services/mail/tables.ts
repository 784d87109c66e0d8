import type {MailState, Why} from './mail.ts'

declare module '#core' {
  interface Database {
    mail: MailTable
    /** A mail's content, sealed and cut into pieces. */
    mailPiece: {mailId: string; place: number; bytes: Uint8Array}
    /** At most one row: the program that sends. */
    mailLease: {name: string; heldBy: string; endsAt: string}
    mailAddress: {accountId: string; address: string; confirmedAt: string}
    /** An address that somebody asked for; without a token once it is used or replaced. */
    mailConfirmation: {id: string; accountId: string; address: string; tokenHash: string | null; askedAt: string}
  }
}

/**
 * `address` and `sentTo` are sealed; without an `address` the account's is looked up. While a process holds a mail,
 * `dueAt` is the end of its lease. After `giveUpAt` it has failed; after `usefulUntil` it is dropped.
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
  why: Why | null
  answer: string | null
  attempts: number
  queuedAt: string
  dueAt: string
  giveUpAt: string
  usefulUntil: string | null
  heldBy: string | null
  endedAt: string | null
}
