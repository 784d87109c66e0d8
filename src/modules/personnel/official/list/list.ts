// Decides which officials a list shows: those the reader may see, narrowed by the filter.

import {type Ability, type Action, branches, branchesOf} from '#core'
import {searchText, splitTitle, ungrouped} from '#thai'
import {subtreeOf} from '../../unit/unit.ts'
import type {Directory} from '../../unit/unit-directory.ts'
import {anyStatus} from '../official-status.ts'
import type {Kind, OfficialListQuestion, Place} from '../search/index.ts'

export const pageSize = 50

/**
 * Everybody in these units (null: all units), and the reader himself. `nowOnly`: the reader may not know the former
 * names of all of them. `key` identifies the scope for as long as the program runs.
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
  // nobody may correct his own file; whoever lists officials to correct must leave out the reader himself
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

/** The filter as given in the address. Empty values mean everything. `key` combines the unit and the kinds. */
export type Filter = {
  text: string
  unit: string
  only: Partial<Record<Kind, string>>
  key: string
  /** The address expressly asks for those who have left too, whom a browser is not shown otherwise. */
  isAnyStatus?: boolean
}

/** The names of the filters in the address. */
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

/** The filter as fields of an address, without those in `without`. */
export function fieldsOf({text, unit, only, isAnyStatus}: Filter, without: string[] = []): [string, string][] {
  const values = isAnyStatus ? {...only, status: anyStatus} : only
  const all: [string, string][] = [
    ['q', text],
    ['unit', unit],
    ...Object.entries(filterNames).map(([kind, name]): [string, string] => [name, values[kind as Kind] ?? '']),
  ]
  return all.filter(([name, value]) => value !== '' && !without.includes(name))
}

/** The place from which the page begins: after `after`, or back from `before`. */
export function readPlace(query: Query): {from: Place | null; back: boolean} {
  const before = single(query.before, longestCursor)
  const from = placeOf(before || single(query.after, longestCursor))
  return {from, back: from !== null && before !== ''}
}

/** A place as it is written in an address. */
export const cursorOf = ({sortKey, id}: Place): string => Buffer.from(`${id}${sortKey}`).toString('base64url')

function placeOf(cursor: string): Place | null {
  const text = Buffer.from(cursor, 'base64url').toString('latin1')
  return text.length < 26 ? null : {id: text.slice(0, 26), sortKey: text.slice(26)}
}

export type Narrowed = Pick<OfficialListQuestion, 'units' | 'own' | 'only' | 'text' | 'nowOnly'>

/** The text to look for, without the title before a name, because titles are stored separately. */
const soughtIn = (text: string): string => (text === '' ? '' : searchText(splitTitle(text)?.rest ?? ungrouped(text)))

/** The scope narrowed to the filter: a unit with everything that belongs to it, and kinds. */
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

/** The cost of finding the first entry of a unit, measured in entries read along the way. */
const seek = 16

export type Reach = {units: readonly string[] | null; isSearched: boolean}

/**
 * Whether to walk along all names. Such a walk passes people of other units, while a walk for each unit must first
 * find its place in the index. `shown` of `all` officials match the question, and `reached` are in its units. A text
 * is looked up on its shelves, unless the people in reach are fewer than a page would have to read on the shelves of
 * a frequent text.
 */
export function isWide({units, isSearched}: Reach, shown: number, reached: number, all: number): boolean {
  if (units === null) return true
  if (isSearched) return reached * reached > pageSize * all
  const passed = ((all - reached) * pageSize) / Math.max(shown, 1)
  return passed < units.length * seek
}
