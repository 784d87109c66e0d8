// Formats the centre's report, so that the page, the printed documents and the workbook show the same figures.

import type {Translate} from '#core'
import type {Unrecorded} from '#services/settings'
import {addMonths, type Day, fiscalYearOf, fiscalYearStart, formatMonth, formatNumber, type Lang} from '#thai'
import {callout, pageHead} from '#web'
import {deskPath, natures} from '../matter/matter.ts'
import {
  agenciesPath,
  type Counts,
  countPending,
  type MatterCounts,
  type Origins,
  type Period,
  progressColumns,
  reportPath,
  type Share,
} from './report.ts'
import type {OpeningDifference} from './sent-report.ts'

export type ReportPageData = {
  period: Period
  counts: MatterCounts
  openingDifference: OpeningDifference | null
  unrecorded?: Unrecorded | null
}

export const periodName = ({year, month, from}: Period, lang: Lang, t: Translate): string =>
  month ? t('centreReport.ofMonth', {month: formatMonth(from, lang)}) : t('centreReport.ofYear', {year})

export const titleOf = (period: Period, lang: Lang, t: Translate): string =>
  t('centreReport.title', {period: periodName(period, lang, t)})

const isNature = (column: string) => natures.some((nature) => nature === column)

function gridOf({rows, total}: MatterCounts, columns: readonly (keyof Counts)[], t: Translate) {
  const toRow = (name: string, counts: Counts) => [name, ...columns.map((column) => counts[column])]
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
export const shownGrid = ({head, rows}: {head: string[]; rows: (string | number)[][]}) => ({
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
  progressColumns.filter((name) => !isMovement(name) || total[name] > 0)

export const describeOpeningDifference = (difference: OpeningDifference | null, t: Translate): string[] =>
  difference ? [t('centreReport.opening.difference', difference)] : []

/** Describes, by cause, how many matters re-entered or left the centre's workload. */
export const describeMovements = ({movements}: MatterCounts, t: Translate): string[] =>
  Object.entries(movements).flatMap(([name, count]) => (count > 0 ? t(`centreReport.movement.${name}`, {count}) : []))

export const tablesOf = (counts: MatterCounts, t: Translate) =>
  Object.entries({progress: listProgressColumns(counts), natures}).map(([name, columns]) => ({
    name,
    title: t(`centreReport.table.${name}`),
    ...shownGrid(gridOf(counts, columns, t)),
  }))

export const notesOf = ({period, counts, openingDifference, unrecorded}: ReportPageData, t: Translate): string[] => [
  ...(unrecorded ? [unrecorded.text] : []),
  t('centreReport.note.day', {day: period.until}),
  ...describeOpeningDifference(openingDifference, t),
  ...describeMovements(counts, t),
  ...(unrecorded?.isWhole ? [] : [t('centreReport.note.closing', {count: countPending(counts.total)})]),
  t('centreReport.note.progress'),
  t('centreReport.note.joined', {count: counts.joined}),
  t('centreReport.note.handedOver', {count: counts.handedOver}),
]

export function sheetOf(read: ReportPageData, sending: readonly string[], lang: Lang, t: Translate) {
  // `returned` and `left` come last, so that the other columns have the same position in every workbook.
  const columns = listProgressColumns(read.counts).sort(
    (one, other) => Number(isMovement(one)) - Number(isMovement(other)),
  )
  const {head, rows} = gridOf(read.counts, [...natures, ...columns], t)
  const notes = [titleOf(read.period, lang, t), ...notesOf(read, t), ...sending]
  return {headings: head, widths: [34], rows: [...rows, [], ...notes.map((note) => [note])]}
}

function barsOf(shares: readonly Share[], t: Translate) {
  const most = Math.max(1, ...shares.map(({count}) => count ?? 0))
  return shares.map(({name, count}) => ({
    label: name ?? t('centreReport.noPlace'),
    href: null,
    value: count === null ? '*' : formatNumber(count),
    width: Math.round((100 * (count ?? 0)) / most),
  }))
}

const chartOf = (origins: Origins, least: number, t: Translate) => ({
  rows: barsOf(origins, t),
  districts: origins
    .filter(({subdistricts}) => subdistricts.some(({count}) => count))
    .map(({name, subdistricts}) => ({
      title: t('centreReport.within', {name: name ?? ''}),
      rows: barsOf(subdistricts, t),
    })),
  note: t('centreReport.note.small', {least}),
})

const yearsOffered = 5

export const yearsUpTo = (today: Day, requestedYear: number): number[] => [
  ...new Set([...Array.from({length: yearsOffered}, (_, back) => fiscalYearOf(today) - back), requestedYear]),
]

function choicesOf({year, month}: Period, today: Day, lang: Lang, t: Translate) {
  const months = Array.from({length: 12}, (_, at) => addMonths(fiscalYearStart(year), at)).filter((day) => day <= today)
  const item = (label: string, to: Pick<Period, 'year' | 'month'>) => ({label, href: reportPath(to)})
  const whole = t('centreReport.wholeYear')
  return [
    {
      label: t('centreReport.ofYear', {year}),
      items: yearsUpTo(today, year).map((each) => item(String(each), {year: each, month: null})),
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

function leadOf({period, counts, unrecorded}: ReportPageData, lang: Lang, t: Translate): string {
  const name = periodName(period, lang, t)
  const figures = unrecorded?.isWhole ? name : t('centreReport.lead', {period: name, ...counts.total})
  return unrecorded ? `${figures} · ${unrecorded.text}` : figures
}

export function reportPage(
  read: ReportPageData & {origins: Origins; least: number; today: Day},
  lang: Lang,
  t: Translate,
) {
  const {period, counts, origins, least, today} = read
  const link = (name: string, end: string, icon: string) => ({
    label: t(`centreReport.${name}`),
    href: reportPath(period, end),
    icon,
  })
  return {
    ...pageHead(t('centreReport.many'), {label: t('centreReport.centre'), href: deskPath}),
    lead: leadOf(read, lang, t),
    choices: choicesOf(period, today, lang, t),
    memo: reportPath(period, '/memo'),
    menu: [
      link('letter', '/letter', 'file'),
      link('print', '/print', 'printer'),
      link('workbook', '/export.xlsx', 'download'),
      {label: t('centreReport.agencies.title'), href: `${agenciesPath}?year=${period.year}`, icon: 'building'},
    ],
    period,
    counts,
    openingDifference: read.openingDifference,
    openingNotices: describeOpeningDifference(read.openingDifference, t).map((text) =>
      callout('attention', null, text),
    ),
    origins,
    tables: tablesOf(counts, t),
    chart: chartOf(origins, least, t),
    notes: notesOf(read, t),
  }
}
