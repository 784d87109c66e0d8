// Builds the tables of complaint statistics that the web page, the printed report and the workbook share.

import type {Reader, Translate} from '#core'
import type {SuppressibleCount} from '#lib'
import type {ExportCellValue} from '#lib/sheets'
import {findUnrecordedPeriod, type UnrecordedPeriod} from '#services/settings'
import {type Day, endOfTime, fiscalYearEnd, fiscalYearStart, formatMonth, type Lang} from '#thai'
import {callout, pageHead, withQuery} from '#web'
import {complaintCategories} from '../docket/docket.ts'
import {complaintRecordsStartDateSource} from '../records-begin.store.ts'
import {
  type ComplaintCounts,
  type ComplaintFigures,
  type CountBreakdown,
  corruptionCategories,
  statisticsPath,
} from './statistics.ts'

export const complaintReportTypes = ['committee', 'ita'] as const

/**
 * The URL parameters of the complaint statistics page. `edition: 'public'` selects the version for people who may not
 * read the dockets.
 */
export type StatisticsParams = {year: number; report: (typeof complaintReportTypes)[number]; edition: 'own' | 'public'}

/**
 * The data for the complaint statistics page. Public statistics are released only after the fiscal year ends, so their
 * `figures` are null until then.
 */
export type StatisticsPageData = StatisticsParams & {
  figures: ComplaintFigures | null
  until: Day
  least: number
  unrecorded: UnrecordedPeriod | null
}

export const findUnrecordedComplaintPeriod = (db: Reader, year: number, today: Day, t: Translate) =>
  findUnrecordedPeriod(
    db,
    complaintRecordsStartDateSource,
    {from: fiscalYearStart(year), until: fiscalYearEnd(year), today},
    t,
  )

export const buildComplaintStatisticsUrl = ({year, report, edition}: StatisticsParams, end = ''): string =>
  withQuery(statisticsPath + end, {year, report, edition})

type Cell = number | string
type Table = {name: string; title: string; head: string[]; rows: Cell[][]}

const hiddenSign = '*'

const hasHiddenFigure = ({total, finished, pending}: ComplaintCounts) => [total, finished, pending].includes(null)

export function buildComplaintTables(
  {figures, report, edition, unrecorded}: StatisticsPageData,
  lang: Lang,
  t: Translate,
): Table[] {
  if (!figures) return []
  const count = (figure: SuppressibleCount, isKnown = !unrecorded?.isWhole): Cell =>
    figure === 0 ? t(isKnown ? 'tally.none' : 'setting.records.missing') : (figure ?? hiddenSign)
  const table = (name: string, head: string[], rows: Cell[][]) => ({
    name,
    title: t(`tally.table.${name}`),
    head: head.map((each) => t(`tally.head.${each}`)),
    rows,
  })
  if (report === 'ita') {
    const row = (name: string, {total, finished, pending}: ComplaintCounts, isKnown?: boolean) => [
      name,
      ...[total, finished, pending].map((figure) => count(figure, isKnown)),
    ]
    const totals = row(t('tally.sum'), figures.corruption)
    if (figures.corruption.months.some(hasHiddenFigure))
      return [
        {...table('corruption', ['year', 'total', 'finished', 'pending'], [totals]), title: t('tally.table.year')},
      ]
    const beginsOn = unrecorded ? (unrecorded.beginsOn ?? endOfTime) : ''
    const months = figures.corruption.months.map((month) =>
      row(formatMonth(month.from, lang), month, month.from >= beginsOn),
    )
    return [table('corruption', ['month', 'total', 'finished', 'pending'], [...months, totals])]
  }
  const shares = (name: string, unit: string, {rows, total}: CountBreakdown, keyPrefix: string | null) =>
    table(
      name,
      [name, unit],
      [
        ...rows.map((row) => [keyPrefix === null ? row.name : t(`${keyPrefix}.${row.name}`), count(row.count)]),
        [t('tally.sum'), count(total)],
      ],
    )
  const times = figures.times.map(({name, count: cases, median, longest}) =>
    edition === 'own'
      ? [t(`tally.span.${name}`), count(cases), median ?? '-', longest ?? '-']
      : [t(`tally.span.${name}`), median ?? hiddenSign],
  )
  return [
    shares('category', 'dockets', figures.category, 'docket.category'),
    shares('channel', 'dockets', figures.channel, 'docket.channel'),
    shares('outcome', 'people', figures.outcome, 'tally.outcome'),
    shares('penalty', 'people', figures.penalty, null),
    table('times', edition === 'own' ? ['span', 'dockets', 'median', 'longest'] : ['span', 'median'], times),
  ]
}

/** Omits the tables of the committee report in which every figure is masked, and names them in one sentence. */
export function omitHiddenTables(data: StatisticsPageData, lang: Lang, t: Translate) {
  const all = buildComplaintTables(data, lang, t)
  const hidden = all.filter(({rows}) => data.report === 'committee' && rows.every((row) => row.at(-1) === hiddenSign))
  const titles = hidden.map(({title}) => `“${title}”`).join(' ')
  return {
    tables: all.filter((table) => !hidden.includes(table)),
    omissions: hidden.length > 0 ? [t('tally.note.hiddenTables', {titles})] : [],
  }
}

export const formatComplaintStatisticsTitle = ({report, year}: StatisticsParams, t: Translate): string =>
  t(`tally.title.${report}`, {year})

function describeCategories(t: Translate): string {
  const list = (names: readonly string[]) => names.map((name) => `“${t(`docket.category.${name}`)}”`).join(' ')
  const others = complaintCategories.filter((name) => !corruptionCategories.includes(name))
  return t('tally.note.categories', {counted: list(corruptionCategories), others: list(others)})
}

function explainHiddenFigures({report, figures, least}: StatisticsPageData, t: Translate): string[] {
  if (report === 'committee') return [t('tally.note.small', {least})]
  return [
    ...(figures?.corruption.months.some(hasHiddenFigure) ? [t('tally.note.noMonths')] : []),
    ...(figures && hasHiddenFigure(figures.corruption) ? [t('tally.note.identifying')] : []),
  ]
}

/** Returns the notes that explain what the statistics count and what they leave out. */
export const listStatisticsNotes = (data: StatisticsPageData, t: Translate): string[] => [
  t('tally.note.counted', {day: data.until}),
  ...(data.report === 'ita' ? [describeCategories(t)] : []),
  t(`tally.note.${data.report}`),
  ...(data.edition === 'public' ? explainHiddenFigures(data, t) : []),
  t(`tally.note.${data.edition}`),
]

export const listAllStatisticsNotes = (read: StatisticsPageData, t: Translate): string[] => [
  ...(read.unrecorded ? [read.unrecorded.text] : []),
  ...listStatisticsNotes(read, t),
]

/** Formats the tables for the web page and for the `paper/table` partial. */
export const formatStatisticsTables = (tables: readonly Table[]) =>
  tables.map(({name, title, head, rows}) => ({
    name,
    title,
    head: head.map((text, at) => ({text, number: at > 0})),
    rows: rows.map((row) =>
      row.map((cell, at) => ({text: cell.toLocaleString('en-US'), number: at > 0, column: head[at] ?? ''})),
    ),
  }))

/** Builds the worksheet of the statistics, with the tables one below the other and the notes at the end. */
export function buildComplaintStatisticsSheet(
  read: StatisticsPageData,
  lang: Lang,
  t: Translate,
): {headings: string[]; rows: ExportCellValue[][]} {
  const tables = buildComplaintTables(read, lang, t).flatMap(({title, head, rows}) => [[], [title], head, ...rows])
  const title =
    read.edition === 'own'
      ? t('tally.secret', {title: formatComplaintStatisticsTitle(read, t)})
      : formatComplaintStatisticsTitle(read, t)
  return {
    headings: [title, '', '', ''],
    rows: [...tables, [], ...listAllStatisticsNotes(read, t).map((note) => [note])],
  }
}

type Choices = {years: number[]; editions: StatisticsParams['edition'][]}

export function statisticsPage(read: StatisticsPageData, {years, editions}: Choices, lang: Lang, t: Translate) {
  const tabs = <K extends keyof StatisticsParams>(
    name: K,
    values: readonly StatisticsParams[K][],
    label: (value: StatisticsParams[K]) => string,
  ) =>
    values.map((value) => ({
      label: label(value),
      href: buildComplaintStatisticsUrl({...read, [name]: value}),
      current: value === read[name],
    }))
  const link = (name: string, end: string, icon: string) => ({
    label: t(`tally.${name}`),
    href: buildComplaintStatisticsUrl(read, end),
    icon,
  })
  const {tables, omissions} = omitHiddenTables(read, lang, t)
  return {
    ...pageHead(t('tally.many')),
    lead: formatComplaintStatisticsTitle(read, t),
    choices: [
      {label: t('tally.choose.year'), tabs: tabs('year', years, String), isYears: true},
      {
        label: t('tally.choose.report'),
        tabs: tabs('report', complaintReportTypes, (report) => t(`tally.report.${report}`)),
      },
      {label: t('tally.choose.edition'), tabs: tabs('edition', editions, (edition) => t(`tally.edition.${edition}`))},
    ]
      .filter(({tabs}) => tabs.length > 1)
      .map((choice) => ({isYears: false, ...choice})),
    print: read.figures && buildComplaintStatisticsUrl(read, '/print'),
    menu: [
      ...(read.figures ? [link('workbook', '/export.xlsx', 'download')] : []),
      ...(editions.includes('own') ? [link('ministry', '/ministry.xlsx', 'download')] : []),
    ],
    figures: read.figures,
    tables: formatStatisticsTables(buildComplaintTables(read, lang, t)),
    visibleTables: formatStatisticsTables(tables),
    omissions,
    notes: listStatisticsNotes(read, t),
    unrecorded: read.unrecorded && callout('attention', null, read.unrecorded.text),
    empty: {why: t('tally.notEnded'), todo: null, action: null},
  }
}
