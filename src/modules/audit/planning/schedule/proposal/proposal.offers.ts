// Builds the schedule page's links that ask Mukda to propose a schedule. One link places work that is not yet
// scheduled. The other reschedules work disrupted by leave or an unplanned audit.
import {can} from '#core'
import {type Day, fiscalYearEnd, formatDay} from '#thai'
import {type PageViewerContext, withQuery} from '#web'
import {isEngagementClosedOrCancelled} from '../../../fieldwork/engagement/engagement.ts'
import {formatDateSpan, type ScheduleData} from '../schedule.page.ts'
import {countSpanWorkingDays, type DateSpan, enclosingSpan, intersectSpans} from '../working-time.ts'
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
