// A dispatch is one paper on its way to one recipient, by mail.
import type {Ability, Caller, Deps, Tx} from '#core'
import type {CalendarEntry} from '#services/calendar'
import type {Enclosure} from '#services/documents'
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
  /** What the trail has been told. */
  state: 'waiting' | 'sent' | 'failed'
  senderId: string
  recordedAt: string
  recordedByName: string
}

export type Of = {subject: string; id: string}

/** Without an account he gets nothing unless his address is typed. */
export type Recipient = {name: string; accountId: string | null}

/** What one recipient gets. `subject` and `text` are read by every server on the way. */
export type Content = {
  subject: string
  text?: string
  enclosures: Enclosure[]
  entry?: CalendarEntry
  href?: string
  /** The administrator must not learn who gets it. */
  discreet?: boolean
}

/** A paper of a record that has gone out. `name` stands in its address; `label` is in Thai, as the paper is. */
export type Outgoing = {
  name: string
  label: string
  edition: number
  unitId: string
  /** The page of its record. */
  back: string
  /** Nothing of it may go by mail. */
  secret?: boolean
  /** Its time has passed: its way is still shown. */
  over?: boolean
  /** A message that tells the sender what the mail holds and lacks. */
  help?: string
  recipients(): Promise<Recipient[]>
  /** For a recipient with this ability, or for an address outside; null when he may not read it. */
  contentFor(ability: Ability | null): Promise<Content | null>
}

/** The server took a paper for these recipients. */
type Taken = {id: string; paper: string; recipients: string[]; on: Day}

/** The papers of one kind of record that may go by mail. */
export type Dispatching = {
  /** Those that have gone out; none unless this caller sends them. */
  papers(deps: Deps, caller: Caller, id: string): Promise<Outgoing[]>
  /** Locks a record that could be destroyed while its paper is being sent. */
  lock?(tx: Tx, id: string): Promise<unknown>
  /** Enters it in the record's own list of who got what. */
  taken?(tx: Tx, taken: Taken): Promise<void>
}

export const followJob = 'dispatch.follow'

export const dispatchPath = ({subject, id}: Of, paper: string): string => `/dispatch/${subject}/${id}/${paper}`

declare module '#core' {
  interface Module {
    /** What it sends out by mail, by the record's subject. */
    dispatches?: Record<string, () => Promise<Dispatching>>
  }
}
