// Limits a list to a range of dates in any of its date columns, as in `?from.dueOn=2026-10-01&to.dueOn=2026-12-31`.
import type {Translate} from '#core'
import type {Problem} from '#lib'
import {type Day, formatDay, type Lang, readThaiDate} from '#thai'
import {formModel} from '#web'
import type {ListColumn} from '../list-column.ts'

type Query = Readonly<Record<string, string>>

const ends = ['from', 'to'] as const

/** One end of a range. The date itself is within the range. */
export type DateBound<Row> = {column: ListColumn<Row>; end: (typeof ends)[number]; day: Day}

export const isDateRangeParameter = (name: string): boolean => ends.some((end) => name.startsWith(`${end}.`))

export const dateBoundParameter = <Row>({column, end}: Omit<DateBound<Row>, 'day'>) => `${end}.${column.name}`

const listPossibleBounds = <Row>(columns: readonly ListColumn<Row>[]) =>
  columns.filter(({kind}) => kind === 'day').flatMap((column) => ends.map((end) => ({column, end})))

/** Parses the dates in a query. A date that cannot be read, or that ends a range before its start, is a problem. */
export function parseDateBounds<Row>(query: Query, columns: readonly ListColumn<Row>[]) {
  const bounds: DateBound<Row>[] = []
  const problems: Problem[] = []
  for (const bound of listPossibleBounds(columns)) {
    const field = dateBoundParameter(bound)
    const typed = query[field]?.trim()
    if (!typed) continue
    const read = readThaiDate(typed.slice(0, 100))
    if (!read.ok) problems.push({field, message: read.problem})
    else if (bounds.some(({column, day}) => column === bound.column && day > read.day))
      problems.push({field, message: {key: 'list.endsBeforeStart'}})
    else bounds.push({...bound, day: read.day})
  }
  return {bounds, problems}
}

/** A date that is hidden from the reader is in no range, so that narrowing the range cannot reveal it. */
export function isWithinBound<Row>(row: Row, {column, end, day}: DateBound<Row>): boolean {
  const value = column.value(row)
  if (typeof value !== 'string' || value === '') return false
  return end === 'from' ? value >= day : value <= day
}

/** Builds the fields of the form of date ranges: a first and a last date for each date column. */
export function buildDateRangeFields<Row>(query: Query, columns: readonly ListColumn<Row>[], t: Translate, lang: Lang) {
  const fields = listPossibleBounds(columns).map((bound) => ({
    name: dateBoundParameter(bound),
    kind: 'date' as const,
    label: bound.end === 'from' ? 'list.dateFrom' : 'list.dateTo',
    values: {column: bound.column.label},
  }))
  const {bounds, problems} = parseDateBounds(query, columns)
  const typed = Object.fromEntries(
    bounds.map((bound) => [dateBoundParameter(bound), formatDay(bound.day, lang, 'numeric')]),
  )
  const {list} = formModel({fields, submission: null}, {...query, ...typed}, problems, t)
  // The form says once how to write a date.
  return list.map((field) => ({...field, help: null, describedBy: field.error ? `${field.id}-error` : ''}))
}

/** Whether the query limits at least one of these date columns, and all its dates for them are valid. */
export function hasDateRange(query: Query, names: readonly string[]): boolean {
  const columns = names.map((name) => ({name, label: '', kind: 'day' as const, value: () => null}))
  const {bounds, problems} = parseDateBounds(query, columns)
  return bounds.length > 0 && problems.length === 0
}
