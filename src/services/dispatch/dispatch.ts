// A dispatch is one document mailed to one recipient.
import type {Ability, Caller, Deps, Tx} from '#core'
import type {CalendarEntry} from '#services/calendar'
import type {Enclosure} from '#services/documents'
import type {FileTable} from '#services/files'
import type {Day} from '#thai'

declare module '#core' {
  interface Database {
    dispatch: DispatchTable
  }
}

/** `id` is that of its mail. `recipient`: the name of the account, or the address that was typed. */
export type DispatchTable = {
  id: string
  subject: string
  subjectId: string
  unitId: string
  /** The page of its record. */
  href: string
  paper: string
  label: string
  edition: number
  recipient: string
  accountId: string | null
  /** The state that was last logged in the trail. */
  state: 'waiting' | 'sent' | 'failed' | 'withdrawn'
  senderId: string
  recordedAt: string
  recordedByName: string
}

export type Of = {subject: string; id: string}

/** A recipient without an account gets mail only if the sender types his address. */
export type Recipient = {name: string; accountId: string | null}

/** What one recipient gets. `subject` and `text` are read by every server on the way. */
export type Content = {
  subject: string
  text?: string
  enclosures: Enclosure[]
  /** Stored files that go with the letter as they are, such as a photograph. They never go without it. */
  files?: readonly FileTable[]
  entry?: CalendarEntry
  href?: string
  /** The administrator must not learn who gets it. */
  discreet?: boolean
}

/** An issued document of a record. `name` is used in its URL; `label` is in Thai, as the document is. */
export type Outgoing = {
  name: string
  label: string
  edition: number
  unitId: string
  /** The page of its record. */
  back: string
  /** Nothing of it may go by mail. */
  secret?: boolean
  /** It can no longer be sent, but its delivery history is still shown. */
  over?: boolean
  /** A message that tells the sender what the mail holds and lacks. */
  help?: string
  recipients(): Promise<Recipient[]>
  /** For a recipient with this ability, or for an address outside; null when he may not read it. */
  contentFor(ability: Ability | null): Promise<Content | null>
}

/** The mail server accepted a document for these recipients. */
type Taken = {id: string; paper: string; recipients: string[]; on: Day}

/** The documents of one kind of record that may go by mail. */
export type Dispatching = {
  /** The record's issued documents; none unless this caller may send them. */
  papers(deps: Deps, caller: Caller, id: string): Promise<Outgoing[]>
  /** Locks a record that could be destroyed while its document is being sent. */
  lock?(tx: Tx, id: string): Promise<unknown>
  /** Adds the delivery to the record's own list of who got what. */
  taken?(tx: Tx, taken: Taken): Promise<void>
}

export const followJob = 'dispatch.follow'

export const withdrawalPath = ({subject, id}: Of, dispatchId: string): string =>
  `/dispatch/${subject}/${id}/mails/${dispatchId}/withdrawal`

export const dispatchPath = ({subject, id}: Of, documentName: string): string =>
  `/dispatch/${subject}/${id}/${documentName}`

declare module '#core' {
  interface Module {
    /** What it sends out by mail, by the record's subject. */
    dispatches?: Record<string, () => Promise<Dispatching>>
  }
}
