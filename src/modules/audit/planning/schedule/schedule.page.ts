import {can, type Translate, translator} from '#core'
import {readJson} from '#lib'
import {isAfterLastServiceDay, type LastServiceDayLookup} from '#modules/personnel'
import {type Calendar, fiscalYearOf, formatDay, fullName, type Lang} from '#thai'
import {confirmButton, type PageViewerContext} from '#web'
import {engagementBadge, formatEngagementNumber} from '../../fieldwork/engagement/engagement.page.ts'
import {engagementPath, isEngagementClosedOrCancelled} from '../../fieldwork/engagement/engagement.ts'
import type {UnopenedPlanItem} from '../../fieldwork/engagement/engagement-list.store.ts'
import type {EngagementState} from '../../fieldwork/engagement/tables.ts'
import {fieldworkTabs} from '../../fieldwork/engagement/work-tabs.ts'
import {calloutToTextLines} from '../../signer-notes.ts'
import type {AuditorRow} from '../auditor/auditor.store.ts'
import {auditorPath} from '../auditor/auditor.ts'
import {buildFiscalYearTabs} from '../universe/universe.page.ts'
import {type Absence, auditorAbsencePath, auditorAbsencesPath, canSeeAbsenceNote} from './leave.ts'
import type {SchedulableEngagement} from './schedule.store.ts'
import {
  type AbsenceInMonth,
  type AuditorScheduleMonth,
  listWeekdayHolidays,
  type SlotInMonth,
  summariseAuditorMonths,
  yearsWithoutHolidayTable,
} from './schedule.ts'
import {buildNewHolidayNotices} from './slot.page.ts'
import type {SlotRow} from './slot.store.ts'
import {newSlotPath, schedulePath, scheduleYearPath, slotPath} from './slot.ts'
import {
  countSpanWorkingDays,
  type DateSpan,
  formatDateSpan,
  listFiscalYearMonths,
  type MonthSpan,
} from './working-time.ts'

export type ScheduleData = {
  unitId: string
  year: number
  years: readonly number[]
  auditors: readonly AuditorRow[]
  lastDayOf: LastServiceDayLookup
  storedSlots: readonly SlotRow[]
  /** The stored slots, trimmed to exclude the days after their auditors have left the unit. */
  slots: readonly SlotRow[]
  leaves: readonly Absence[]
  toPlace: readonly SchedulableEngagement[]
  unopened: readonly UnopenedPlanItem[]
  calendar: Calendar
}

/** Builds the schedule page: a table of auditors by month, the unscheduled work and all absences. */
export function schedulePage(read: ScheduleData, reader: PageViewerContext) {
  const {unitId, year, slots, calendar} = read
  const {ability, lang, today, t} = reader
  const months = listFiscalYearMonths(year)
  const leads = can(ability, 'lead', 'Engagement', {unitId})
  const items = buildAuditorScheduleRows(read, months).map((row) => buildTableRow(row, leads, reader))
  const years = [...new Set([fiscalYearOf(today), ...read.years])].sort((a, b) => b - a)
  const unplaced = listUnscheduledWork(read, leads, t)
  return {
    title: t('schedule.title'),
    lead: t('schedule.lead', {
      year,
      count: slots.length,
      days: items.reduce((sum, {taken}) => sum + taken, 0),
      open: unplaced.length,
    }),
    ...fieldworkTabs('schedule', ability, t),
    years: buildFiscalYearTabs(schedulePath, year, years),
    notices: [
      ...buildMissingHolidaysNotices(months, calendar, t),
      ...buildNewHolidayNotices(read.storedSlots, calendar, reader),
      ...departureNotices(read, reader),
    ],
    months: months.map((month) => ({
      id: `month-${month.key}`,
      label: t(`audit.month.${month.month}`),
      current: month.key === today.slice(0, 7),
      working: t('schedule.workingDays', {count: countSpanWorkingDays(month, calendar)}),
    })),
    thisMonth: year === fiscalYearOf(today) ? `#month-${today.slice(0, 7)}` : null,
    items,
    next: null,
    total: items.length,
    unplaced,
    hasSlots: slots.length > 0,
    leaves: buildAbsenceRows(read, reader),
    holidays: months.flatMap((month) => buildHolidayItems(month, calendar, lang)),
    place: leads ? `${schedulePath}/slots/new?year=${year}` : null,
    addLeave: read.auditors.some((row) => can(ability, 'leave', 'Auditor', row)) ? `${auditorAbsencesPath}/new` : null,
    comparison: `${schedulePath}/comparison?year=${year}`,
    print: `${schedulePath}/print?year=${year}`,
    workbook: `${schedulePath}/export.xlsx?year=${year}`,
    empty: {why: t('audit.auditors.none'), todo: t('audit.auditors.noneTodo'), action: null},
  }
}

function departureNotices({storedSlots, lastDayOf, unitId}: ScheduleData, {today, lang, t}: PageViewerContext) {
  const items = storedSlots
    .filter(
      (slot) =>
        slot.toDay >= today &&
        !isEngagementClosedOrCancelled(slot) &&
        isAfterLastServiceDay(lastDayOf(slot.officialId, unitId), slot.toDay),
    )
    .map((slot) => ({text: [slot.name, slot.title, formatDateSpan(slot, lang)].join(' · '), href: slotPath(slot.id)}))
  return items.length > 0
    ? [{tone: 'attention', title: t('auditHandover.lapsed'), text: t('auditHandover.lapsedText'), items}]
    : []
}

/** Returns the warnings of the schedule's page that the printed table does not show. */
export function listScheduleWarnings(read: ScheduleData, reader: PageViewerContext): string[] {
  const {t} = reader
  const notices = [
    ...buildNewHolidayNotices(read.storedSlots, read.calendar, reader),
    ...departureNotices(read, reader),
  ]
  const overbooked = buildAuditorScheduleRows(read, listFiscalYearMonths(read.year)).flatMap(({name, former, months}) =>
    months
      .filter(({left}) => !former && left < 0)
      .map(
        ({month, left, working}) =>
          `${name} ${t(`audit.month.${month.month}`)} ${t('schedule.over', {left: -left, working})}`,
      ),
  )
  return [...notices.flatMap(calloutToTextLines), ...overbooked]
}

export type AuditorScheduleRow = {id: string; name: string; former: boolean; months: AuditorScheduleMonth[]}

/** Builds one schedule row per auditor: first the serving auditors, then former auditors who have slots in the year. */
export function buildAuditorScheduleRows(
  {unitId, auditors, slots, leaves, calendar, lastDayOf}: ScheduleData,
  months: readonly MonthSpan[],
): AuditorScheduleRow[] {
  const bySlot = Map.groupBy(slots, ({officialId}) => officialId)
  const byLeave = Map.groupBy(leaves, ({officialId}) => officialId)
  const known = auditors.map((row) => ({id: row.id, name: fullName(row), former: false}))
  const former = [...bySlot]
    .filter(([id]) => !auditors.some((row) => row.id === id))
    .map(([id, own]) => ({id, name: own[0]?.name ?? '', former: true}))
  return [...known, ...former].map((row) => ({
    ...row,
    months: summariseAuditorMonths(
      months,
      bySlot.get(row.id) ?? [],
      byLeave.get(row.id) ?? [],
      calendar,
      lastDayOf(row.id, auditors.find(({id}) => id === row.id)?.unitId ?? unitId),
    ),
  }))
}

function buildTableRow({id, name, former, months}: AuditorScheduleRow, leads: boolean, {lang, t}: PageViewerContext) {
  const sum = (of: 'working' | 'away' | 'taken' | 'left') => months.reduce((all, each) => all + each[of], 0)
  return {
    id,
    name,
    href: former ? null : auditorPath(id),
    former: former ? t('audit.plan.formerAuditor') : null,
    taken: sum('taken'),
    left: sum('left'),
    summary: former ? null : t('schedule.yearLeft', {taken: sum('taken'), left: sum('left')}),
    months: months.map((each) => buildMonthCell(each, former, leads, lang, t)),
  }
}

function buildMonthCell(
  {month, working, away, taken, left, slots, leaves}: AuditorScheduleMonth,
  former: boolean,
  leads: boolean,
  lang: Lang,
  t: Translate,
) {
  return {
    label: t(`audit.month.${month.month}`),
    key: month.key,
    working,
    away,
    taken,
    left,
    over: left < 0,
    empty: slots.length + leaves.length === 0,
    note: former ? null : t(left < 0 ? 'schedule.over' : 'schedule.left', {left: Math.abs(left), working}),
    slots: slots.map((each) => buildSlotChip(each, leads, lang, t)),
    leaves: leaves.map((each) => buildAbsenceChip(each, lang, t)),
  }
}

const buildSlotChip = ({slot, span, days}: SlotInMonth, leads: boolean, lang: Lang, t: Translate) => ({
  id: slot.id,
  title: slot.title,
  href: engagementPath(slot.engagementId),
  when: formatDateSpan(span, lang),
  days: t('engagement.fact.days', {count: days}),
  tone: engagementBadge(slot, t).tone,
  despite: slot.reason === null ? null : t('schedule.despite'),
  edit: leads ? slotPath(slot.id) : null,
  drag: leads && !isEngagementClosedOrCancelled(slot) ? buildSlotDragData(slot) : null,
  editLabel: t('schedule.editSlot', {title: slot.title}),
})

/** The states of an open engagement whose draft or final report has been issued. */
const reportedStates: readonly EngagementState[] = ['draft-report', 'response', 'final-report', 'follow-up']

/** Builds the form values that the browser needs to move a slot by dragging. */
export const buildSlotDragData = ({id, fromDay, toDay, personDays, version, state}: SlotRow) => ({
  action: slotPath(id),
  from: fromDay,
  to: toDay,
  days: personDays,
  version,
  isReported: reportedStates.includes(state),
})

const buildAbsenceChip = ({leave, span}: AbsenceInMonth, lang: Lang, t: Translate) => ({
  label: t(`schedule.leave.kind.${leave.kind}`),
  when: formatDateSpan(span, lang),
})

export const formatMonths = (months: readonly number[], t: Translate): string =>
  months.map((month) => t(`audit.month.${month}`)).join(' ')

export function buildMissingHolidaysNotices(months: readonly MonthSpan[], calendar: Calendar, t: Translate) {
  const years = yearsWithoutHolidayTable(months, calendar)
  if (years.length === 0) return []
  const named = years.map((year) => t('date.calendarYear', {year: Number(year) + 543})).join(', ')
  return [
    {
      tone: 'attention',
      title: t('schedule.noTable', {years: named}),
      text: t('schedule.noTableText'),
      items: [{text: t('schedule.toHolidays'), href: `/settings/holidays?year=${Number(years[0]) + 543}`}],
    },
  ]
}

const buildHolidayItems = (month: MonthSpan, calendar: Calendar, lang: Lang) =>
  listWeekdayHolidays(month, calendar).map(({day, name}) => ({on: formatDay(day, lang, 'short'), name}))

/** Lists the unscheduled work: engagements with person-days still to schedule, and plan items without an engagement. */
export function listUnscheduledWork({year, toPlace, unopened}: ScheduleData, leads: boolean, t: Translate) {
  const place = (key: string, id: string) => (leads ? newSlotPath(year, `${key}.${id}`) : null)
  return [
    ...toPlace
      .filter(({personDays, placed}) => placed < personDays)
      .map((row) => ({
        title: row.title,
        href: engagementPath(row.id) as string | null,
        number: `${row.number}/${row.fiscalYear}` as string | null,
        under: formatEngagementNumber(row, t),
        months: formatMonths(row.months, t),
        personDays: row.personDays,
        left: row.personDays - row.placed,
        place: place('engagement', row.id),
      })),
    ...unopened.map((item) => ({
      title: item.what,
      href: null,
      number: null,
      under: t('schedule.notOpened', {agency: item.agencyName}),
      months: formatMonths(readJson(item.months), t),
      personDays: item.personDays,
      left: item.personDays,
      place: place('item', item.lineageId),
    })),
  ]
}

const buildAbsenceRows = ({auditors, leaves}: ScheduleData, {ability, lang, t}: PageViewerContext) =>
  leaves.flatMap((leave) => {
    const row = auditors.find(({id}) => id === leave.officialId)
    if (!row) return []
    const may = !leave.isFixed && can(ability, 'leave', 'Auditor', row)
    return [
      {
        id: leave.id,
        name: fullName(row),
        kind: t(`schedule.leave.kind.${leave.kind}`),
        when: formatDateSpan(leave, lang),
        note: canSeeAbsenceNote(ability, leave) ? leave.note : null,
        edit: may ? `${auditorAbsencePath(leave.id)}/edit` : null,
        removal: may
          ? confirmButton(
              {
                action: `${auditorAbsencePath(leave.id)}/removal`,
                label: t('schedule.leave.remove'),
                what: t('schedule.leave.removeWhat', {name: fullName(row), when: formatDateSpan(leave, lang)}),
                danger: true,
                version: leave.version,
              },
              t,
            )
          : null,
      },
    ]
  })

/** Official documents are always in Thai, whatever the user's language. */
const t = translator('th')

const formatDayRange = ({fromDay, toDay}: DateSpan): string => {
  const from = Number(fromDay.slice(8))
  const to = Number(toDay.slice(8))
  return from === to ? String(from) : `${from}–${to}`
}

/** Leaves out the slots that passed unused, because a printed or exported schedule lists their days as unscheduled. */
export function withoutMissedSlots<Data extends ScheduleData>(read: Data): Data {
  const missed = new Set(read.toPlace.flatMap(({missedSlotIds}) => missedSlotIds))
  return {...read, slots: read.slots.filter(({id}) => !missed.has(id))}
}

/** The schedule of a year as a table for signing, in landscape format. */
export function buildPrintedSchedule(read: ScheduleData & {unitName: string}, hasGap: boolean) {
  const {year, calendar, unitName} = read
  const months = listFiscalYearMonths(year)
  return {
    title: t('schedule.sheet', {year}),
    crumbs: [],
    back: scheduleYearPath(year),
    unit: unitName,
    gap: hasGap ? t('engagement.gap') : null,
    notes: [
      ...buildMissingHolidaysNotices(months, calendar, t).map(({title}) => t('schedule.sheetNoTable', {title})),
      ...listUnscheduledWork(read, false, t).map(({title, left}) => t('schedule.sheetUnplaced', {title, left})),
    ],
    months: months.map((month) => ({
      label: t(`audit.month.${month.month}`),
      working: countSpanWorkingDays(month, calendar),
    })),
    items: buildAuditorScheduleRows(withoutMissedSlots(read), months).map(({name, months: own}) => ({
      name,
      taken: own.reduce((sum, {taken}) => sum + taken, 0),
      months: own.map(({slots, leaves, taken}) => ({
        lines: [
          ...slots
            .filter(({span, days}) => days > 0 || countSpanWorkingDays(span, calendar) > 0)
            .map(({slot, span, days}) => `${formatDayRange(span)}: ${slot.title} (${days})`),
          // The printed schedule is displayed on a wall, so it omits the reason for an absence.
          ...leaves.map(({span}) => `${formatDayRange(span)}: ${t('schedule.away')}`),
        ],
        taken,
      })),
    })),
    next: null,
  }
}
