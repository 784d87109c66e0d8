// Types for the handover of work. A handover covers all responsibilities of one official; a succession records what
// happens to one responsibility.
import type {Day} from '#thai'
import {officialPath} from '../official/official.ts'

declare module '#core' {
  interface Database {
    succession: ResponsibilityTransferRow
    handoverNotice: HandoverNotice
  }
}

export type ResponsibilityTransferRow = {
  id: string
  officialId: string
  kind: string
  /**
   * A hash of the responsibility's type and id, which forms can expose to users who may not read the responsibility.
   */
  itemKey: string
  secret: number
  /**
   * The Thai name of the responsibility being handed over, or null if it is secret. It is kept here for a year, because
   * the module that supplied the name no longer lists the responsibility after the transfer.
   */
  label: string | null
  /**
   * The users who may read `label`, as JSON that lists role grant ids for each account. An account keeps its access
   * only while it still has those grants.
   */
  readers: string
  /** The official who takes over. Null if the responsibility ends or stays with its holder. */
  successorId: string | null
  successorName: string | null
  fromDay: Day
  /** The date of the departure for which the succession was arranged. */
  departsOn: Day | null
  orderNumber: string | null
  /** The status. `gone` means that the official lost the responsibility outside this handover. */
  state: 'proposed' | 'agreed' | 'failed' | 'passed' | 'stays' | 'gone'
  /** The reason why the transfer failed, as a JSON `Message`. */
  problem: string | null
  /** The account that proposed or agreed to the transfer. */
  recordedBy: string
  recordedAt: string
  recordedByName: string
  version: number
}

/** A cached summary of a handover, so that the Today page need not query every module for every departing official. */
export type HandoverNotice = {
  officialId: string
  departsOn: Day | null
  /**
   * What the departing official has not yet handed over, as JSON. It holds the key of each responsibility that dates
   * from before the departure.
   */
  itemKeys: string
  /** The next `HandoverStep` for each account id, as JSON. */
  steps: string
  isOpen: number
}

export type HandoverStep = 'arrange' | 'confirm' | 'failed' | 'waiting' | 'undone'

export const pendingResponsibilityTransferStates: readonly ResponsibilityTransferRow['state'][] = [
  'proposed',
  'agreed',
  'failed',
]

export const handoverJob = 'personnel.hand-over'
export const handoverPath = (officialId: string): string => `${officialPath(officialId)}/handover`

/** How many days before a departure its handover task appears. No law sets this period. */
export const handoverNoticeDays = 60
