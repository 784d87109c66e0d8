// The rows of the timeline: one for each auditor, or for each agency.

import {can} from '#core'
import {sumCounts} from '#lib'
import {addDays} from '#thai'
import {type PageViewerContext, withQuery} from '#web'
import {auditorPath} from '../../auditor/auditor.ts'
import {auditorAbsencePath} from '../leave.ts'
import type {AuditorScheduleRow, ScheduleData} from '../schedule.page.ts'
import {scheduleYearPath} from '../slot.ts'
import {
  apportionByWeight,
  countSpanDays,
  type DateSpan,
  formatDateSpan,
  intersectSpans,
  personDaysByMonth,
} from '../working-time.ts'
import {arrangeBarsInLanes, calculateTimelineBarPosition, roundPercent} from './lanes.ts'
import type {ScheduleTimelineEntry, ScheduleTimelineView} from './timeline.ts'

export type TimelineContext = {
  read: ScheduleData
  auditors: AuditorScheduleRow[]
  entries: ScheduleTimelineEntry[]
  axis: DateSpan
  view: ScheduleTimelineView
  reader: PageViewerContext
}

/** Returns the titles that audits of different agencies share. Such a title alone does not identify its audit. */
function findSharedTitles(entries: readonly ScheduleTimelineEntry[]): Set<string> {
  const agencyByTitle = new Map(entries.map(({title, agencyName}) => [title, agencyName]))
  return new Set(entries.flatMap(({title, agencyName}) => (agencyByTitle.get(title) === agencyName ? [] : title)))
}

function createBarBuilder({read, entries, axis, view, reader: {ability, today, lang, t}}: TimelineContext) {
  const sharedTitles = findSharedTitles(entries)
  const leads = can(ability, 'lead', 'Engagement', {unitId: read.unitId})
  return ({what, title, href, drag, ...entry}: ScheduleTimelineEntry, note: string) => {
    const timing = entry.toDay < today ? 'past' : entry.fromDay > today ? 'placed' : 'running'
    const kind: string = entry.kind === 'placed' ? timing : entry.kind
    const days = t('engagement.fact.days', {count: entry.personDays})
    return {
      ...calculateTimelineBarPosition(entry, axis),
      what,
      kind,
      title,
      name: sharedTitles.has(title) && !view.byAgency ? `${title} · ${entry.agencyName}` : title,
      detail: [formatDateSpan(entry, lang), days, note, t(`timeline.kind.${kind}`)].join(' · '),
      href,
      drag:
        leads && drag
          ? {
              ...drag,
              action: withQuery(drag.action, {month: view.month?.key}),
              asksFirst: drag.isReported && timing === 'past',
            }
          : null,
    }
  }
}

function leaveBars({read, axis, view, reader: {ability, lang, t}}: TimelineContext, officialId: string) {
  const mayChange = read.auditors.some((row) => row.id === officialId && can(ability, 'leave', 'Auditor', row))
  return read.leaves
    .filter((leave) => leave.officialId === officialId && intersectSpans(leave, axis))
    .map((leave) => ({
      ...calculateTimelineBarPosition(leave, axis),
      what: leave.kind,
      kind: 'away',
      title: t(`schedule.leave.kind.${leave.kind}`),
      name: t(`schedule.leave.kind.${leave.kind}`),
      detail: formatDateSpan(leave, lang),
      href:
        mayChange && !leave.isFixed ? `${auditorAbsencePath(leave.id)}/edit` : `${scheduleYearPath(view.year)}#leaves`,
      drag: null,
    }))
}

/** Calculates an auditor's scheduled, proposed and available days in each month. */
export function calculateMonthlyAuditorWorkload(
  {read, entries}: TimelineContext,
  {id, former, months}: AuditorScheduleRow,
) {
  const shares = entries
    .filter(({officialId}) => officialId === id)
    .map((entry) => ({kind: entry.kind, byMonth: personDaysByMonth(entry, read.calendar)}))
  return months.map(({month, working, away}) => {
    const daysOf = (kind: ScheduleTimelineEntry['kind']) =>
      sumCounts(shares.map((each) => (each.kind === kind && each.byMonth.get(month.key)) || 0))
    const placed = daysOf('placed')
    return {month, placed, proposed: daysOf('proposed'), available: former ? placed : working - away}
  })
}

export function buildTimelineAuditorRows(drawing: TimelineContext) {
  const {auditors, entries, axis, view} = drawing
  const barOf = createBarBuilder(drawing)
  return auditors.map((auditor) => {
    const {id, name, former} = auditor
    const bars = entries.filter(({officialId}) => officialId === id).map((entry) => barOf(entry, entry.agencyName))
    const {groups, height} = arrangeBarsInLanes([...bars, ...leaveBars(drawing, id)])
    const loads = calculateMonthlyAuditorWorkload(drawing, auditor).filter(
      ({placed, proposed}) => placed + proposed > 0,
    )
    return {
      name,
      // The name is split at spaces, because a browser would otherwise wrap a Thai surname in the middle.
      nameParts: name.split(' '),
      href: former ? null : auditorPath(id),
      officialId: former ? null : id,
      total: {
        placed: sumCounts(loads.map(({placed}) => placed)),
        proposed: sumCounts(loads.map(({proposed}) => proposed)),
      },
      groups,
      height,
      loads: (view.month ? [] : loads).map(({month, placed, proposed, available}) => ({
        ...calculateTimelineBarPosition(month, axis),
        days: placed + proposed,
        filled: roundPercent(50 * Math.min(1, (placed + proposed) / available)),
        isOver: placed + proposed > available,
      })),
    }
  })
}

/** Merges a team's overlapping or adjacent slots for the same work into one bar. */
function mergeTeamSlots(entries: readonly ScheduleTimelineEntry[]) {
  const visits: (ScheduleTimelineEntry & {team: string[]})[] = []
  for (const entry of entries.toSorted((a, b) => a.fromDay.localeCompare(b.fromDay))) {
    const visit = visits.find(
      ({what, kind, toDay}) => what === entry.what && kind === entry.kind && entry.fromDay <= addDays(toDay, 1),
    )
    if (visit) {
      if (entry.toDay > visit.toDay) visit.toDay = entry.toDay
      visit.personDays += entry.personDays
      visit.team.push(entry.officialId)
    } else visits.push({...entry, href: entry.workHref, drag: null, team: [entry.officialId]})
  }
  return visits
}

/** Builds one timeline row per agency, ordered by the date of its first audit visit. */
export function buildTimelineAgencyRows(drawing: TimelineContext) {
  const barOf = createBarBuilder(drawing)
  const namesOf = (team: string[]) =>
    drawing.auditors.flatMap(({id, name}) => (team.includes(id) ? name : [])).join(', ')
  const entries = drawing.entries
    .flatMap((entry) => {
      const shares = apportionByWeight(entry.personDays, entry.visits?.map(countSpanDays) ?? [])
      return entry.visits?.length
        ? entry.visits.map((visit, at) => ({...entry, ...visit, personDays: shares[at] ?? 0}))
        : entry
    })
    .sort((one, other) => one.fromDay.localeCompare(other.fromDay))
  return [...Map.groupBy(entries, ({agencyName}) => agencyName)].map(([name, own]) => {
    const {groups, height} = arrangeBarsInLanes(mergeTeamSlots(own).map((visit) => barOf(visit, namesOf(visit.team))))
    return {name, href: null, officialId: null, total: null, groups, height, loads: []}
  })
}
