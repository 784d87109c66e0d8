// The schedule as bars on an axis: the year by months, or a month by days.
import {can} from '#core'
import {sum} from '#lib'
import {addDays, dayOf, formatDay, formatMonth, isWorkingDay, weekdayOf} from '#thai'
import type {PageReader} from '#web'
import {placeablesOf} from '../placeable.ts'
import {rowsOf, type ScheduleRead} from '../schedule.page.ts'
import {holidaysIn} from '../schedule.ts'
import {scheduleOf, schedulePath} from '../slot.ts'
import {undoPath} from '../undo.ts'
import {lengthOf, monthsOfYear, overlap, spanOfYear, workingDaysIn} from '../working-time.ts'
import {extentOf, rounded} from './lanes.ts'
import {agencyRows, auditorRows, type Drawing, loadsOf} from './rows.ts'
import {type Entry, hrefOf, type View} from './timeline.ts'

/** The total row height in pixels that fits on one A4 page, for each print size in `timeline.css`. */
const printable = [370, 620, 1080, 1700, 2100]

/** The height in pixels of a month's column when everybody is busy. */
const fullColumn = 44

export function timelineOf(read: ScheduleRead, all: readonly Entry[], view: View, reader: PageReader) {
  const {t, lang, today} = reader
  const year = spanOfYear(read.year)
  const axis = view.month ?? year
  const entries = all.filter((entry) => overlap(entry, axis))
  const auditors = rowsOf(read, view.month ? [view.month] : monthsOfYear(read.year))
  const drawing = {read, auditors, entries, axis, view, reader}
  const rows = view.byAgency ? agencyRows(drawing) : auditorRows(drawing)
  const height = sum(rows.map((row) => row.height + 1))
  const now = extentOf({fromDay: today, toDay: today}, axis)
  const changes = ['proposed', 'vacated'].filter((kind) => entries.some((entry) => entry.kind === kind))
  return {
    ...linksOf(drawing),
    month: view.month && formatMonth(view.month.key, lang, 'long'),
    byAgency: view.byAgency,
    days: lengthOf(axis),
    columns: view.month ? dayColumns(drawing) : monthColumns(drawing),
    holidays: holidaysIn(axis, read.calendar).map(({day, name}) => ({
      ...extentOf({fromDay: day, toDay: day}, axis),
      label: `${formatDay(day, lang, 'short')} ${name}`,
    })),
    closedDays: holidaysIn(year, read.calendar)
      .map(({day}) => day)
      .join(' '),
    today: axis.fromDay <= today && today <= axis.toDay ? rounded(now.x + now.width / 2) : null,
    rows,
    load: view.month ? null : unitLoad(drawing),
    legend: ['past', 'running', 'placed', ...changes, ...(view.byAgency ? [] : ['away'])].map((kind) => ({
      kind,
      label: t(`timeline.kind.${kind}`),
    })),
    hasLoads: rows.some(({loads}) => loads.length > 0),
    isMovable: rows.some(({groups}) => groups.some(({bars}) => bars.some(({drag}) => drag))),
    editor: editorOf(drawing),
    printSize: printable.filter((most) => height > most).length,
  }
}

/** Returns what the script needs to change slots on the chart, or null if the reader may not change them in this view. */
function editorOf({read, axis, view, reader: {ability, today, t}}: Drawing) {
  const {unitId, year, toPlace, unopened} = read
  if (view.path !== schedulePath || view.byAgency || !can(ability, 'lead', 'Engagement', {unitId})) return null
  const placeables = placeablesOf(
    toPlace,
    unopened.map((item) => ({...item, year})),
    t,
  )
  const works = placeables.map(({value, label, personDays}) => {
    const isScheduled = toPlace.some((row) => value === `engagement.${row.id}` && row.placed >= row.personDays)
    return {value, isScheduled, label: isScheduled ? label : t('timeline.workLeft', {label, days: personDays})}
  })
  return {
    fromDay: axis.fromDay,
    // A bar that is added with the keyboard begins on this day.
    startDay: axis.fromDay <= today && today <= axis.toDay ? today : axis.fromDay,
    placeAction: `${schedulePath}/slots`,
    placeForm: `${schedulePath}/slots/new?year=${year}`,
    undoAction: undoPath,
    works: works.toSorted((a, b) => Number(a.isScheduled) - Number(b.isScheduled)),
  }
}

function linksOf({view, reader: {t, lang, today}}: Drawing) {
  const months = monthsOfYear(view.year)
  const link = (label: string, change: Partial<View>, current = false) => ({
    label,
    href: hrefOf({...view, ...change}),
    current,
  })
  const step = (by: number) => {
    const month = view.month && months[months.findIndex(({key}) => key === view.month?.key) + by]
    return month ? link(formatMonth(month.key, lang, 'short'), {month}) : null
  }
  const month = view.month ?? months.find(({key}) => today.startsWith(key)) ?? months[0] ?? null
  return {
    switches: [
      [
        link(t('timeline.byAuditor'), {byAgency: false}, !view.byAgency),
        link(t('timeline.byAgency'), {byAgency: true}, view.byAgency),
      ],
      [link(t('timeline.year'), {month: null}, !view.month), link(t('timeline.byDays'), {month}, view.month !== null)],
    ],
    previous: step(-1),
    next: step(1),
    table: `${scheduleOf(view.year)}&view=table`,
  }
}

const monthColumns = ({read, axis, view, reader: {t}}: Drawing) =>
  monthsOfYear(read.year).map((month) => ({
    ...extentOf(month, axis),
    label: t(`audit.month.${month.month}`),
    note: t('timeline.days', {days: workingDaysIn(month, read.calendar)}),
    href: hrefOf({...view, month}),
    isClosed: false,
  }))

const dayColumns = ({read, axis, reader: {t}}: Drawing) =>
  Array.from({length: lengthOf(axis)}, (_, at) => addDays(axis.fromDay, at)).map((day) => ({
    ...extentOf({fromDay: day, toDay: day}, axis),
    label: String(dayOf(day)),
    note: t(`timeline.weekday.${weekdayOf(day)}`),
    href: null,
    isClosed: isWorkingDay(day, read.calendar) === false,
  }))

function unitLoad(drawing: Drawing) {
  const {read, auditors, axis, reader} = drawing
  const loads = auditors.flatMap((auditor) => loadsOf(drawing, auditor))
  return monthsOfYear(read.year).map((month) => {
    const total = (of: 'placed' | 'proposed' | 'available') =>
      sum(loads.map((each) => (each.month.key === month.key ? each[of] : 0)))
    const days = total('placed') + total('proposed')
    const available = Math.max(1, total('available'))
    const heightOf = (part: number) => Math.ceil((fullColumn * part) / Math.max(available, days))
    return {
      ...extentOf(month, axis),
      month: reader.t(`audit.month.${month.month}`),
      label: days > 0 ? `${Math.round((100 * days) / available)}%` : reader.t('timeline.free'),
      isOver: days > available,
      height: heightOf(days),
      placed: heightOf(total('placed')),
      hasProposed: total('proposed') > 0,
    }
  })
}
