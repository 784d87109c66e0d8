// The entries of the schedule's timeline, and its view settings (year or month, by auditor or by agency).
import {withQuery} from '#web'
import {engagementPath, isOver} from '../../../fieldwork/engagement/engagement.ts'
import {dragOf} from '../schedule.page.ts'
import type {SlotRow} from '../slot.store.ts'
import {type Placing, schedulePath, slotPath} from '../slot.ts'
import {type Month, monthsOfYear} from '../working-time.ts'

/** One bar in the timeline. The kind `vacated` shows a slot's original dates before a proposal changes them. */
export type Entry = Placing & {
  kind: 'placed' | 'proposed' | 'vacated'
  what: string
  title: string
  agencyName: string
  href: string
  workHref: string
  drag: ReturnType<typeof dragOf> | null
}

export const entryOf = (slot: SlotRow): Entry => ({
  ...slot,
  kind: 'placed',
  what: `engagement.${slot.engagementId}`,
  href: slotPath(slot.id),
  workHref: engagementPath(slot.engagementId),
  drag: isOver(slot) ? null : dragOf(slot),
})

/** The timeline's view settings. `from` is the start date of a schedule proposal, as the user entered it. */
export type View = {path: string; year: number; month: Month | null; byAgency: boolean; from?: string}

export const viewOf = ({month, by}: Record<string, string>, year: number): View => ({
  path: schedulePath,
  year,
  month: monthsOfYear(year).find(({key}) => key === month) ?? null,
  byAgency: by === 'agency',
})

export const hrefOf = ({path, year, month, byAgency, from}: View): string =>
  withQuery(path, {year, from, month: month?.key, by: byAgency ? 'agency' : null})
