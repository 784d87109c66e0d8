// The input and output types of an automatic schedule proposal. A proposal is never stored.
import type {Message} from '#lib'
import type {Day} from '#thai'
import type {RiskLevel} from '../../plan/planning-basis.ts'
import type {AuditorAvailability} from '../free-days.ts'
import {type SlotPlacement, schedulePath} from '../slot.ts'
import type {DateSpan} from '../working-time.ts'

export const scheduleProposalPath = `${schedulePath}/proposal`

/** Work to be scheduled: an engagement, or a plan item that has no engagement yet. */
export type SchedulableWork = {
  /**
   * Identifies the work: `engagement.<id>` for an engagement, or `item.<lineageId>` for a plan item. A lineage ID stays
   * the same across editions of the plan.
   */
  what: string
  /** The person-days still to be scheduled. Negative if more were scheduled than planned. */
  unplaced: number
  /** The planned calendar months, 1 to 12. Null for work outside the plan. */
  months: readonly number[] | null
  times: number
  isOrdered: boolean
  /** The report's due date, as set by the order for a special audit. */
  specialDueOn?: Day | null
  risk: number | null
  level: RiskLevel | null
  team: readonly string[]
  /** The auditors with a declared interest in the agency. They get no new days, but keep those already assigned. */
  tied: readonly string[]
  /** The keys of conflicting work. Consulting for an agency conflicts with auditing it, so no auditor may do both. */
  rivals: readonly string[]
  /** Returns the reason why an auditor is barred from this work on `day` if the work begins on `start`, or null. */
  barOf(officialId: string, start: Day, day: Day): Message | null
}

export type ExistingSlot = SlotPlacement & {id: string; what: string; version: number}

/**
 * A period of one auditor's work in a proposed schedule. `id` identifies the existing schedule slot that it is based
 * on, and is null for newly scheduled work.
 */
export type ProposedScheduleBooking = SlotPlacement & {id: string | null; what: string}

export type SchedulingInput<W extends SchedulableWork = SchedulableWork> = Omit<AuditorAvailability, 'slots'> & {
  works: readonly W[]
  auditors: readonly string[]
  slots: readonly ExistingSlot[]
  /** The period to schedule, from the first date that may change to the end of the fiscal year. */
  span: DateSpan
  /** Whether the proposed schedule may shorten or remove periods (slots) for which auditors are already booked. */
  isAnew: boolean
}

/**
 * Explains a choice made in an automatically proposed schedule. Its text is the message `proposal.reason.<kind>`. If
 * the text mentions another audit, `what` is that audit's key.
 */
export type ScheduleProposalReason = {
  kind: string
  officialId?: string
  what?: string
  bar?: Message
  values?: Message['values']
}

/**
 * The proposed schedule changes for one engagement or plan item, which the user accepts or declines as a whole. `needs`
 * lists the other audits whose scheduled days must be reduced to make room for this one.
 */
export type ScheduleProposalItem<W extends SchedulableWork = SchedulableWork> = {
  work: W
  cuts: {slot: ExistingSlot; remains: SlotPlacement[]}[]
  additions: SlotPlacement[]
  needs: string[]
  reasons: ScheduleProposalReason[]
}

export type ScheduleProposal<W extends SchedulableWork = SchedulableWork> = {
  items: ScheduleProposalItem<W>[]
  unfit: {work: W; missing: number; reasons: ScheduleProposalReason[]}[]
}

export const sumPersonDays = (slots: readonly {personDays: number}[]): number =>
  slots.reduce((sum, {personDays}) => sum + personDays, 0)
