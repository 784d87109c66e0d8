import type {Day} from '#thai'
import type {Seal} from './seal.ts'

declare module '#core' {
  interface Database {
    trailSeal: SealTable
    sealRecipient: {
      id: string
      name: string
      address: string
      /**
       * The reference of the governor's order or memorandum that chose this person to receive the audit trail's seals.
       * Set only if the choice was made on paper.
       */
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
   * The highest audit event ID that this seal covers. The range starts just after the previous seal's `lastEventId`. An
   * event in this range that was committed only after sealing is not covered by this seal (see `lateIds`).
   */
  lastEventId: string
  /**
   * The event ids as JSON, if this seal covers late events: events committed after their id range had already been
   * sealed.
   */
  lateIds: string | null
  /**
   * The IDs and hashes of the audit trail events that this seal covers. They show which events were altered later. They
   * are encrypted so that no one can replace them with recomputed hashes.
   */
  leaves: Uint8Array
  /**
   * The seal's message authentication code (MAC), set only if every covered event had a valid MAC at sealing time.
   * Verification can then check this one MAC, and skip both the events' MACs and the seal's signature.
   */
  mac: string | null
}

export type SealRow = Omit<SealTable, 'leaves'>
