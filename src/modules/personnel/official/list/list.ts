// Decides which officials a list shows: those the reader may see, narrowed by the filter.

import {type Ability, type Action, listPermissionRowFilters, splitRulesIntoBranches} from '#core'
import {idPattern} from '#lib'
import {listSearchKeys, splitTitle, stripThousandsSeparators} from '#thai'
import {collectUnitSubtree} from '../../unit/unit.ts'
import type {UnitDirectory} from '../../unit/unit-directory.ts'
import {allStatusesFilterValue} from '../official-status.ts'
import type {OfficialFilterColumn, OfficialListCursor, OfficialListQuery} from '../search/index.ts'

export const officialListPageSize = 50

/**
 * The officials that a user may access: everyone in `units` (null means all units), plus the user's own official ID in
 * `own`. `nowOnly` restricts the user to current names, because some of these officials' former names are hidden from
 * them. `key` identifies this scope in the process's caches.
 */
export type OfficialScope = {units: readonly string[] | null; own: string | null; nowOnly: boolean; key: number}

const scopes = new WeakMap<Ability, Map<string, OfficialScope>>()
let lastKey = 0

/**
 * Converts the user's permission rules for an action on officials into a list of unit IDs, plus the user's own official
 * ID.
 * @throws Error if a rule has any other type of condition, because list queries could not enforce it.
 */
export function resolveOfficialScope(ability: Ability, action: 'read' | 'export' | 'correct'): OfficialScope {
  const cached = scopes.get(ability) ?? new Map<string, OfficialScope>()
  const known = cached.get(action)
  if (known) return known
  lastKey += 1
  const scope = {...readScope(ability, action), key: lastKey}
  cached.set(action, scope)
  scopes.set(ability, cached)
  return scope
}

function readScope(ability: Ability, action: Action<'Official'>): Omit<OfficialScope, 'key'> {
  const all = ability.rulesFor(action, 'Official')
  // Users may not correct their own personnel file, but that rule is ignored here. A caller that lists the officials
  // whom a user may correct must therefore remove that user from the list.
  const rules = action === 'correct' ? all.filter(({inverted}) => !inverted) : all
  if (rules.some((rule) => !rule.inverted && !rule.conditions)) return {units: null, own: null, nowOnly: false}
  const found = splitRulesIntoBranches(rules) ?? [{field: 'a rule of another form', values: []}]
  const values = (field: string) => found.find((branch) => branch.field === field)?.values ?? []
  const other = found.find(({field}) => field !== 'unitId' && field !== 'id')
  if (other) throw new Error(`officials cannot be listed by ${other.field}`)
  const units = values('unitId')
  const open = listPermissionRowFilters(ability, 'read', 'Official', 'formerNames')?.find(
    ({field}) => field === 'unitId',
  )
  const known = new Set(open?.values)
  return {units, own: values('id')[0] ?? null, nowOnly: units.some((id) => !known.has(id))}
}

/**
 * The staff list's filter, parsed from the URL. Empty values match everything. `key` is a cache key made from `unit`
 * and `only`.
 */
export type OfficialListFilter = {
  text: string
  unit: string
  only: Partial<Record<OfficialFilterColumn, string>>
  key: string
  /** Whether the URL explicitly includes former staff, whom the page hides by default. */
  isAnyStatus?: boolean
}

/** The query parameter name of each staff list filter. */
const officialFilterParameters: Record<OfficialFilterColumn, string> = {
  personnelType: 'kind',
  positionType: 'type',
  positionLevel: 'level',
  status: 'status',
}

const maxFilterLength = 255
const maxCursorLength = 512

const truncate = (value: string | undefined, longest = maxFilterLength): string => (value ?? '').slice(0, longest)

export type OfficialListParams = Record<string, string | undefined>

export function parseOfficialListFilter(query: OfficialListParams): OfficialListFilter {
  const only: OfficialListFilter['only'] = {}
  const unit = truncate(query.unit)
  let key = unit
  for (const kind in officialFilterParameters) {
    const value = truncate(query[officialFilterParameters[kind as OfficialFilterColumn]])
    key += `\n${value}`
    if (value !== '' && !(kind === 'status' && value === allStatusesFilterValue))
      only[kind as OfficialFilterColumn] = value
  }
  return {
    text: truncate(query.q).trim(),
    unit,
    only,
    key,
    ...(query.status === allStatusesFilterValue && {isAnyStatus: true}),
  }
}

/** Converts a filter to query parameters, omitting the names in `without`. */
export function officialFilterToParams(
  {text, unit, only, isAnyStatus}: OfficialListFilter,
  without: string[] = [],
): [string, string][] {
  const values = isAnyStatus ? {...only, status: allStatusesFilterValue} : only
  const all: [string, string][] = [
    ['q', text],
    ['unit', unit],
    ...Object.entries(officialFilterParameters).map(([kind, name]): [string, string] => [
      name,
      values[kind as OfficialFilterColumn] ?? '',
    ]),
  ]
  return all.filter(([name, value]) => value !== '' && !without.includes(name))
}

/** Parses the pagination cursor: the page runs forwards from `after`, or backwards from `before`. */
export function parseOfficialListCursor(query: OfficialListParams): {from: OfficialListCursor | null; back: boolean} {
  const before = truncate(query.before, maxCursorLength)
  const from = decodeCursor(before || truncate(query.after, maxCursorLength))
  return {from, back: from !== null && before !== ''}
}

/** Encodes a position in the list as a pagination cursor for the URL. */
export const encodeOfficialListCursor = ({sortKey, id}: OfficialListCursor): string =>
  Buffer.from(`${id}${sortKey}`).toString('base64url')

function decodeCursor(cursor: string): OfficialListCursor | null {
  const text = Buffer.from(cursor, 'base64url').toString('latin1')
  return idPattern.test(text.slice(0, 26)) ? {id: text.slice(0, 26), sortKey: text.slice(26)} : null
}

export type FilteredOfficialScope = Pick<OfficialListQuery, 'units' | 'own' | 'only' | 'text' | 'nowOnly'>

/** The words to look for, without the title before a name, because titles are stored separately. */
const normaliseSearchText = (text: string): string =>
  listSearchKeys(splitTitle(text)?.rest ?? stripThousandsSeparators(text)).join(' ')

/**
 * Restricts the user's scope by the filter: to a unit with its subunits, to the chosen field values, and to the search
 * text.
 */
export function applyFilterToOfficialScope(
  scope: OfficialScope,
  {text, unit, only}: OfficialListFilter,
  directory: UnitDirectory,
): FilteredOfficialScope {
  const shared = {only, text: normaliseSearchText(text), nowOnly: scope.nowOnly}
  if (unit === '') return {...shared, units: scope.units, own: scope.own ? {id: scope.own, within: null} : null}
  const within = listUnitAndSubunitIds(directory, unit)
  const reached = scope.units === null ? null : new Set(scope.units)
  const elsewhere = reached ? within.filter((id) => !reached.has(id)) : []
  return {
    ...shared,
    units: reached ? within.filter((id) => reached.has(id)) : within,
    own: scope.own && elsewhere.length > 0 ? {id: scope.own, within: elsewhere} : null,
  }
}

const cache = new WeakMap<UnitDirectory, Map<string, string[]>>()

/** A unit and everything that belongs to it; empty if there is no such unit. */
export function listUnitAndSubunitIds(directory: UnitDirectory, unit: string): string[] {
  if (!directory.has(unit)) return []
  const known = cache.get(directory) ?? new Map<string, string[]>()
  cache.set(directory, known)
  const found = known.get(unit) ?? [...collectUnitSubtree([...directory.values()], unit, 'belongs-to')]
  known.set(unit, found)
  return found
}

/**
 * A cost estimate for choosing how to query the staff list. Looking up one unit in the index takes about as long as
 * scanning this many index entries.
 */
const seekCost = 16

export type OfficialQueryUnitsAndSearch = {units: readonly string[] | null; isSearched: boolean}

/**
 * Chooses the query strategy for the staff list. Returns true to scan all officials in name order, or false to query
 * each unit separately. `all` is the total number of officials, `reached` the number in the queried units, and `shown`
 * the number that match the filter. A text search queries units separately only if they have few staff.
 */
export function shouldScanAllOfficials(
  {units, isSearched}: OfficialQueryUnitsAndSearch,
  shown: number,
  reached: number,
  all: number,
): boolean {
  if (units === null) return true
  if (isSearched) return reached * reached > officialListPageSize * all
  const passed = ((all - reached) * officialListPageSize) / Math.max(shown, 1)
  return passed < units.length * seekCost
}
