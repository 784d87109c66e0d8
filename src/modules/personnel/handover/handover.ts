// A handover is all that rests with one official. A succession says what becomes of one of these things.
import type {Day} from '#thai'
import {officialPath} from '../official/official.ts'

declare module '#core' {
  interface Database {
    succession: Succession
    handoverNotice: HandoverNotice
  }
}

export type Succession = {
  id: string
  officialId: string
  kind: string
  /** A hash of kind and id, which forms can show to those who may not read the thing. */
  itemKey: string
  secret: number
  /** A module no longer tells of what has passed, so its Thai label is frozen for a year. Null for a secret. */
  label: string | null
  /** Who could read that label, as JSON: by account, the ids of the grants that he must still hold. */
  readers: string
  /** Null: it ends, or stays with him. */
  successorId: string | null
  successorName: string | null
  fromDay: Day
  /** The day of the departure that it rests on. */
  departsOn: Day | null
  orderNumber: string | null
  /** `gone`: it ceased to be his in some other way. */
  state: 'proposed' | 'agreed' | 'failed' | 'passed' | 'stays' | 'gone'
  /** Why it failed: a message, as JSON. */
  problem: string | null
  /** Who proposed or agreed. */
  recordedBy: string
  recordedAt: string
  recordedByName: string
  version: number
}

/** Derived, so that Today need not ask every module about everybody who goes. */
export type HandoverNotice = {
  officialId: string
  departsOn: Day | null
  /** What he still holds from before that day, as JSON. */
  itemKeys: string
  /** A `Step` by account, as JSON. */
  steps: string
  isOpen: number
}

export type Step = 'arrange' | 'confirm' | 'failed' | 'waiting' | 'undone'

export const pendingStates: readonly Succession['state'][] = ['proposed', 'agreed', 'failed']

export const handoverJob = 'personnel.hand-over'
export const handoverPath = (officialId: string): string => `${officialPath(officialId)}/handover`

/** How long before a departure it is announced. No law sets this. */
export const noticeDays = 60
