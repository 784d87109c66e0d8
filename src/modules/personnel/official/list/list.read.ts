import {type Ability, can, canSome, type Deps, type Reader, type Translate} from '#core'
import {pluckIds} from '#lib'
import {type Day, fullName, readNationalId} from '#thai'
import {loadNameChangeEntries} from '../../entry/entry.store.ts'
import type {AsOfAndKnownDates} from '../../entry/entry.ts'
import {deriveNameAsOf} from '../../entry/name-history.ts'
import {loadOrdersOverlay} from '../../order/ordered-future.store.ts'
import {type UnitDirectory, unitDirectory} from '../../unit/unit-directory.ts'
import {loadEnteredOfficialCounts, loadEnteredOfficialsView} from '../entered.store.ts'
import {loadFormerOfficialNames} from '../moment/moment.names.ts'
import {loadTransfersSince} from '../moment/moment.transfers.store.ts'
import {nationalIdIndex} from '../official-row.ts'
import {
  bucketsFor,
  currentOfficialsView,
  findOfficialByBlindIndex,
  findOfficialHeadcountGroup,
  listOfficials,
  listOfficialsWithChosenColumns,
  listPastOfficials,
  loadOfficialCounts,
  matchesOfficialCountFilter,
  type OfficialListQuery,
  type OfficialListRow,
  type PastOfficialListQuery,
  type PastOfficialListRow,
  sumOfficialCounts,
} from '../search/index.ts'
import {listFutureEntrants} from '../staff.store.ts'
import {loadOfficialsOnStudyLeave, withStudyLeaveStatus} from '../study-leave.store.ts'
import {
  applyFilterToOfficialScope,
  type FilteredOfficialScope,
  listUnitAndSubunitIds,
  type OfficialListFilter,
  type OfficialListParams,
  type OfficialScope,
  officialListPageSize,
  parseOfficialListCursor,
  parseOfficialListFilter,
  resolveOfficialScope,
  shouldScanAllOfficials,
} from './list.ts'

type OfficialListResult = {
  /** `entersOn` is set for an official whose entry date is still to come. */
  rows: ((OfficialListRow | PastOfficialListRow) & {entersOn?: Day})[]
  filter: OfficialListFilter
  directory: UnitDirectory
  /** The total number; null during a search by text. */
  total: number | null
  earlier: boolean
  later: boolean
}

type ListDeps = Pick<Deps, 'db' | 'keys'>

/** Loads a page of the list with its default columns and order, for today or for the `moment`. */
export async function loadUsualOfficialListPage(
  deps: Deps,
  ability: Ability,
  query: OfficialListParams,
  moment: AsOfAndKnownDates | null,
  limit: number,
): Promise<OfficialListResult> {
  const read = moment
    ? await loadPastOfficialListPage(deps, ability, query, moment, limit)
    : await loadOfficialListPage(deps, ability, query, limit)
  const studying = await loadOfficialsOnStudyLeave(deps.db, moment?.asOf ?? deps.clock.today())
  const entrants = moment ? [] : await listFutureEntrants(deps.db, deps.clock.today())
  const rows = read.rows.map((row) => {
    const entersOn = entrants.find(({id}) => id === row.id)?.enteredOn
    return entersOn ? {...row, entersOn} : withStudyLeaveStatus(row, studying)
  })
  return {...read, rows}
}

/** Loads one page of the officials whom the user may see. Runs one query, plus the counts when they are not cached. */
export async function loadOfficialListPage(
  {db, keys, clock}: ListDeps & Pick<Deps, 'clock'>,
  ability: Ability,
  query: OfficialListParams,
  limit = officialListPageSize,
): Promise<OfficialListResult> {
  const directory = await unitDirectory(db)
  const filter = parseOfficialListFilter(query)
  const scope = resolveOfficialScope(ability, 'read')
  const narrowed = applyFilterToOfficialScope(scope, filter, directory)
  const one = filter.text === '' ? null : await byNationalId({db, keys}, ability, filter, directory)
  if (one) return {rows: one, filter, directory, total: one.length, earlier: false, later: false}
  const {shown, ...strategy} = await chooseOfficialListStrategy(db, scope, filter, narrowed, clock.today())
  const view = filter.only.status ? await loadEnteredOfficialsView(db, clock.today()) : currentOfficialsView
  const {from, back} = parseOfficialListCursor(query)
  const page = await readPage(
    (place) => listOfficialsWithChosenColumns(db, {...narrowed, ...strategy, ...place}, view),
    {from, back, limit},
  )
  return {...page, filter, directory, total: narrowed.text === '' ? shown : null}
}

/**
 * Finds the official whose national ID is the search text. Returns null if the text is not a national ID, matches no
 * one, or the user may not see that ID.
 */
async function byNationalId(
  {db, keys}: ListDeps,
  ability: Ability,
  filter: OfficialListFilter,
  directory: UnitDirectory,
) {
  const read = readNationalId(filter.text)
  if (!read.ok || !canSome(ability, 'read', 'Official')) return null
  const found = await findOfficialByBlindIndex(db, nationalIdIndex(keys, read.id))
  if (!found || !can(ability, 'read', 'Official', found, 'nationalId')) return null
  const {only, unit} = filter
  const within = unit === '' ? null : listUnitAndSubunitIds(directory, unit)
  const params = {units: [], own: {id: found.id, within}, only, text: '', wide: false}
  return listOfficials(db, {...params, from: null, back: false, limit: 1})
}

/** Counts the officials who match the list's filter and whom the user may export. */
export async function countExportableOfficials(
  db: Reader,
  ability: Ability,
  {filter, directory}: Pick<OfficialListResult, 'filter' | 'directory'>,
  today: Day,
): Promise<number> {
  const scope = resolveOfficialScope(ability, 'export')
  return (await countMatches(db, scope, filter, applyFilterToOfficialScope(scope, filter, directory), today)).shown
}

type PlaceQuery = Pick<OfficialListQuery, 'from' | 'back' | 'limit'>

async function readPage<Row>(list: (place: PlaceQuery) => Promise<Row[]>, {from, back, limit}: PlaceQuery) {
  const found = await list({from, back, limit: limit + 1})
  const more = found.length > limit
  const rows = more ? found.slice(0, limit) : found
  if (!back) return {rows, earlier: from !== null, later: more}
  // When paging backwards reaches the start of the list, load the first page afresh, so that it is full and always has
  // the same rows.
  if (!more) return readPage(list, {from: null, back: false, limit})
  return {rows: rows.reverse(), earlier: true, later: true}
}

/**
 * Searches the officials whose files the user may correct, by part of a name, position title or position number.
 * Returns at most `limit` matches, sorted by name.
 */
export async function searchCorrectableOfficials(db: Reader, ability: Ability, text: string, limit: number) {
  const scope = resolveOfficialScope(ability, 'correct')
  const filter = {text, unit: '', only: {}, key: ''}
  const narrowed = applyFilterToOfficialScope(scope, filter, await unitDirectory(db))
  if (narrowed.text === '') return []
  const strategy = await chooseOfficialListStrategy(db, scope, filter, narrowed)
  const rows = await listOfficials(db, {...narrowed, ...strategy, from: null, back: false, limit: limit + 1})
  return rows.filter((row) => can(ability, 'correct', 'Official', row)).slice(0, limit)
}

/** Counts the officials that match a filter and chooses the fastest index strategy for reading them. */
export async function chooseOfficialListStrategy(
  db: Reader,
  scope: OfficialScope,
  filter: OfficialListFilter,
  narrowed: FilteredOfficialScope,
  today?: Day,
) {
  const {shown, wide} = await countMatches(db, scope, filter, narrowed, today)
  return {shown, wide, shelves: wide && narrowed.text !== '' ? await bucketsFor(db, narrowed.text) : null}
}

/** With `today`, a filter by status leaves out the officials who have yet to enter. */
async function countMatches(
  db: Reader,
  scope: OfficialScope,
  filter: OfficialListFilter,
  {units, own, only, text}: FilteredOfficialScope,
  today?: Day,
) {
  const counts = await (today && only.status ? loadEnteredOfficialCounts(db, today) : loadOfficialCounts(db))
  const among = sumOfficialCounts(counts, `${scope.key} ${filter.key}`, units, only)
  const reached = sumOfficialCounts(counts, `${scope.key} ${filter.unit}`, units, {})
  const cell = own ? await findOfficialHeadcountGroup(db, own.id) : null
  const aside =
    cell !== null &&
    matchesOfficialCountFilter(cell, only) &&
    (own?.within ? own.within.includes(cell.unitId) : !units?.includes(cell.unitId))
  return {
    shown: among + (aside ? 1 : 0),
    wide: shouldScanAllOfficials({units, isSearched: text !== ''}, among, reached, counts.total),
  }
}

/** Loads one page of officials as of a past date, without counting the total. */
export async function loadPastOfficialListPage(
  {db}: Pick<Deps, 'db'>,
  ability: Ability,
  query: OfficialListParams,
  moment: AsOfAndKnownDates,
  limit = officialListPageSize,
): Promise<OfficialListResult> {
  const directory = await unitDirectory(db, moment.asOf)
  const filter = parseOfficialListFilter(query)
  const params = await buildPastOfficialListQuery(
    db,
    resolveOfficialScope(ability, 'read'),
    filter,
    directory,
    moment.asOf,
  )
  const {from, back} = parseOfficialListCursor(query)
  const page = await readPage((place) => listPastOfficials(db, {...params, ...place}, moment), {from, back, limit})
  const rows = await withPastNames(db, page.rows, moment, (row) => can(ability, 'read', 'Official', row, 'formerNames'))
  return {...page, rows, filter, directory, total: null}
}

/**
 * Replaces current names with the names at a past date, where the user may see former names. Runs one query per page.
 */
export async function withPastNames<Row extends {id: string; name: string}>(
  db: Reader,
  rows: Row[],
  moment: AsOfAndKnownDates,
  mayKnow: (row: Row) => boolean,
): Promise<Row[]> {
  const entries = await loadNameChangeEntries(db, pluckIds(rows))
  return rows.map((row) => {
    const own = entries.get(row.id)
    if (!own || !mayKnow(row)) return row
    const unchanged = {title: '', firstName: '', surname: ''}
    const borne = deriveNameAsOf(own, moment, unchanged)
    return borne === unchanged ? row : {...row, name: fullName(borne)}
  })
}

/** Builds the note that names the officials whom a past list lacks, because their files have left the user's units. */
export async function listMovedOutNotes(db: Reader, ability: Ability, asOf: Day, t: Translate): Promise<string[]> {
  const {movedOut} = await loadTransfersSince(db, resolveOfficialScope(ability, 'read').units, asOf)
  if (movedOut.length === 0) return []
  const formerNames = await loadFormerOfficialNames(db, pluckIds(movedOut), asOf)
  const names = movedOut.map(
    (row) => (can(ability, 'read', 'Official', row, 'formerNames') && formerNames.get(row.id)) || fullName(row),
  )
  return [t('roster.note.movedOut', {names: names.join(', ')})]
}

/**
 * Builds the list query for a past date. The user's scope applies to officials' current units, while the filter applies
 * to their values on that date. Those who were outside the user's units on that date are left out.
 */
export async function buildPastOfficialListQuery(
  db: Reader,
  scope: OfficialScope,
  filter: OfficialListFilter,
  directory: UnitDirectory,
  asOf: Day,
): Promise<Omit<PastOfficialListQuery, keyof PlaceQuery>> {
  const everywhere = {...filter, unit: '', only: {}, key: ''}
  const reach = applyFilterToOfficialScope(scope, everywhere, directory)
  const {wide, shelves: buckets} = await chooseOfficialListStrategy(db, scope, everywhere, reach)
  const within = filter.unit === '' ? null : listUnitAndSubunitIds(directory, filter.unit)
  const {movedInIds: without} = await loadTransfersSince(db, scope.units, asOf)
  const orders = await loadOrdersOverlay(db, asOf)
  return {...reach, only: filter.only, within, without, orders, wide: wide || within !== null, shelves: buckets}
}
