// Calendar feed entries for an auditor's scheduled days and an agency's deadlines. The entries never contain titles
// entered by users.
import {type Caller, canSome, type Deps} from '#core'
import type {CalendarEntry, CalendarRange} from '#services/calendar'
import {engagementPath} from './fieldwork/engagement/engagement.ts'
import {listUndeliveredRequests} from './fieldwork/request/document-request.store.ts'
import {listAgencyOpenFindings} from './follow-up/auditee/notice.store.ts'
import {agencyFindingPath, agencyRequestPath} from './follow-up/auditee/notice.ts'
import {listAuditorCalendarSlots} from './planning/schedule/slot.store.ts'
import {scheduleYearPath} from './planning/schedule/slot.ts'

/**
 * The maximum number of document requests, and of findings, in a calendar. The most urgent are included, and the
 * agency's page lists the rest.
 */
const maxDeadlines = 200

async function loadScheduleEntries(
  {db, clock}: Deps,
  {ability, actor}: Caller,
  days: CalendarRange,
): Promise<CalendarEntry[]> {
  if (!actor.officialId || !canSome(ability, 'read', 'Engagement')) return []
  return (await listAuditorCalendarSlots(db, ability, actor.officialId, days, clock.today())).map((slot) => ({
    key: `slot-${slot.id}`,
    kind: 'audit',
    // Until the agency is notified of the audit, the entry reveals neither the agency nor the type of audit.
    ...(slot.notifiedOn === null
      ? {label: {key: 'calendar.audit.nameless'}, href: scheduleYearPath(slot.fiscalYear)}
      : {
          label: {key: 'calendar.audit.label', values: {kind: slot.kind, agency: slot.agencyName}},
          href: engagementPath(slot.engagementId),
        }),
    day: slot.fromDay,
    lastDay: slot.toDay,
    sequence: slot.version + slot.engagementVersion,
    ...(slot.state === 'cancelled' && {status: 'cancelled'}),
  }))
}

const deadlineEntry = (what: string, id: string, href: string, day: string | null): CalendarEntry[] =>
  day ? [{key: `${what}-${id}`, kind: 'deadline', label: {key: `calendar.audit.${what}`}, href, day}] : []

async function loadAgencyDeadlines({db}: Deps, {ability}: Caller): Promise<CalendarEntry[]> {
  if (!canSome(ability, 'deliver', 'DocumentRequest')) return []
  const [requests, findings] = await Promise.all([
    listUndeliveredRequests(db, ability, maxDeadlines),
    listAgencyOpenFindings(db, ability, maxDeadlines),
  ])
  return [
    ...requests.flatMap(({id, dueOn}) => deadlineEntry('request', id, agencyRequestPath(id), dueOn)),
    ...findings.flatMap(({id, state, nextDueOn, doneReportedOn}) =>
      doneReportedOn
        ? []
        : deadlineEntry(state === 'issued' ? 'answer' : 'action', id, agencyFindingPath(id), nextDueOn),
    ),
  ]
}

export const loadAuditCalendarEntries = async (
  deps: Deps,
  caller: Caller,
  days: CalendarRange,
): Promise<CalendarEntry[]> =>
  (await Promise.all([loadScheduleEntries(deps, caller, days), loadAgencyDeadlines(deps, caller)])).flat()
