// The schedule as bars on an axis: the year by months, or a month by days.
import {can} from '#core'
import {sumCounts} from '#lib'
import {addDays, formatDay, formatMonth, getDayOfMonth, isWorkingDay, weekdayOf} from '#thai'
import type {PageViewerContext} from '#web'
import {buildSchedulableAuditOptions} from '../placeable.ts'
import {buildAuditorScheduleRows, type ScheduleData} from '../schedule.page.ts'
import {listWeekdayHolidays} from '../schedule.ts'
import {schedulePath, scheduleYearPath} from '../slot.ts'
import {scheduleUndoPath} from '../undo.ts'
import {
  countSpanDays,
  countSpanWorkingDays,
  fiscalYearSpan,
  intersectSpans,
  listFiscalYearMonths,
} from '../working-time.ts'
import {calculateTimelineBarPosition, roundPercent} from './lanes.ts'
import {
  buildTimelineAgencyRows,
  buildTimelineAuditorRows,
  calculateMonthlyAuditorWorkload,
  type TimelineContext,
} from './rows.ts'
import {type ScheduleTimelineEntry, type ScheduleTimelineView, timelineViewPath} from './timeline.ts'

/**
 * The total row height in pixels that fits on one A4 page in landscape, at full size and scaled down. A taller chart is
 * printed in portrait, on as many pages as it needs.
 */
const printableHeights = [340, 660]

/** The height in pixels of a month's column when everybody is busy. */
const fullColumnHeight = 44

export function buildScheduleTimeline(
  read: ScheduleData,
  all: readonly ScheduleTimelineEntry[],
  view: ScheduleTimelineView,
  reader: PageViewerContext,
) {
  const {t, lang, today} = reader
  const year = fiscalYearSpan(read.year)
  const axis = view.month ?? year
  const entries = all.filter((entry) => intersectSpans(entry, axis))
  const auditors = buildAuditorScheduleRows(read, view.month ? [view.month] : listFiscalYearMonths(read.year))
  const drawing = {read, auditors, entries, axis, view, reader}
  const rows = view.byAgency ? buildTimelineAgencyRows(drawing) : buildTimelineAuditorRows(drawing)
  const height = sumCounts(rows.map((row) => row.height + 1))
  const now = calculateTimelineBarPosition({fromDay: today, toDay: today}, axis)
  const changes = ['proposed', 'vacated'].filter((kind) => entries.some((entry) => entry.kind === kind))
  return {
    ...buildViewLinks(drawing),
    month: view.month && formatMonth(view.month.key, lang, 'long'),
    byAgency: view.byAgency,
    days: countSpanDays(axis),
    columns: (view.month ? dayColumns(drawing) : monthColumns(drawing)).map((column) => ({
      ...column,
      middle: roundPercent(column.x + column.width / 2),
    })),
    holidays: listWeekdayHolidays(axis, read.calendar).map(({day, name}) => ({
      ...calculateTimelineBarPosition({fromDay: day, toDay: day}, axis),
      label: `${formatDay(day, lang, 'short')} ${name}`,
    })),
    closedDays: listWeekdayHolidays(year, read.calendar)
      .map(({day}) => day)
      .join(' '),
    today: axis.fromDay <= today && today <= axis.toDay ? roundPercent(now.x + now.width / 2) : null,
    rows,
    isEmpty: entries.length === 0,
    load: view.month ? null : buildUnitWorkload(drawing),
    legend: ['past', 'running', 'placed', ...changes, ...(view.byAgency ? [] : ['away'])].map((kind) => ({
      kind,
      label: t(`timeline.kind.${kind}`),
    })),
    hasLoads: rows.some(({loads}) => loads.length > 0),
    isMovable: rows.some(({groups}) => groups.some(({bars}) => bars.some(({drag}) => drag))),
    editor: buildEditorData(drawing),
    printSize: printableHeights.filter((maxHeight) => height > maxHeight).length,
  }
}

/**
 * Returns the data that the browser script needs for editing slots on the timeline chart, or null if the user may not
 * edit slots in this view.
 */
function buildEditorData({read, axis, view, reader: {ability, today, t}}: TimelineContext) {
  const {unitId, year, toPlace, unopened} = read
  if (view.path !== schedulePath || view.byAgency || !can(ability, 'lead', 'Engagement', {unitId})) return null
  const placeables = buildSchedulableAuditOptions(
    toPlace,
    unopened.map((item) => ({...item, year})),
    today,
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
    undoAction: scheduleUndoPath,
    works: works.toSorted((a, b) => Number(a.isScheduled) - Number(b.isScheduled)),
  }
}

function buildViewLinks({view, reader: {t, lang, today}}: TimelineContext) {
  const months = listFiscalYearMonths(view.year)
  const link = (label: string, change: Partial<ScheduleTimelineView>, current = false) => ({
    label,
    href: timelineViewPath({...view, ...change}),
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
    table: `${scheduleYearPath(view.year)}&view=table`,
  }
}

const monthColumns = ({read, axis, view, reader: {t}}: TimelineContext) =>
  listFiscalYearMonths(read.year).map((month) => ({
    ...calculateTimelineBarPosition(month, axis),
    label: t(`audit.month.${month.month}`),
    note: t('timeline.days', {days: countSpanWorkingDays(month, read.calendar)}),
    href: timelineViewPath({...view, month}),
    isClosed: false,
  }))

const dayColumns = ({read, axis, reader: {t}}: TimelineContext) =>
  Array.from({length: countSpanDays(axis)}, (_, at) => addDays(axis.fromDay, at)).map((day) => ({
    ...calculateTimelineBarPosition({fromDay: day, toDay: day}, axis),
    label: String(getDayOfMonth(day)),
    note: t(`timeline.weekday.${weekdayOf(day)}`),
    href: null,
    isClosed: isWorkingDay(day, read.calendar) === false,
  }))

function buildUnitWorkload(drawing: TimelineContext) {
  const {read, auditors, axis, reader} = drawing
  const loads = auditors.flatMap((auditor) => calculateMonthlyAuditorWorkload(drawing, auditor))
  return listFiscalYearMonths(read.year).map((month) => {
    const total = (of: 'placed' | 'proposed' | 'available') =>
      sumCounts(loads.map((each) => (each.month.key === month.key ? each[of] : 0)))
    const days = total('placed') + total('proposed')
    const available = Math.max(1, total('available'))
    const heightOf = (part: number) => Math.ceil((fullColumnHeight * part) / Math.max(available, days))
    return {
      ...calculateTimelineBarPosition(month, axis),
      month: reader.t(`audit.month.${month.month}`),
      label: days > 0 ? `${Math.round((100 * days) / available)}%` : reader.t('timeline.free'),
      isOver: days > available,
      height: heightOf(days),
      placed: heightOf(total('placed')),
      hasProposed: total('proposed') > 0,
    }
  })
}
