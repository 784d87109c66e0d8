// An arrangement is a user's view settings for a list: the column to sort by, up to two columns to group and count by,
// and filters that show only the rows of one group or of a range of dates. The settings are in the URL, as in
// `?sort=-dueOn&countBy=agency,state&is.severity=high`.

import {invalid, type Problem} from '#lib'
import {buildFilterProblem} from '#web/fields'
import type {ListColumn} from '../list-column.ts'
import {type DateBound, dateBoundParameter, isDateRangeParameter, parseDateBounds} from './date-range.ts'

export type ListQueryParameters = Readonly<Record<string, string>>

export type ListSortGroupAndFilters<Row> = {
  sort: {column: ListColumn<Row>; isDescending: boolean} | null
  countBy: ListColumn<Row>[]
  /** Filters of the form 'this column has this value'. A row is listed or counted only if it matches all of them. */
  selections: {column: ListColumn<Row>; key: string}[]
  dateBounds: DateBound<Row>[]
}

const selectionPrefix = 'is.'
export const maxGroupByColumns = 2

export const isRowSelectionParameter = (name: string): boolean =>
  name.startsWith(selectionPrefix) || isDateRangeParameter(name)

export const isSortOrGroupingParameter = (name: string): boolean =>
  name === 'sort' || name === 'countBy' || isRowSelectionParameter(name)

/**
 * Checks the values that decide which rows a list gives. A count by an unknown column would give the rows themselves.
 * @returns the problems of the date ranges, for which the page has fields
 * @throws Refusal invalid, with all problems, if a column to count by is unknown
 */
export function validateArrangement<Row>(query: ListQueryParameters, columns: readonly ListColumn<Row>[]): Problem[] {
  const {problems} = parseDateBounds(query, columns)
  const countable = columns.filter(({sortOnly}) => !sortOnly).map(({name}) => name)
  const counted = (query.countBy ?? '').split(',').filter(Boolean)
  if (columns.length > 0 && counted.some((name) => !countable.includes(name)))
    throw invalid([buildFilterProblem('countBy'), ...problems])
  return problems
}

/**
 * Parses the sorting, counting and selection from a query string. Column names not available to the reader are ignored.
 */
export function parseListSortAndGrouping<Row>(
  query: ListQueryParameters,
  columns: readonly ListColumn<Row>[],
): ListSortGroupAndFilters<Row> {
  const {sort = '', countBy = ''} = query
  const isDescending = sort.startsWith('-')
  const sorted = columns.find(({name}) => name === (isDescending ? sort.slice(1) : sort))
  const countable = columns.filter(({sortOnly}) => !sortOnly)
  return {
    sort: sorted ? {column: sorted, isDescending} : null,
    countBy: [...new Set(countBy.split(','))]
      .flatMap((name) => countable.find((column) => column.name === name) ?? [])
      .slice(0, maxGroupByColumns),
    selections: countable.flatMap((column) => {
      const key = query[selectionPrefix + column.name]
      return key ? {column, key} : []
    }),
    dateBounds: parseDateBounds(query, columns).bounds,
  }
}

/** Converts a list's sort order, grouping and column filters to URL query parameters. */
export function toSortAndGroupParams<Row>({
  sort,
  countBy,
  selections,
  dateBounds,
}: ListSortGroupAndFilters<Row>): [string, string][] {
  const parameters = selections.map(({column, key}): [string, string] => [selectionPrefix + column.name, key])
  for (const bound of dateBounds) parameters.push([dateBoundParameter(bound), bound.day])
  if (sort) parameters.push(['sort', `${sort.isDescending ? '-' : ''}${sort.column.name}`])
  if (countBy.length > 0) parameters.push(['countBy', countBy.map(({name}) => name).join(',')])
  return parameters
}

/**
 * Returns the columns by which the user sorts, groups or filters a list. If there are none, the list is shown in its
 * default order.
 */
export const listSortAndGroupColumns = <Row>({
  sort,
  countBy,
  selections,
  dateBounds,
}: ListSortGroupAndFilters<Row>): ListColumn<Row>[] => [
  ...new Set([...(sort ? [sort.column] : []), ...countBy, ...[...selections, ...dateBounds].map(({column}) => column)]),
]
