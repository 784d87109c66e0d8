// Builds the schedule page's links that ask Mukda to propose a schedule. One link places work that is not yet
// scheduled. The other reschedules work disrupted by leave or an unplanned audit.

import {can, type Reader} from '#core'
import {type Day, fiscalYearEnd, fiscalYearOf, formatDay} from '#thai'
import {type PageViewerContext, withQuery} from '#web'
import {isConsulting, isEngagementClosedOrCancelled} from '../../../fieldwork/engagement/engagement.ts'
import type {EngagementWithRelatedRecords} from '../../../fieldwork/engagement/read-engagement.ts'
import type {ScheduleData} from '../schedule.page.ts'
import {listUnitSlots} from '../slot.store.ts'
import {countSpanWorkingDays, type DateSpan, enclosingSpan, formatDateSpan, intersectSpans} from '../working-time.ts'
import {scheduleProposalPath} from './proposal.ts'

/**
 * Lists the periods in which an auditor is both on leave and scheduled for audit work. Work that was deliberately
 * scheduled over existing leave is ignored, unless the leave is sick leave.
 */
const listLeaveCollisions = ({slots, leaves, calendar}: ScheduleData, ahead: DateSpan) =>
  leaves.flatMap((leave) =>
    slots.flatMap((slot) => {
      const isKnown = slot.reason !== null && leave.id < slot.id && leave.kind !== 'sick'
      const shared =
        slot.officialId === leave.officialId &&
        !isEngagementClosedOrCancelled(slot) &&
        !isKnown &&
        intersectSpans(slot, leave)
      const days = shared && intersectSpans(shared, ahead)
      return days && countSpanWorkingDays(days, calendar) > 0 ? {...days, name: slot.name, title: slot.title} : []
    }),
  )

/** Returns the path of the proposal that makes room for an unplanned audit without dates, if other audits lie ahead. */
export async function findPathToMakeRoom(
  db: Reader,
  {engagement, small}: EngagementWithRelatedRecords,
  {ability, today, lang}: PageViewerContext,
): Promise<string | null> {
  const isWaiting = engagement.state === 'planned' && engagement.planItemId === null && small.slot.length === 0
  if (!isWaiting || isConsulting(engagement) || !can(ability, 'lead', 'Engagement', engagement)) return null
  const year = fiscalYearOf(today)
  const ahead = await listUnitSlots(db, ability, engagement.unitId, {fromDay: today, toDay: fiscalYearEnd(year)}, today)
  if (ahead.every(isEngagementClosedOrCancelled)) return null
  return withQuery(scheduleProposalPath, {year, from: formatDay(today, lang, 'numeric')})
}

export function buildScheduleProposalLinks(read: ScheduleData, {ability, today, lang, t}: PageViewerContext) {
  const {year, unitId, auditors, toPlace} = read
  const ahead = {fromDay: today, toDay: fiscalYearEnd(year)}
  const mayPropose = can(ability, 'lead', 'Engagement', {unitId}) && auditors.length > 0 && today <= ahead.toDay
  const anewFrom = (day: Day) =>
    mayPropose ? withQuery(scheduleProposalPath, {year, from: formatDay(day, lang, 'numeric')}) : null
  const collisions = listLeaveCollisions(read, ahead)
  const waiting = mayPropose ? toPlace.filter(({planItemId, placed}) => planItemId === null && placed === 0) : []
  const from = (waiting.length === 0 && enclosingSpan(collisions)?.fromDay) || today
  const causes = [
    ...collisions.map(({name, title, ...days}) =>
      t('proposal.collision', {name, title, when: formatDateSpan(days, lang)}),
    ),
    ...waiting.map(({title}) => t('proposal.waiting', {title})),
  ]
  return {
    propose: mayPropose ? withQuery(scheduleProposalPath, {year}) : null,
    proposeAnew: anewFrom(today),
    mend: causes.length > 0 ? {causes, href: anewFrom(from), label: t('proposal.anewFrom', {from})} : null,
  }
}
