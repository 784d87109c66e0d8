// The rows of the timeline: one for each auditor, or for each agency.
import {can} from '#core'
import {sum} from '#lib'
import {addDays} from '#thai'
import {type PageReader, withQuery} from '#web'
import {auditorPath} from '../../auditor/auditor.ts'
import {leavePath} from '../leave.ts'
import {formatSpan, type Row, type ScheduleRead} from '../schedule.page.ts'
import {scheduleOf} from '../slot.ts'
import {overlap, personDaysByMonth, type Span} from '../working-time.ts'
import {extentOf, inLanes, rounded} from './lanes.ts'
import {shortNames} from './short-name.ts'
import type {Entry, View} from './timeline.ts'

export type Drawing = {
  read: ScheduleRead
  auditors: Row[]
  entries: Entry[]
  axis: Span
  view: View
  reader: PageReader
}

/** Heights in pixels. `least` is the minimum row height, which fits a name on two lines. */
const heights = {lane: 23, load: 20, least: 45}

/** With more auditors than this, bar labels are shortened further so that they need fewer lanes. */
const fewAuditors = 6

function barsFor({read, auditors, entries, axis, view, reader: {ability, today, lang, t}}: Drawing) {
  const letters = auditors.length > fewAuditors ? 10 : 13
  const names = shortNames(
    entries.map(({title}) => title),
    view.month || view.byAgency ? 30 : letters,
  )
  const leads = can(ability, 'lead', 'Engagement', {unitId: read.unitId})
  return ({what, title, href, drag, ...entry}: Entry, note: string) => {
    const timing = entry.toDay < today ? 'past' : entry.fromDay > today ? 'placed' : 'running'
    const kind: string = entry.kind === 'placed' ? timing : entry.kind
    const days = t('engagement.fact.days', {count: entry.personDays})
    return {
      ...extentOf(entry, axis),
      what,
      kind,
      title,
      name: names.get(title) ?? title,
      detail: [formatSpan(entry, lang), days, note, t(`timeline.kind.${kind}`)].join(' · '),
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

function leaveBars({read, axis, view, reader: {ability, lang, t}}: Drawing, officialId: string) {
  const mayChange = read.auditors.some((row) => row.id === officialId && can(ability, 'leave', 'Auditor', row))
  return read.leaves
    .filter((leave) => leave.officialId === officialId && overlap(leave, axis))
    .map((leave) => ({
      ...extentOf(leave, axis),
      what: leave.kind,
      kind: 'away',
      title: t(`schedule.leave.kind.${leave.kind}`),
      name: t(`schedule.leave.kind.${leave.kind}`),
      detail: formatSpan(leave, lang),
      href: mayChange && !leave.isFixed ? `${leavePath(leave.id)}/edit` : `${scheduleOf(view.year)}#leaves`,
      drag: null,
    }))
}

/** Calculates an auditor's scheduled, proposed and available days in each month. */
export function loadsOf({read, entries}: Drawing, {id, former, months}: Row) {
  const shares = entries
    .filter(({officialId}) => officialId === id)
    .map((entry) => ({kind: entry.kind, byMonth: personDaysByMonth(entry, read.calendar)}))
  return months.map(({month, working, away}) => {
    const daysOf = (kind: Entry['kind']) =>
      sum(shares.map((each) => (each.kind === kind && each.byMonth.get(month.key)) || 0))
    const placed = daysOf('placed')
    return {month, placed, proposed: daysOf('proposed'), available: former ? placed : working - away}
  })
}

export function auditorRows(drawing: Drawing) {
  const {auditors, entries, axis, view} = drawing
  const barOf = barsFor(drawing)
  return auditors.map((auditor) => {
    const {id, name, former} = auditor
    const bars = entries.filter(({officialId}) => officialId === id).map((entry) => barOf(entry, entry.agencyName))
    const {groups, height} = inLanes([...bars, ...leaveBars(drawing, id)], heights.lane)
    const loads = loadsOf(drawing, auditor).filter(({placed, proposed}) => placed + proposed > 0)
    return {
      name,
      // The name is split at spaces, because a browser would otherwise wrap a Thai surname in the middle.
      nameParts: name.split(' '),
      href: former ? null : auditorPath(id),
      officialId: former ? null : id,
      total: {placed: sum(loads.map(({placed}) => placed)), proposed: sum(loads.map(({proposed}) => proposed))},
      groups,
      height: Math.max(height, heights.least) + heights.load,
      loads: (view.month ? [] : loads).map(({month, placed, proposed, available}) => ({
        ...extentOf(month, axis),
        days: placed + proposed,
        filled: rounded(50 * Math.min(1, (placed + proposed) / available)),
        isOver: placed + proposed > available,
      })),
    }
  })
}

/** Merges a team's overlapping or adjacent slots for the same work into one bar. */
function visitsOf(entries: readonly Entry[]) {
  const visits: (Entry & {team: string[]})[] = []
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
export function agencyRows(drawing: Drawing) {
  const barOf = barsFor(drawing)
  const namesOf = (team: string[]) =>
    drawing.auditors.flatMap(({id, name}) => (team.includes(id) ? name : [])).join(', ')
  return [...Map.groupBy(visitsOf(drawing.entries), ({agencyName}) => agencyName)].map(([name, visits]) => {
    const {groups, height} = inLanes(
      visits.map((visit) => barOf(visit, namesOf(visit.team))),
      heights.lane,
    )
    return {name, href: null, officialId: null, total: null, groups, height, loads: []}
  })
}
