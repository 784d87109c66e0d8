// Builds a committee's yearly statistics as tables for the web page and for printing, and as a workbook with one figure
// per row.

import type {Translate} from '#core'
import type {ExportCellValue} from '#lib/sheets'
import type {SpreadsheetExport} from '#services/lists'
import {type PageViewerContext, pageHead} from '#web'
import {committeePath, committeesPath} from '../committee/committee.ts'
import {countsAsMember} from '../committee/member.ts'
import type {CommitteeTable} from '../tables.ts'
import type {CommitteeYearData} from './statistics.store.ts'
import {
  classifyTaskTimeliness,
  type MemberAttendanceTotals,
  statisticsPath,
  taskTimelinessStatuses,
} from './statistics.ts'

export type CommitteeStatisticsData = {
  committee: CommitteeTable
  year: number
  years: readonly number[]
  read: CommitteeYearData
  /** A warning that the year began before meetings were recorded in Mukda, or null. */
  unrecorded: string | null
  attendance: readonly MemberAttendanceTotals[]
}

/** A table cell. `value` is null if the cell holds text and not a number. */
type Cell = {text: string; number: boolean; value: number | null; column: string}
type Table = {title: string; head: {text: string; number: boolean}[]; rows: Cell[][]}

/** Builds one table of the statistics. `columns` holds message keys, and the first column labels each row. */
function buildTable(
  title: string,
  columns: readonly string[],
  rows: readonly (string | number)[][],
  t: Translate,
): Table {
  const names = columns.map((column) => t(`committeeStatistics.${column}`))
  const isNumber = (at: number) => rows.some((row) => typeof row[at] === 'number')
  return {
    title: t(`committeeStatistics.${title}`),
    head: names.map((text, at) => ({text, number: isNumber(at)})),
    rows: rows.map((row) =>
      row.map((cell, at) => ({
        text: typeof cell === 'number' ? t('committeeStatistics.figure', {count: cell}) : cell,
        number: isNumber(at),
        value: typeof cell === 'number' ? cell : null,
        column: names[at] ?? '',
      })),
    ),
  }
}

const percentage = (part: number, whole: number): number => (whole === 0 ? 0 : Math.round((part * 100) / whole))

function buildTables(
  {read, year, attendance}: CommitteeStatisticsData,
  {today, t}: Pick<PageViewerContext, 'today' | 't'>,
): Table[] {
  const {meetings, items, resolutions, tasks} = read
  const nameOf = ({kind, part}: (typeof items)[number]) => t(kind ? `agenda.kind.${kind}` : `agenda.part.${part}`)
  const count = <T>(rows: readonly T[], is: (row: T) => boolean) => rows.filter(is).length
  // As in the minutes, a member who came late counts as present.
  const came = (id: string) =>
    new Set(read.stays.flatMap((it) => (it.meetingId === id && countsAsMember(it.capacity) ? it.memberId : []))).size
  const unknown = (state: string) => (state === 'ended' ? t('pastMeeting.unrecorded') : '-')
  // The items of a meeting that never began are not counted, because they also appear on a later agenda.
  const abandonedIds = meetings.flatMap(({id, state}) => (state === 'cancelled' || state === 'failed' ? id : []))
  const matters = items.filter(({meetingId}) => !abandonedIds.includes(meetingId))
  const copied = count(resolutions, ({way}) => way === 'minutes')
  return [
    buildTable(
      'meetings',
      ['number', 'heldOn', 'state', 'present', 'members', 'items'],
      meetings.map(({id, number, heldOn, state, members}) => [
        `${number}/${year}`,
        t('committeeStatistics.day', {day: heldOn}),
        t(`meeting.state.${state}`),
        ...(members === null ? [state === 'failed' ? came(id) : unknown(state), unknown(state)] : [came(id), members]),
        count(items, ({meetingId}) => meetingId === id),
      ]),
      t,
    ),
    buildTable(
      'attendance',
      ['member', 'capacity', 'came', 'substituted', 'away', 'share'],
      attendance.map(({name, capacity, of, himself, substituted}) => [
        name,
        t(`committee.capacity.${capacity}`),
        himself,
        substituted,
        of - himself - substituted,
        percentage(himself, of),
      ]),
      t,
    ),
    buildTable(
      'byKind',
      ['kind', 'items', 'dealtWith', 'deferred'],
      [...Map.groupBy(matters, nameOf)].map(([name, own]) => [
        name,
        own.length,
        count(own, ({state}) => state === 'decided' || state === 'noted'),
        count(own, ({state}) => state === 'deferred'),
      ]),
      t,
    ),
    buildTable(
      'resolutions',
      ['what', 'count'],
      resolutions.length === 0
        ? []
        : [
            [t('committeeStatistics.carried'), count(resolutions, ({carried}) => carried === 1) - copied],
            [t('committeeStatistics.lost'), count(resolutions, ({carried}) => carried === 0)],
            [t('committeeStatistics.casting'), count(resolutions, ({casting}) => casting !== null)],
            [t('committeeStatistics.opposed'), count(resolutions, ({votesAgainst}) => votesAgainst > 0)],
            ...(copied > 0 ? [[t('resolution.way.minutes'), copied]] : []),
          ],
      t,
    ),
    buildTable(
      'tasks',
      ['what', 'count'],
      (tasks.length === 0 ? [] : taskTimelinessStatuses).map((standing) => [
        t(`committeeStatistics.task.${standing}`),
        count(tasks, (task) => classifyTaskTimeliness(task, today) === standing),
      ]),
      t,
    ),
  ]
}

const buildSummary = ({read, year, unrecorded}: CommitteeStatisticsData, t: Translate) =>
  [
    t('committeeStatistics.lead', {
      year,
      held: read.meetings.filter(({state}) => state === 'ended').length,
      resolutions: read.resolutions.length,
    }),
    unrecorded,
  ]
    .filter(Boolean)
    .join(' ')

/** Builds `/committees/:id/statistics`, a committee's statistics for one year. */
export function statisticsPage(read: CommitteeStatisticsData, reader: PageViewerContext) {
  const {committee, year, years} = read
  const {t} = reader
  const path = statisticsPath(committee.id)
  const title = t('committeeStatistics.title')
  return {
    ...pageHead(
      title,
      {label: t('committee.many'), href: committeesPath},
      {label: committee.name, href: committeePath(committee.id)},
    ),
    lead: buildSummary(read, t),
    menu: [
      {label: t('print.print'), href: `${path}/print?year=${year}`, icon: 'printer'},
      {label: t('committeeStatistics.workbook'), href: `${path}/export.xlsx?year=${year}`, icon: 'download'},
    ],
    tabsLabel: t('committeeStatistics.years'),
    tabs: years.map((each) => ({label: String(each), href: `${path}?year=${each}`, current: each === year})),
    tables: buildTables(read, reader).map((table) => ({
      ...table,
      rows: table.rows.map(([first, ...cells]) => ({name: first?.text ?? '', cells})),
    })),
    empty: {why: t('committeeStatistics.none'), todo: t('committeeStatistics.noneTodo'), action: null},
  }
}

/** Builds the printed statistics. The document is always in Thai, so `reader` must have a Thai translator. */
export const buildPrintedCommitteeStatistics = (read: CommitteeStatisticsData, reader: PageViewerContext) => ({
  title: `${reader.t('committeeStatistics.title')} ${read.committee.name}`,
  crumbs: [],
  back: `${statisticsPath(read.committee.id)}?year=${read.year}`,
  head: reader.t('committeeStatistics.title'),
  committee: read.committee.name,
  summary: buildSummary(read, reader.t),
  tables: buildTables(read, reader),
})

export function statisticsSheet(read: CommitteeStatisticsData, reader: PageViewerContext): SpreadsheetExport {
  const {t} = reader
  const rows = buildTables(read, reader).flatMap((table) =>
    table.rows.flatMap(([first, ...cells]) =>
      cells.flatMap(({column, value}) => (value === null ? [] : [[table.title, first?.text ?? '', column, value]])),
    ),
  )
  async function* written(): AsyncGenerator<ExportCellValue[], undefined> {
    yield* rows
  }
  return {
    name: `${t('committeeStatistics.title')} ${read.committee.name} ${read.year}`,
    sheet: String(read.year),
    headings: ['about', 'what', 'figures', 'count'].map((name) => t(`committeeStatistics.${name}`)),
    widths: [30, 50, 24, 12],
    rows: written(),
    count: rows.length,
    eventOf: (count) => ({
      type: 'committee.committee.statistics-exported',
      subject: 'Committee',
      subjectId: read.committee.id,
      unitId: read.committee.unitId,
      after: {fiscalYear: read.year, rows: count},
    }),
  }
}
