// The entries of the schedule's timeline, and its view settings (year or month, by auditor or by agency).

import {withQuery} from '#web'
import {engagementPath, isEngagementClosedOrCancelled} from '../../../fieldwork/engagement/engagement.ts'
import {buildSlotDragData} from '../schedule.page.ts'
import type {SlotRow} from '../slot.store.ts'
import {type SlotPlacement, schedulePath, slotPath} from '../slot.ts'
import {type DateSpan, listFiscalYearMonths, type MonthSpan} from '../working-time.ts'

/** One bar in the timeline. The kind `vacated` shows a slot's original dates before a proposal changes them. */
export type ScheduleTimelineEntry = SlotPlacement & {
  kind: 'placed' | 'proposed' | 'vacated'
  what: string
  title: string
  agencyName: string
  /** The agencies of a round that are visited in this period. */
  visits?: (DateSpan & {agencyName: string})[]
  href: string
  workHref: string
  drag: ReturnType<typeof buildSlotDragData> | null
}

export const slotToTimelineEntry = (slot: SlotRow): ScheduleTimelineEntry => ({
  ...slot,
  kind: 'placed',
  what: `engagement.${slot.engagementId}`,
  href: slotPath(slot.id),
  workHref: engagementPath(slot.engagementId),
  drag: isEngagementClosedOrCancelled(slot) ? null : buildSlotDragData(slot),
})

/** The timeline's view settings. `from` is the start date of a schedule proposal, as the user entered it. */
export type ScheduleTimelineView = {
  path: string
  year: number
  month: MonthSpan | null
  byAgency: boolean
  from?: string
}

export const parseTimelineView = ({month, by}: Record<string, string>, year: number): ScheduleTimelineView => ({
  path: schedulePath,
  year,
  month: listFiscalYearMonths(year).find(({key}) => key === month) ?? null,
  byAgency: by === 'agency',
})

export const timelineViewPath = ({path, year, month, byAgency, from}: ScheduleTimelineView): string =>
  withQuery(path, {year, from, month: month?.key, by: byAgency ? 'agency' : null})
