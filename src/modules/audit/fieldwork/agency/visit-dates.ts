// The dates on which each agency of a round is visited.

import type {Reader} from '#core'
import {holidayCalendar} from '#services/settings'
import type {Day} from '#thai'
import {listSlotsTrimmedAtDeparture} from '../../planning/schedule/slot.store.ts'
import {type DateSpan, listSpanWorkingDays} from '../../planning/schedule/working-time.ts'
import type {EngagementTable} from '../engagement/tables.ts'
import {listAuditedAgencies} from './engagement-agency.store.ts'
import {divideVisitDays, type EngagementAgency, findVisitSpan} from './engagement-agency.ts'

/** Divides the working days on which the team is scheduled among `count` agencies. It avoids `taken` if any day is left. */
export async function divideScheduledDays(
  db: Reader,
  engagement: EngagementTable,
  count: number,
  today: Day,
  taken: readonly DateSpan[] = [],
) {
  const slots = await listSlotsTrimmedAtDeparture(db, engagement, today)
  const calendar = await holidayCalendar(db)
  const days = [...new Set(slots.flatMap((slot) => listSpanWorkingDays(slot, calendar)))].sort()
  const free = days.filter((day) => !taken.some(({fromDay, toDay}) => fromDay <= day && day <= toDay))
  return divideVisitDays(free.length > 0 ? free : days, count)
}

/**
 * Lists the audited agencies with their dates. Until the first notice is sent, an agency of a round without dates of its
 * own gets its share of the scheduled days that the others leave free.
 */
export async function listAgenciesWithVisits(db: Reader, engagement: EngagementTable, today: Day) {
  const agencies = await listAuditedAgencies(db, engagement.id)
  if (engagement.notifiedOn || agencies.length < 2) return agencies
  const undated = agencies.filter(({fromDay}) => !fromDay)
  const taken = agencies.flatMap((agency) => findVisitSpan(agency) ?? [])
  const shares = await divideScheduledDays(db, engagement, undated.length, today, taken)
  return agencies.map((agency) => ({...agency, ...shares[undated.indexOf(agency)]}))
}

export const listVisitsOutside = <Agency extends Pick<EngagementAgency, 'fromDay' | 'toDay'>>(
  agencies: readonly Agency[],
  span: DateSpan | null,
) => agencies.filter(({fromDay, toDay}) => span && fromDay && toDay && (fromDay < span.fromDay || toDay > span.toDay))
