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

/**
 * One document emailed to one recipient. `id` is the email's id, and `recipient` is the account's name or the address
 * that the sender entered.
 */
export type DispatchTable = {
  id: string
  subject: string
  subjectId: string
  unitId: string
  /** The path of the record's page. */
  href: string
  paper: string
  label: string
  edition: number
  recipient: string
  accountId: string | null
  /**
   * The delivery status that was last recorded in the audit trail. It can lag behind the status of the email itself.
   */
  state: 'waiting' | 'sent' | 'failed' | 'withdrawn'
  senderId: string
  recordedAt: string
  recordedByName: string
}

export type DispatchRecordRef = {subject: string; id: string}

/** A suggested recipient of a document. For a recipient without an account, the sender must enter the address. */
export type DispatchRecipient = {name: string; accountId: string | null}

/** The content of the email to one recipient. Every mail server in transit can read `subject` and `text`. */
export type DispatchContent = {
  subject: string
  text?: string
  enclosures: Enclosure[]
  /** Stored files, such as a photograph, that are attached unchanged. They are never sent without the letter. */
  files?: readonly FileTable[]
  entry?: CalendarEntry
  href?: string
  /** If true, the email's recipient is hidden from the administrator. */
  discreet?: boolean
}

/** An issued document that can be emailed. `name` identifies the document in URLs, and `label` is its title in Thai. */
export type OutgoingDocument = {
  name: string
  label: string
  edition: number
  unitId: string
  /** The path of the record's page. */
  back: string
  /** If true, the document is confidential and no part of it may be emailed. */
  secret?: boolean
  /** If true, the document can no longer be sent, but its delivery history is still shown. */
  over?: boolean
  /** The key of a message that explains to the sender what the email includes and omits. */
  help?: string
  recipients(): Promise<DispatchRecipient[]>
  /**
   * Builds the email for a recipient with this ability, or for an external address if `ability` is null. Returns null
   * if the recipient may not read the document.
   */
  contentFor(ability: Ability | null): Promise<DispatchContent | null>
}

/**
 * A successful emailing of a document: the mail server accepted the document `paper` for these `recipients` on the date
 * `on`.
 */
type AcceptedDelivery = {id: string; paper: string; recipients: string[]; on: Day}

/** The documents of one kind of record that may go by mail. */
export type DispatchSource = {
  /** Lists the record's issued documents that can be emailed. Returns an empty list if the user may not send them. */
  papers(deps: Deps, caller: Caller, id: string): Promise<OutgoingDocument[]>
  /** Locks a record that could be destroyed while its document is being sent. */
  lock?(tx: Tx, id: string): Promise<unknown>
  /** Called when the mail server has accepted a document, to add the delivery to the record's own distribution list. */
  taken?(tx: Tx, taken: AcceptedDelivery): Promise<void>
}

export const dispatchTrackingJob = 'dispatch.follow'

export const dispatchWithdrawalPath = ({subject, id}: DispatchRecordRef, dispatchId: string): string =>
  `/dispatch/${subject}/${id}/mails/${dispatchId}/withdrawal`

export const dispatchPath = ({subject, id}: DispatchRecordRef, documentName: string): string =>
  `/dispatch/${subject}/${id}/${documentName}`

declare module '#core' {
  interface Module {
    /** The documents that the module can send by email, keyed by the record's subject name. */
    dispatches?: Record<string, () => Promise<DispatchSource>>
  }
}
