import type {Json} from '#lib'
import type {Day} from '#thai'

declare module '#core' {
  interface Database {
    link: LinkTable
    linkEntry: EntryTable
  }
}

type Recorded = {id: string; recordedAt: string; recordedByName: string}

/** `returned`: a draft, also one that was sent back or recalled. `not-ours`: the agency gave it back; then it is `passed-on` or `ended`. */
export type LinkState = 'proposed' | 'returned' | 'sent' | 'answered' | 'not-ours' | 'checked' | 'passed-on' | 'ended'

export type LinkTable = Recorded & {
  /** The province. */
  unitId: string
  /** The matter that waits for it: the one it was written for (`originId`), or the one to which that was joined. */
  matterId: string
  originId: string
  /** Null for a body outside the register. */
  agencyId: string | null
  agencyName: string
  addressee: string
  /** The governor cannot order this body. */
  exempt: number
  /** The letter asks and does not order. */
  asked: number
  title: string
  what: string
  spot: string | null
  /** What goes with it on paper, as the officer lists it. */
  enclosures: string | null
  /** The files that go with it, as JSON: the id of each copy by that of its original. */
  enclosedFiles: Json<Record<string, string>> | null
  soFar: 'not-yet' | 'told' | 'advised'
  /** Whether the agency learns who brought the matter, and why. */
  informant: 'blank' | 'agreed' | 'needed'
  state: LinkState
  /** Its matter ended since: should that be opened again, this link says nothing of its state. */
  past: number
  /** Its matter was handed over to HR. */
  hidden: number
  /** Since when the centre could send it. */
  readyOn: Day
  year: number | null
  number: number | null
  letter: string | null
  /** The lines under the signature, as JSON. */
  signature: string | null
  sentOn: Day | null
  receivedOn: Day | null
  /** The day of receipt, or the one that is taken for it. */
  countsFrom: Day | null
  dueOn: Day | null
  /** When the agency first answered or gave it back. */
  reportedOn: Day | null
  lastNewsOn: Day | null
  /** Since the last news. */
  reminders: number
  version: number
}

/** What people enter through a form. */
export type ActName =
  | 'receipt'
  | 'progress'
  | 'answer'
  | 'not-ours'
  | 'accepted'
  | 'more'
  | 'reminded'
  | 'ended'
  | 'disclosed'
  | 'revealed'

export type EntryTable = Recorded & {
  linkId: string
  kind: ActName | 'reminder' | 'moved' | 'dissolved' | 'matter-ended' | 'matter-withdrawn' | 'matter-joined'
  onDay: Day
  words: string | null
  /** The centre entered it from the agency's letter. */
  onPaper: number
  /** Which reminder of this link it is. */
  nth: number | null
  /** The number of the agency's letter, or that of a reminder in the register of outgoing letters. */
  letter: string | null
  dueOn: Day | null
  /** The right addressee, or the successor. */
  agencyId: string | null
  agencyName: string | null
  /** To whom the informant was revealed. */
  accountId: string | null
}
