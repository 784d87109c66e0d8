// The schedule page's links to a proposal: one for unscheduled work, and one to reschedule after leave or an unplanned
// audit disrupts the schedule.
import {can} from '#core'
import {type Day, fiscalYearEnd, formatDay} from '#thai'
import {type PageReader, withQuery} from '#web'
import {isOver} from '../../../fieldwork/engagement/engagement.ts'
import {formatSpan, type ScheduleRead} from '../schedule.page.ts'
import {hullOf, overlap, type Span, workingDaysIn} from '../working-time.ts'
import {proposalPath} from './proposal.ts'

/**
 * Lists the periods in which leave overlaps a slot's working days. A slot deliberately scheduled over existing leave is
 * ignored, unless it is sick leave.
 */
const collisionsOf = ({slots, leaves, calendar}: ScheduleRead, ahead: Span) =>
  leaves.flatMap((leave) =>
    slots.flatMap((slot) => {
      const isKnown = slot.reason !== null && leave.id < slot.id && leave.kind !== 'sick'
      const shared = slot.officialId === leave.officialId && !isOver(slot) && !isKnown && overlap(slot, leave)
      const days = shared && overlap(shared, ahead)
      return days && workingDaysIn(days, calendar) > 0 ? {...days, name: slot.name, title: slot.title} : []
    }),
  )

export function proposalOffers(read: ScheduleRead, {ability, today, lang, t}: PageReader) {
  const {year, unitId, auditors, toPlace} = read
  const ahead = {fromDay: today, toDay: fiscalYearEnd(year)}
  const mayPropose = can(ability, 'lead', 'Engagement', {unitId}) && auditors.length > 0 && today <= ahead.toDay
  const anewFrom = (day: Day) =>
    mayPropose ? withQuery(proposalPath, {year, from: formatDay(day, lang, 'numeric')}) : null
  const collisions = collisionsOf(read, ahead)
  const waiting = mayPropose ? toPlace.filter(({planItemId, placed}) => planItemId === null && placed === 0) : []
  const from = (waiting.length === 0 && hullOf(collisions)?.fromDay) || today
  const causes = [
    ...collisions.map(({name, title, ...days}) => t('proposal.collision', {name, title, when: formatSpan(days, lang)})),
    ...waiting.map(({title}) => t('proposal.waiting', {title})),
  ]
  return {
    propose: mayPropose ? withQuery(proposalPath, {year}) : null,
    proposeAnew: anewFrom(today),
    mend: causes.length > 0 ? {causes, href: anewFrom(from), label: t('proposal.anewFrom', {from})} : null,
  }
}
