// What the lists of this module share.
import type {Translate} from '#core'
import {idPattern} from '#lib'
import type {ListColumn, ListQuery, ListRequest} from '#services/lists'
import {fiscalYearOf, fullName} from '#thai'
import {withQuery} from '#web'
import {fiscalYearFilter, readFilters} from '#web/fields'

/** Returns the fiscal year that a list shows: the current one unless the address names another, and null for `all`. */
export const readListedYear = ({query, today}: ListRequest): number | null =>
  query.year === 'all' ? null : (readFilters(query, {year: fiscalYearFilter(today)}).year ?? fiscalYearOf(today))

/** @param filters the list's own filters, which stay when the year changes */
export const buildListedYearLinks = (
  path: string,
  {year, years, filters}: {year: number | null; years: readonly number[]; filters: Record<string, string | null>},
  t: Translate,
) => [
  {label: t('agreement.list.allYears'), href: withQuery(path, {year: 'all', ...filters}), current: year === null},
  ...[...new Set([year ?? [], years].flat())].map((each) => ({
    year: each,
    href: withQuery(path, {year: each, ...filters}),
    current: each === year,
  })),
]

/** Any other reader of agreements has only his own. */
export const canReadOfficeAgreements = (ability: ListRequest['ability']): boolean =>
  ability.rulesFor('read', 'Agreement').some(({inverted, conditions}) => !inverted && conditions?.unitId !== undefined)

export const fiscalYearColumn = <Row>(yearOf: (row: Row) => number, t: Translate): ListColumn<Row> => ({
  name: 'fiscalYear',
  label: t('list.fiscalYear'),
  value: (row) => String(yearOf(row)),
  valueLabel: (year) => (/^\d{4}$/.test(year) ? t('list.ofYear', {year}) : year),
  width: 'nowrap',
})

/** A column of points with two decimals. */
export const pointsColumn = <Row>(name: string, label: string, value: ListColumn<Row>['value']): ListColumn<Row> => ({
  name,
  label,
  kind: 'number',
  value,
  format: (points) => points.toFixed(2),
  sortOnly: true,
  averagedOnly: true,
})

export const fromHundredths = (hundredths: number | null): number | null =>
  hundredths === null ? null : hundredths / 100

/** People are sorted by first name, and shown with their titles. */
export const personColumn = (label: string): ListColumn<Record<'title' | 'firstName' | 'surname', string>> => ({
  name: 'name',
  label,
  value: ({firstName, surname}) => `${firstName} ${surname}`,
  text: fullName,
  sortOnly: true,
  width: 'wide',
})

/** Builds the `readAll` and `readPage` of a list whose order is that of its IDs. */
export const readInIdOrder = <Row extends {id: string}>(
  read: (after: string | null, limit: number) => Promise<Row[]>,
) => ({
  readAll: () => read(null, Number.MAX_SAFE_INTEGER),
  async readPage({after = ''}: ListQuery, limit: number) {
    const cursor = idPattern.test(after) ? after : null
    const found = await read(cursor, limit + 1)
    const rows = found.slice(0, limit)
    const last = found.length > limit && rows.at(-1)
    return {rows, next: last ? {after: last.id} : null, total: cursor || last ? null : rows.length}
  },
})
