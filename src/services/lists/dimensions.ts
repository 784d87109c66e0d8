// A dimension is a way to group rows: by a column's values, or by something coarser, such as the month of a date.
import type {Translate} from '#core'
import {
  addMonths,
  buddhistEraYearOffset,
  type Day,
  fiscalQuarterOf,
  fiscalYearOf,
  formatMonth,
  formatWithCommas,
  type Lang,
  yearOf,
} from '#thai'
import {type Grouping, type ListColumn, toPlainNumber} from './list-column.ts'

export type Dimension<Row> = ListColumn<Row> & {
  /** The column that the dimension is derived from. */
  column: ListColumn<Row>
  /** The dimension's name beside the column's label, such as 'month'. Null for the column's own values. */
  variant: string | null
  /** For a dimension of time: returns the key of the period of a day. Such keys sort in the order of time. */
  periodOf?(day: Day): string
}

type Words = {t: Translate; lang: Lang}

function derive<Row>(
  column: ListColumn<Row>,
  {name, label, keyOf, keyLabel, groupLabel}: Grouping<Row>,
): Dimension<Row> {
  const {unrecordedLabel, notApplicableLabel} = column
  return {
    column,
    name: `${column.name}:${name}`,
    label,
    variant: label,
    value(row) {
      const value = column.value(row)
      return typeof value === 'symbol' || value === null || value === '' ? value : keyOf(String(value), row)
    },
    ...(keyLabel && {valueLabel: keyLabel}),
    ...(groupLabel && {groupLabel}),
    ...(unrecordedLabel && {unrecordedLabel}),
    ...(notApplicableLabel && {notApplicableLabel}),
  }
}

/** An address can hold any key, so each label is built only from a key of the right form. */
const timeSteps = {
  month: {
    keyOf: (day: Day) => day.slice(0, 7),
    pattern: /^\d{4}-(0[1-9]|1[0-2])$/,
    label: (key: string, {lang}: Words) => formatMonth(key, lang, 'short'),
  },
  quarter: {
    keyOf: (day: Day) => `${fiscalYearOf(day)}-${fiscalQuarterOf(day)}`,
    pattern: /^\d{4}-[1-4]$/,
    label: (key: string, {t}: Words) => t('list.ofQuarter', {year: key.slice(0, 4), quarter: key.slice(5)}),
  },
  year: {
    keyOf: (day: Day) => String(yearOf(day) + buddhistEraYearOffset),
    pattern: /^\d{4}$/,
    label: (key: string, {t}: Words) => t('list.ofCalendarYear', {year: key}),
  },
}

/** The column's own name stands for the fiscal year. */
function listTimeDimensions<Row>(column: ListColumn<Row>, words: Words): Dimension<Row>[] {
  const named = (step: string) => {
    const variant = words.t(`list.step.${step}`)
    return {variant, label: words.t('list.variantOf', {column: column.label, variant})}
  }
  const byStep = (name: keyof typeof timeSteps): Dimension<Row> => {
    const {keyOf, pattern, label} = timeSteps[name]
    const keyLabel = (key: string) => (pattern.test(key) ? label(key, words) : key)
    return {...derive(column, {name, label: '', keyOf, keyLabel}), ...named(name), periodOf: keyOf}
  }
  const fiscalYear = {...column, column, ...named('fiscalYear'), periodOf: (day: Day) => String(fiscalYearOf(day))}
  return [byStep('month'), byStep('quarter'), fiscalYear, byStep('year')]
}

/** A band's key is its first number, and `below` for the lowest band. */
function buildBandDimension<Row>(column: ListColumn<Row>, bands: readonly number[], {t}: Words): Dimension<Row> {
  const keyOf = (value: string) =>
    String(bands.findLast((first) => toPlainNumber(column, Number(value)) >= first) ?? 'below')
  function keyLabel(key: string): string {
    if (key === 'below') return t('list.band.below', {number: bands[0] ?? 0})
    const index = bands.indexOf(Number(key))
    const first = bands[index]
    const next = bands[index + 1]
    if (first === undefined) return key
    if (next === undefined) return t('list.band.from', {number: first})
    return next - 1 === first ? formatWithCommas(first) : `${formatWithCommas(first)}–${formatWithCommas(next - 1)}`
  }
  const variant = t('list.step.band')
  const label = t('list.variantOf', {column: column.label, variant})
  return {...derive(column, {name: 'band', label, keyOf, keyLabel}), variant, order: ['below', ...bands.map(String)]}
}

export function listColumnDimensions<Row>(column: ListColumn<Row>, words: Words): Dimension<Row>[] {
  const {kind, sortOnly, bands, groupings = []} = column
  if (kind === 'day') return sortOnly ? [] : listTimeDimensions(column, words)
  return [
    ...(sortOnly || kind === 'money' ? [] : [{...column, column, variant: null}]),
    ...(bands ? [buildBandDimension(column, bands, words)] : []),
    ...groupings.map((grouping) => derive(column, grouping)),
  ]
}

export function findDimension<Row>(columns: readonly ListColumn<Row>[], name: string, words: Words) {
  const column = columns.find((each) => each.name === name.split(':')[0])
  return column && listColumnDimensions(column, words).find((dimension) => dimension.name === name)
}

/** The longest run of periods in which those without rows are shown. */
const maxFilledPeriods = 60

/** Lists the periods from one day to another. Of too many, it lists the latest. */
export function listPeriodsBetween(periodOf: (day: Day) => string, from: Day, to: Day): string[] {
  const keys = new Set<string>()
  const first = `${from.slice(0, 7)}-01`
  for (let day = `${to.slice(0, 7)}-01`; day >= first && keys.size < maxFilledPeriods; day = addMonths(day, -1))
    keys.add(periodOf(day))
  return [...keys]
}
