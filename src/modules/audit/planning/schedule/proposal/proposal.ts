// A proposal for the schedule: what it is made from, and what it says. It is never stored.
import type {Message} from '#lib'
import type {Day} from '#thai'
import type {RiskLevel} from '../../plan/planning-basis.ts'
import type {Diary} from '../free-days.ts'
import {type Placing, schedulePath} from '../slot.ts'
import type {Span} from '../working-time.ts'

export const proposalPath = `${schedulePath}/proposal`

/** An engagement, or an item of the plan that has none yet. */
export type Work = {
  /** As `placeSlot` names it. */
  what: string
  /** Person-days still to be placed; negative if it has more than were planned. */
  unplaced: number
  /** Calendar months, 1 to 12. Null outside the plan. */
  months: readonly number[] | null
  times: number
  isOrdered: boolean
  /** The day by which its order wants the report. */
  specialDueOn?: Day | null
  risk: number | null
  level: RiskLevel | null
  team: readonly string[]
  /** Those with a declared interest in the agency. They get no new days, and keep those they were assigned. */
  tied: readonly string[]
  /** Advice to an agency and an audit of it are rivals: nobody may do both. */
  rivals: readonly string[]
  /** What bars an auditor from working on a day, if the work begins on `start`. */
  barOf(officialId: string, start: Day, day: Day): Message | null
}

export type Slot = Placing & {id: string; what: string; version: number}

/** A slot or what remains of one, with its id; or new days, without. */
export type Booking = Placing & {id: string | null; what: string}

export type Situation<W extends Work = Work> = Omit<Diary, 'slots'> & {
  works: readonly W[]
  auditors: readonly string[]
  slots: readonly Slot[]
  /** From the first day that may change to the end of the fiscal year. */
  span: Span
  /** Whether existing slots may give up days. */
  isAnew: boolean
}

/** Words `proposal.reason.<kind>`. `what` is another work. */
export type Reason = {kind: string; officialId?: string; what?: string; bar?: Message; values?: Message['values']}

/** What is accepted or not as a whole. `needs`: the works whose slots must make room for it. */
export type Item<W extends Work = Work> = {
  work: W
  cuts: {slot: Slot; remains: Placing[]}[]
  additions: Placing[]
  needs: string[]
  reasons: Reason[]
}

export type Proposal<W extends Work = Work> = {
  items: Item<W>[]
  unfit: {work: W; missing: number; reasons: Reason[]}[]
}

export const personDaysOf = (slots: readonly {personDays: number}[]): number =>
  slots.reduce((sum, {personDays}) => sum + personDays, 0)
