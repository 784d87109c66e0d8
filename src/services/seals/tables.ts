import type {Day} from '#thai'
import type {Seal} from './seal.ts'

declare module '#core' {
  interface Database {
    trailSeal: SealTable
    sealRecipient: {
      id: string
      name: string
      address: string
      /** The governor's order or memorandum, if the recipient was designated on paper. */
      namedIn: string | null
      namedOn: Day
      recordedAt: string
      recordedByName: string
      version: number
    }
  }
}

export type SealTable = Seal & {
  /**
   * The end of the seal's range. The seal covers the events after the previous seal's `lastEventId` up to this id,
   * except late events.
   */
  lastEventId: string
  /**
   * The event ids as JSON, if this seal covers late events: events committed after their id range had already been
   * sealed.
   */
  lateIds: string | null
  /**
   * The ids and digests of the sealed events, used to identify which events changed. They are encrypted so that no one
   * can regenerate them.
   */
  leaves: Uint8Array
  /**
   * The seal's message authentication code (MAC), set only if every covered event had a valid MAC at sealing time.
   * Verification can then check this one MAC, and skip both the events' MACs and the seal's signature.
   */
  mac: string | null
}

export type SealRow = Omit<SealTable, 'leaves'>
