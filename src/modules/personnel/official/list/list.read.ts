import {type Ability, can, canSome, type Deps, type Reader} from '#core'
import {idsOf} from '#lib'
import {fullName, readNationalId} from '#thai'
import {nameEntriesOf} from '../../entry/entry.store.ts'
import type {Moment} from '../../entry/entry.ts'
import {nameOn} from '../../entry/name-borne.ts'
import {type Directory, unitDirectory} from '../../unit/unit-directory.ts'
import {nationalIdIndex} from '../official-row.ts'
import {
  bucketsFor,
  cellOf,
  countsOf,
  isOf,
  listOfficials,
  listOfficialsOn,
  type OfficialListQuestion,
  type OfficialListRow,
  type OfficialThenRow,
  officialByIndex,
  type Place,
  sumOf,
  type ThenQuestion,
} from '../search/index.ts'
import {
  type Filter,
  isWide,
  type Narrowed,
  narrow,
  pageSize,
  type Query,
  readFilter,
  readPlace,
  type Scope,
  scopeOf,
  unitsWithin,
} from './list.ts'

export type OfficialsRead = {
  rows: (OfficialListRow | OfficialThenRow)[]
  filter: Filter
  directory: Directory
  /** The total number; null during a search by text. */
  total: number | null
  earlier: boolean
  later: boolean
}

type Register = Pick<Deps, 'db' | 'keys'>

/** Loads one page of the officials whom the user may see. Runs one query, plus the counts when they are not cached. */
export async function readOfficials({db, keys}: Register, ability: Ability, query: Query): Promise<OfficialsRead> {
  const directory = await unitDirectory(db)
  const filter = readFilter(query)
  const scope = scopeOf(ability, 'read')
  const narrowed = narrow(scope, filter, directory)
  const one = filter.text === '' ? null : await byNationalId({db, keys}, ability, filter, directory)
  if (one) return {rows: one, filter, directory, total: one.length, earlier: false, later: false}
  const {shown, ...strategy} = await readStrategy(db, scope, filter, narrowed)
  const {from, back} = readPlace(query)
  const page = await readPage((place) => listOfficials(db, {...narrowed, ...strategy, ...place}), from, back)
  return {...page, filter, directory, total: narrowed.text === '' ? shown : null}
}

/**
 * Finds the official whose national ID is the search text. Returns null if the text is not a national ID, matches no
 * one, or the user may not see that ID.
 */
async function byNationalId({db, keys}: Register, ability: Ability, filter: Filter, directory: Directory) {
  const read = readNationalId(filter.text)
  if (!read.ok || !canSome(ability, 'read', 'Official')) return null
  const found = await officialByIndex(db, nationalIdIndex(keys, read.id))
  if (!found || !can(ability, 'read', 'Official', found, 'nationalId')) return null
  const {only, unit} = filter
  const within = unit === '' ? null : unitsWithin(directory, unit)
  const params = {units: [], own: {id: found.id, within}, only, text: '', wide: false}
  return listOfficials(db, {...params, from: null, back: false, limit: 1})
}

/** How many of the listed officials an ability may export. */
export async function countToExport(
  db: Reader,
  ability: Ability,
  {filter, directory}: Pick<OfficialsRead, 'filter' | 'directory'>,
): Promise<number> {
  const scope = scopeOf(ability, 'export')
  return (await size(db, scope, filter, narrow(scope, filter, directory))).shown
}

type PlaceQuery = Pick<OfficialListQuestion, 'from' | 'back' | 'limit'>

async function readPage<Row>(list: (place: PlaceQuery) => Promise<Row[]>, from: Place | null, back: boolean) {
  const found = await list({from, back, limit: pageSize + 1})
  const more = found.length > pageSize
  const rows = more ? found.slice(0, pageSize) : found
  if (!back) return {rows, earlier: from !== null, later: more}
  // back at the beginning, the page is filled up, so that the first page is always the same
  if (!more) return readPage(list, null, false)
  return {rows: rows.reverse(), earlier: true, later: true}
}

/**
 * The first officials by name that an ability may correct, found by part of a name, position title or position
 * number.
 */
export async function officialsToCorrect(db: Reader, ability: Ability, text: string, limit: number) {
  const scope = scopeOf(ability, 'correct')
  const filter = {text, unit: '', only: {}, key: ''}
  const narrowed = narrow(scope, filter, await unitDirectory(db))
  if (narrowed.text === '') return []
  const strategy = await readStrategy(db, scope, filter, narrowed)
  const rows = await listOfficials(db, {...narrowed, ...strategy, from: null, back: false, limit: limit + 1})
  return rows.filter((row) => can(ability, 'correct', 'Official', row)).slice(0, limit)
}

/** Counts the officials that match a filter and chooses the fastest index strategy for reading them. */
export async function readStrategy(db: Reader, scope: Scope, filter: Filter, narrowed: Narrowed) {
  const {shown, wide} = await size(db, scope, filter, narrowed)
  return {shown, wide, shelves: wide && narrowed.text !== '' ? await bucketsFor(db, narrowed.text) : null}
}

async function size(db: Reader, scope: Scope, filter: Filter, {units, own, only, text}: Narrowed) {
  const counts = await countsOf(db)
  const among = sumOf(counts, `${scope.key} ${filter.key}`, units, only)
  const reached = sumOf(counts, `${scope.key} ${filter.unit}`, units, {})
  const cell = own ? await cellOf(db, own.id) : null
  const aside =
    cell !== null &&
    isOf(cell, only) &&
    (own?.within ? own.within.includes(cell.unitId) : !units?.includes(cell.unitId))
  return {shown: among + (aside ? 1 : 0), wide: isWide({units, isSearched: text !== ''}, among, reached, counts.total)}
}

/** Loads one page of officials as of a past date, without counting the total. */
export async function readOfficialsOn(
  {db}: Pick<Deps, 'db'>,
  ability: Ability,
  query: Query,
  moment: Moment,
): Promise<OfficialsRead> {
  const directory = await unitDirectory(db)
  const filter = readFilter(query)
  const params = await questionOn(db, scopeOf(ability, 'read'), filter, directory)
  const {from, back} = readPlace(query)
  const page = await readPage((place) => listOfficialsOn(db, {...params, ...place}, moment), from, back)
  return {...page, rows: await namedThen(db, ability, page.rows, moment), filter, directory, total: null}
}

/**
 * Replaces current names with the names at a past date, where the user may see former names. Runs one query per page.
 */
async function namedThen(db: Reader, ability: Ability, rows: OfficialsRead['rows'], moment: Moment) {
  const entries = await nameEntriesOf(db, idsOf(rows))
  return rows.map((row) => {
    const own = entries.get(row.id)
    if (!own || !can(ability, 'read', 'Official', row, 'formerNames')) return row
    const unchanged = {title: '', firstName: '', surname: ''}
    const borne = nameOn(own, moment, unchanged)
    return borne === unchanged ? row : {...row, name: fullName(borne)}
  })
}

/**
 * Builds the list query for a past date. The user's scope applies to officials' current units, while the filter applies
 * to their values on that date.
 */
export async function questionOn(
  db: Reader,
  scope: Scope,
  filter: Filter,
  directory: Directory,
): Promise<Omit<ThenQuestion, keyof PlaceQuery>> {
  const everywhere = {...filter, unit: '', only: {}, key: ''}
  const reach = narrow(scope, everywhere, directory)
  const {wide, shelves: buckets} = await readStrategy(db, scope, everywhere, reach)
  const within = filter.unit === '' ? null : unitsWithin(directory, filter.unit)
  return {...reach, only: filter.only, within, wide: wide || within !== null, shelves: buckets}
}
