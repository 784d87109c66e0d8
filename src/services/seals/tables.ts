import type {Day} from '#thai'
import type {Seal} from './seal.ts'

declare module '#core' {
  interface Database {
    trailSeal: SealTable
    sealRecipient: {
      id: string
      name: string
      address: string
      /** The governor's order or memorandum, if he named the recipient on paper. */
      namedIn: string | null
      namedOn: Day
      recordedAt: string
      recordedByName: string
      version: number
    }
  }
}

export type SealTable = Seal & {
  /** Its batch is the events after the previous seal's last, up to this one, apart from late ones. */
  lastEventId: string
  /** As JSON, in a seal of events that were committed only after their place in the order had been sealed. */
  lateIds: string | null
  /** Its events' ids and digests, encrypted so that nobody can work them out anew. They serve to name what differs. */
  leaves: Uint8Array
  /** Given if all its events had true MACs. A verification then checks this one in place of theirs and the signature. */
  mac: string | null
}

export type SealRow = Omit<SealTable, 'leaves'>
