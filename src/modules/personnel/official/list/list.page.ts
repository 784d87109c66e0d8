import type {Translate} from '#core'
import {createObjectCache} from '#lib'
import {pageHead, withQuery} from '#web'
import {importsPath} from '../../import/import.ts'
import type {UnitDirectory} from '../../unit/unit-directory.ts'
import {asOfDatesToQueryParams, buildAsOfControls, type PointInTimeQueryParams} from '../moment/moment.page.ts'
import {formatPositionLevel, officialsPath} from '../official.ts'
import {allStatusesFilterValue, atWorkStatus, inServiceStatusFilterValue} from '../official-status.ts'
import type {OfficialListRow} from '../search/index.ts'
import type {OfficialListResult} from './list.read.ts'
import {
  encodeOfficialListCursor,
  type OfficialListFilter,
  officialFilterToParams,
  officialListPageSize,
} from './list.ts'

/**
 * Builds one official's row in the staff list. It contains only fields of the `basic` group, such as name, position and
 * unit.
 */
export const buildOfficialListItem = (
  row: OfficialListResult['rows'][number],
  directory: UnitDirectory,
  then: string,
  t: Translate,
) => ({
  id: row.id,
  href: `${officialsPath}/${row.id}${then}`,
  name: row.name,
  position: row.positionTitle,
  level: formatPositionLevel(row.positionType, row.positionLevel),
  positionNumber: row.positionNumber,
  unitId: row.unitId,
  unit: directory.get(row.unitId ?? '')?.label ?? '',
  personnelType: row.personnelType,
  status: row.status,
  absence: row.entersOn
    ? t('personnel.official.list.entersOn', {day: row.entersOn})
    : row.status === atWorkStatus
      ? ''
      : (row.status ?? ''),
})

/**
 * The search, filter and link controls of the list page. They depend only on the filter, so they are cached across
 * users.
 */
type FilterControls = {
  query: string
  search: {q: string; keep: {name: string; value: string}[]}
  filters: {href: string; count: number}
  chips: {label: string; href: string}[]
  clear: string
}

/** Lists the filters that the user has set, as query parameters. The default status, in service, is left out. */
export const listActiveOfficialFilters = (filter: OfficialListFilter, without: string[] = []) =>
  officialFilterToParams(filter, filter.only.status === inServiceStatusFilterValue ? [...without, 'status'] : without)

const cachedFrame = createObjectCache<UnitDirectory, FilterControls>(500)

const frameOf = (filter: OfficialListFilter, directory: UnitDirectory): FilterControls =>
  filter.text === ''
    ? cachedFrame(directory, filter.key, () => makeFrame(filter, directory))
    : makeFrame(filter, directory)

function makeFrame(filter: OfficialListFilter, directory: UnitDirectory): FilterControls {
  const fields = officialFilterToParams(filter)
  const narrowed = officialFilterToParams(filter, ['q'])
  const chosen = listActiveOfficialFilters(filter, ['q'])
  return {
    query: String(new URLSearchParams(fields)),
    search: {q: filter.text, keep: narrowed.map(([name, value]) => ({name, value}))},
    filters: {href: withQuery(`${officialsPath}/filters`, fields), count: chosen.length},
    chips: chosen.map(([name, value]) => ({
      label: name === 'unit' ? (directory.get(value)?.label ?? value) : value,
      href: withQuery(officialsPath, officialFilterToParams(filter, [name])),
    })),
    clear: withQuery(officialsPath, filter.text === '' ? [] : [['q', filter.text]]),
  }
}

/** Builds the list's controls with extra query parameters, such as a past date, that all their links preserve. */
function frameWith(filter: OfficialListFilter, directory: UnitDirectory, carried: [string, string][]): FilterControls {
  const {query, search, filters, chips, clear} = makeFrame(filter, directory)
  const added = String(new URLSearchParams(carried))
  const to = (href: string) => `${href}${href.includes('?') ? '&' : '?'}${added}`
  return {
    query: query === '' ? added : `${query}&${added}`,
    search: {...search, keep: [...search.keep, ...carried.map(([name, value]) => ({name, value}))]},
    filters: {...filters, href: to(filters.href)},
    chips: chips.map(({label, href}) => ({label, href: to(href)})),
    clear: to(clear),
  }
}

/**
 * The user's permissions on the list. `count` allows statistics and rosters, and `exported` is how many listed
 * officials the user may export.
 */
type Can = {create: boolean; count: boolean; exported: number}

/** Builds the staff list page. `details` holds the query parameters of the extra columns and filters. */
export function officialsPage(
  read: OfficialListResult & {asked: PointInTimeQueryParams},
  can: Can,
  t: Translate,
  details: [string, string][] = [],
) {
  const {rows, filter, directory, total, earlier, later, asked: params} = read
  const {moment} = params
  const carried = [...asOfDatesToQueryParams(moment), ...details]
  const {query, search, filters, chips, clear} =
    carried.length > 0 ? frameWith(filter, directory, carried) : frameOf(filter, directory)
  const then = moment ? `?${new URLSearchParams(asOfDatesToQueryParams(moment))}` : ''
  const first = rows[0]
  const last = rows.at(-1)
  return {
    ...pageHead(t('personnel.official.list.title')),
    sentence: describeList(read, t),
    search,
    filters,
    chips: chips.map((chip) =>
      chip.label === allStatusesFilterValue ? {...chip, label: t('roster.anyStatus')} : chip,
    ),
    clear: details.length > 0 ? withQuery(officialsPath, asOfDatesToQueryParams(moment)) : clear,
    moment: buildAsOfControls(
      params,
      {
        action: officialsPath,
        unreadKey: 'entry.moment.unreadInList',
        back: withQuery(officialsPath, officialFilterToParams(filter)),
        keep: [...officialFilterToParams(filter), ...details].map(([name, value]) => ({name, value})),
      },
      t,
    ),
    items: rows.map((row) => buildOfficialListItem(row, directory, then, t)),
    previous: earlier && first ? buildPageLink(query, 'before', first) : null,
    next: later && last ? buildPageLink(query, 'after', last) : null,
    total: total ?? (earlier || later ? null : rows.length),
    pages: earlier || later,
    export: can.exported > 0 ? exportOf(query, filter.text === '' && moment === null ? can.exported : null, t) : null,
    can: {create: can.create, count: can.count},
    empty:
      rows.length > 0 ? null : buildEmptyState(listActiveOfficialFilters(filter).length + details.length > 0, can, t),
  }
}

const buildPageLink = (
  query: string,
  direction: 'before' | 'after',
  row: Pick<OfficialListRow, 'sortKey' | 'id'>,
): string => `${officialsPath}?${query}${query === '' ? '' : '&'}${direction}=${encodeOfficialListCursor(row)}`

/** Builds the export links. `count` is null for a text search, whose total is known only after reading all rows. */
const exportOf = (query: string, count: number | null, t: Translate) =>
  (['xlsx', 'csv'] as const).map((form) => ({
    href: `${officialsPath}/export.${form}${query === '' ? '' : `?${query}`}`,
    label:
      count === null ? t(`personnel.official.export.${form}`) : t(`personnel.official.export.${form}Count`, {count}),
  }))

/**
 * Builds the sentence that summarises the list of officials. It states the staff category, the number of officials, the
 * unit and the sort order.
 */
function describeList(
  {rows, filter, directory, total, earlier, later, asked: params}: OfficialListResult & {asked: PointInTimeQueryParams},
  t: Translate,
) {
  const kind = filter.only.personnelType ?? t('personnel.official.list.everybody')
  const who =
    filter.only.status === inServiceStatusFilterValue ? t('personnel.official.list.inService', {who: kind}) : kind
  const where = filter.unit === '' ? t('personnel.official.list.yourUnits') : (directory.get(filter.unit)?.label ?? '')
  const count = total ?? (earlier || later ? null : rows.length)
  if (params.moment && count === null) return t('entry.moment.sentence', {who, where})
  if (filter.text !== '')
    return count === null
      ? t('personnel.official.list.manyFound', {who, where, text: filter.text, count: officialListPageSize})
      : t('personnel.official.list.found', {who, where, text: filter.text, count})
  return t('personnel.official.list.sentence', {who, where, count: count ?? 0})
}

export function buildEmptyState(isNarrowed: boolean, can: Can, t: Translate) {
  if (isNarrowed)
    return {
      why: t('personnel.official.list.noneFound'),
      todo: t('personnel.official.list.searchOtherwise'),
      action: {label: t('list.clear'), href: officialsPath},
    }
  return {
    why: t('personnel.official.list.noneYet'),
    todo: can.create ? t('personnel.official.list.addFirst') : null,
    action: can.create ? {label: t('import.nav'), href: importsPath} : null,
  }
}
