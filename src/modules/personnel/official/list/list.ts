// Decides which officials a list shows: those the reader may see, narrowed by the filter.

import {type Ability, type Action, branches, branchesOf} from '#core'
import {searchText, splitTitle, ungrouped} from '#thai'
import {subtreeOf} from '../../unit/unit.ts'
import type {Directory} from '../../unit/unit-directory.ts'
import {anyStatus} from '../official-status.ts'
import type {Kind, OfficialListQuestion, Place} from '../search/index.ts'

export const pageSize = 50

/**
 * The officials that a user may access: everyone in `units` (null means all units) and the user's `own` record.
 * `nowOnly` is true if the user may not see the former names of some of them. `key` is a cache key, unique within the
 * process.
 */
export type Scope = {units: readonly string[] | null; own: string | null; nowOnly: boolean; key: number}

const scopes = new WeakMap<Ability, Map<string, Scope>>()
let lastKey = 0

/**
 * The officials on whom an ability allows an action, as units and the id of one official. The rules of this module
 * have no other form.
 * @throws Error for any other rule, because a list could not apply it
 */
export function scopeOf(ability: Ability, action: 'read' | 'export' | 'correct'): Scope {
  const cached = scopes.get(ability) ?? new Map<string, Scope>()
  const known = cached.get(action)
  if (known) return known
  lastKey += 1
  const scope = {...readScope(ability, action), key: lastKey}
  cached.set(action, scope)
  scopes.set(ability, cached)
  return scope
}

function readScope(ability: Ability, action: Action<'Official'>): Omit<Scope, 'key'> {
  const all = ability.rulesFor(action, 'Official')
  // Ignore the rule that forbids correcting one's own file; callers that list officials to correct must exclude the
  // user themselves.
  const rules = action === 'correct' ? all.filter(({inverted}) => !inverted) : all
  if (rules.some((rule) => !rule.inverted && !rule.conditions)) return {units: null, own: null, nowOnly: false}
  const found = branchesOf(rules) ?? [{field: 'a rule of another form', values: []}]
  const values = (field: string) => found.find((branch) => branch.field === field)?.values ?? []
  const other = found.find(({field}) => field !== 'unitId' && field !== 'id')
  if (other) throw new Error(`officials cannot be listed by ${other.field}`)
  const units = values('unitId')
  const open = branches(ability, 'read', 'Official', 'formerNames')?.find(({field}) => field === 'unitId')
  const known = new Set(open?.values)
  return {units, own: values('id')[0] ?? null, nowOnly: units.some((id) => !known.has(id))}
}

/**
 * The staff list's filter, parsed from the URL. Empty values match everything. `key` is a cache key made from `unit`
 * and `only`.
 */
export type Filter = {
  text: string
  unit: string
  only: Partial<Record<Kind, string>>
  key: string
  /** Whether the URL explicitly includes former staff, whom the page hides by default. */
  isAnyStatus?: boolean
}

/** The query parameter name of each staff list filter. */
export const filterNames: Record<Kind, string> = {
  personnelType: 'kind',
  positionType: 'type',
  positionLevel: 'level',
  status: 'status',
}

const longestFilter = 255
const longestCursor = 512

const single = (value: string | undefined, longest = longestFilter): string => (value ?? '').slice(0, longest)

export type Query = Record<string, string | undefined>

export function readFilter(query: Query): Filter {
  const only: Filter['only'] = {}
  const unit = single(query.unit)
  let key = unit
  for (const kind in filterNames) {
    const value = single(query[filterNames[kind as Kind]])
    key += `\n${value}`
    if (value !== '' && !(kind === 'status' && value === anyStatus)) only[kind as Kind] = value
  }
  return {text: single(query.q).trim(), unit, only, key, ...(query.status === anyStatus && {isAnyStatus: true})}
}

/** Converts a filter to query parameters, omitting the names in `without`. */
export function fieldsOf({text, unit, only, isAnyStatus}: Filter, without: string[] = []): [string, string][] {
  const values = isAnyStatus ? {...only, status: anyStatus} : only
  const all: [string, string][] = [
    ['q', text],
    ['unit', unit],
    ...Object.entries(filterNames).map(([kind, name]): [string, string] => [name, values[kind as Kind] ?? '']),
  ]
  return all.filter(([name, value]) => value !== '' && !without.includes(name))
}

/** Parses the pagination cursor: the page runs forwards from `after`, or backwards from `before`. */
export function readPlace(query: Query): {from: Place | null; back: boolean} {
  const before = single(query.before, longestCursor)
  const from = placeOf(before || single(query.after, longestCursor))
  return {from, back: from !== null && before !== ''}
}

/** Encodes a position in the list as a pagination cursor for the URL. */
export const cursorOf = ({sortKey, id}: Place): string => Buffer.from(`${id}${sortKey}`).toString('base64url')

function placeOf(cursor: string): Place | null {
  const text = Buffer.from(cursor, 'base64url').toString('latin1')
  return text.length < 26 ? null : {id: text.slice(0, 26), sortKey: text.slice(26)}
}

export type Narrowed = Pick<OfficialListQuestion, 'units' | 'own' | 'only' | 'text' | 'nowOnly'>

/** The text to look for, without the title before a name, because titles are stored separately. */
const soughtIn = (text: string): string => (text === '' ? '' : searchText(splitTitle(text)?.rest ?? ungrouped(text)))

/**
 * Restricts the user's scope by the filter: to a unit with its subunits, to the chosen field values, and to the search
 * text.
 */
export function narrow(scope: Scope, {text, unit, only}: Filter, directory: Directory): Narrowed {
  const shared = {only, text: soughtIn(text), nowOnly: scope.nowOnly}
  if (unit === '') return {...shared, units: scope.units, own: scope.own ? {id: scope.own, within: null} : null}
  const within = unitsWithin(directory, unit)
  const reached = scope.units === null ? null : new Set(scope.units)
  const elsewhere = reached ? within.filter((id) => !reached.has(id)) : []
  return {
    ...shared,
    units: reached ? within.filter((id) => reached.has(id)) : within,
    own: scope.own && elsewhere.length > 0 ? {id: scope.own, within: elsewhere} : null,
  }
}

const cache = new WeakMap<Directory, Map<string, string[]>>()

/** A unit and everything that belongs to it; empty if there is no such unit. */
export function unitsWithin(directory: Directory, unit: string): string[] {
  if (!directory.has(unit)) return []
  const known = cache.get(directory) ?? new Map<string, string[]>()
  cache.set(directory, known)
  const found = known.get(unit) ?? [...subtreeOf([...directory.values()], unit, 'belongs-to')]
  known.set(unit, found)
  return found
}

/** The cost of one index seek to a unit, expressed as a number of index entries scanned. */
const seek = 16

export type Reach = {units: readonly string[] | null; isSearched: boolean}

/**
 * Whether to scan the index of all names, which passes over other units' staff, instead of seeking each unit
 * separately. Of `all` officials, `reached` are in the queried units and `shown` match the filter. A text search uses
 * the search buckets, unless the units have fewer people than one page would read from the buckets of a common term.
 */
export function isWide({units, isSearched}: Reach, shown: number, reached: number, all: number): boolean {
  if (units === null) return true
  if (isSearched) return reached * reached > pageSize * all
  const passed = ((all - reached) * pageSize) / Math.max(shown, 1)
  return passed < units.length * seek
}
