// Formats the centre's report, so that the page, the printed documents and the workbook show the same figures.

import type {Translate} from '#core'
import type {UnrecordedPeriod} from '#services/settings'
import {addMonths, type Day, fiscalYearOf, fiscalYearStart, formatMonth, formatNumber, type Lang} from '#thai'
import {callout, pageHead} from '#web'
import {centreHomePath, matterNatures} from '../matter/matter.ts'
import {
  agencyStatisticsPath,
  type CentreReportPeriod,
  centreReportPath,
  countPendingMatters,
  type DistrictCounts,
  type MatterCounts,
  matterCountReportColumns,
  type PlaceCount,
  type ReportRowCounts,
} from './report.ts'
import type {OpeningBalanceMismatch} from './sent-report.ts'

export type CentreReportData = {
  period: CentreReportPeriod
  counts: MatterCounts
  openingDifference: OpeningBalanceMismatch | null
  unrecorded?: UnrecordedPeriod | null
}

export const formatReportPeriod = ({year, month, from}: CentreReportPeriod, lang: Lang, t: Translate): string =>
  month ? t('centreReport.ofMonth', {month: formatMonth(from, lang)}) : t('centreReport.ofYear', {year})

export const centreReportTitle = (period: CentreReportPeriod, lang: Lang, t: Translate): string =>
  t('centreReport.title', {period: formatReportPeriod(period, lang, t)})

const isNature = (column: string) => matterNatures.some((nature) => nature === column)

function buildCountGrid({rows, total}: MatterCounts, columns: readonly (keyof ReportRowCounts)[], t: Translate) {
  const toRow = (name: string, counts: ReportRowCounts) => [name, ...columns.map((column) => counts[column])]
  return {
    head: [
      t('matter.field.topic'),
      ...columns.map((name) => t(isNature(name) ? `matter.nature.${name}` : `centreReport.column.${name}`)),
    ],
    rows: [
      ...rows.map((row) => toRow(row.topic ?? t('centreReport.noTopic'), row)),
      toRow(t('centreReport.sum'), total),
    ],
  }
}

/** Formats a table of counts for the partials `paper/table` and `number-table`. */
export const formatCountTable = ({head, rows}: {head: string[]; rows: (string | number)[][]}) => ({
  head: head.map((text, at) => ({text, number: at > 0})),
  rows: rows.map((row) =>
    row.map((cell, at) => ({
      text: typeof cell === 'string' ? cell : cell === 0 ? '-' : formatNumber(cell),
      number: at > 0,
      column: head[at] ?? '',
    })),
  ),
})

const isMovement = (column: string) => column === 'returned' || column === 'left'

/** Lists the progress columns to show. `returned` and `left` appear only if their totals are above zero. */
const listProgressColumns = ({total}: MatterCounts) =>
  matterCountReportColumns.filter((name) => !isMovement(name) || total[name] > 0)

export const describeOpeningBalanceMismatch = (difference: OpeningBalanceMismatch | null, t: Translate): string[] =>
  difference ? [t('centreReport.opening.difference', difference)] : []

/** Describes, by cause, how many matters re-entered or left the centre's workload. */
export const describeMatterInflowsAndOutflows = ({movements}: MatterCounts, t: Translate): string[] =>
  Object.entries(movements).flatMap(([name, count]) => (count > 0 ? t(`centreReport.movement.${name}`, {count}) : []))

export const buildCentreReportTables = (counts: MatterCounts, t: Translate) =>
  Object.entries({progress: listProgressColumns(counts), natures: matterNatures}).map(([name, columns]) => ({
    name,
    title: t(`centreReport.table.${name}`),
    ...formatCountTable(buildCountGrid(counts, columns, t)),
  }))

export const buildCentreReportNotes = (
  {period, counts, openingDifference, unrecorded}: CentreReportData,
  t: Translate,
): string[] => [
  ...(unrecorded ? [unrecorded.text] : []),
  t('centreReport.note.day', {day: period.until}),
  ...describeOpeningBalanceMismatch(openingDifference, t),
  ...describeMatterInflowsAndOutflows(counts, t),
  ...(unrecorded?.isWhole ? [] : [t('centreReport.note.closing', {count: countPendingMatters(counts.total)})]),
  t('centreReport.note.progress'),
  t('centreReport.note.joined', {count: counts.joined}),
  t('centreReport.note.handedOver', {count: counts.handedOver}),
]

export function buildCentreReportSheet(read: CentreReportData, sending: readonly string[], lang: Lang, t: Translate) {
  // Only some reports have the `returned` and `left` columns. Put them last, so that the other columns are in the same
  // place in every workbook.
  const columns = listProgressColumns(read.counts).sort(
    (one, other) => Number(isMovement(one)) - Number(isMovement(other)),
  )
  const {head, rows} = buildCountGrid(read.counts, [...matterNatures, ...columns], t)
  const notes = [centreReportTitle(read.period, lang, t), ...buildCentreReportNotes(read, t), ...sending]
  return {headings: head, widths: [34], rows: [...rows, [], ...notes.map((note) => [note])]}
}

function buildChartBars(shares: readonly PlaceCount[], t: Translate) {
  const maxCount = Math.max(1, ...shares.map(({count}) => count ?? 0))
  return shares.map(({name, count}) => ({
    label: name ?? t('centreReport.noPlace'),
    href: null,
    value: count === null ? '*' : formatNumber(count),
    width: Math.round((100 * (count ?? 0)) / maxCount),
  }))
}

const buildLocationChart = (origins: DistrictCounts, minCount: number, t: Translate) => ({
  rows: buildChartBars(origins, t),
  districts: origins
    .filter(({subdistricts}) => subdistricts.some(({count}) => count))
    .map(({name, subdistricts}) => ({
      title: t('centreReport.within', {name: name ?? ''}),
      rows: buildChartBars(subdistricts, t),
    })),
  note: t('centreReport.note.small', {least: minCount}),
})

const yearsOffered = 5

export const listReportYears = (today: Day, requestedYear: number): number[] => [
  ...new Set([...Array.from({length: yearsOffered}, (_, back) => fiscalYearOf(today) - back), requestedYear]),
]

function buildPeriodMenus({year, month}: CentreReportPeriod, today: Day, lang: Lang, t: Translate) {
  const months = Array.from({length: 12}, (_, at) => addMonths(fiscalYearStart(year), at)).filter((day) => day <= today)
  const item = (label: string, to: Pick<CentreReportPeriod, 'year' | 'month'>) => ({label, href: centreReportPath(to)})
  const whole = t('centreReport.wholeYear')
  return [
    {
      label: t('centreReport.ofYear', {year}),
      items: listReportYears(today, year).map((each) => item(t('date.fy', {year: each}), {year: each, month: null})),
    },
    {
      label: month ? formatMonth(`${month}-01`, lang) : whole,
      items: [
        item(whole, {year, month: null}),
        ...months.map((day) => item(formatMonth(day, lang), {year, month: day.slice(0, 7)})),
      ],
    },
  ]
}

function buildLeadText({period, counts, unrecorded}: CentreReportData, lang: Lang, t: Translate): string {
  const name = formatReportPeriod(period, lang, t)
  const figures = unrecorded?.isWhole ? name : t('centreReport.lead', {period: name, ...counts.total})
  return unrecorded ? `${figures} · ${unrecorded.text}` : figures
}

export function centreReportPage(
  read: CentreReportData & {origins: DistrictCounts; least: number; today: Day},
  lang: Lang,
  t: Translate,
) {
  const {period, counts, origins, least, today} = read
  const link = (name: string, end: string, icon: string) => ({
    label: t(`centreReport.${name}`),
    href: centreReportPath(period, end),
    icon,
  })
  return {
    ...pageHead(t('centreReport.many'), {label: t('desk.title'), href: centreHomePath}),
    lead: buildLeadText(read, lang, t),
    choices: buildPeriodMenus(period, today, lang, t),
    memo: centreReportPath(period, '/memo'),
    menu: [
      link('letter', '/letter', 'file'),
      link('print', '/print', 'printer'),
      link('workbook', '/export.xlsx', 'download'),
      {label: t('centreReport.agencies.title'), href: `${agencyStatisticsPath}?year=${period.year}`, icon: 'building'},
    ],
    period,
    counts,
    openingDifference: read.openingDifference,
    openingNotices: describeOpeningBalanceMismatch(read.openingDifference, t).map((text) =>
      callout('attention', null, text),
    ),
    origins,
    tables: buildCentreReportTables(counts, t),
    chart: buildLocationChart(origins, least, t),
    notes: buildCentreReportNotes(read, t),
  }
}
