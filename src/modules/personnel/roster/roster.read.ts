// Reads the officials of a roster in batches, so that a large roster neither exhausts memory nor blocks other requests.

import {type Ability, buildFieldPermissionCheck, cached, type Deps, yieldToEventLoop} from '#core'
import {pluckIds, readJson} from '#lib'
import type {ColumnValue} from '#services/lists'
import {type Day, fullName} from '#thai'
import {buildPastOfficialListQuery, chooseOfficialListStrategy} from '../official/list/list.read.ts'
import {applyFilterToOfficialScope, parseOfficialListFilter, resolveOfficialScope} from '../official/list/list.ts'
import {loadFormerNameParts} from '../official/moment/moment.names.ts'
import {loadDatedRowsInForce} from '../official/moment/moment.store.ts'
import {loadTransfersSince} from '../official/moment/moment.transfers.store.ts'
import {tryDecryptNationalId} from '../official/official-row.ts'
import {allStatusesFilterValue, isDepartedStatus} from '../official/official-status.ts'
import type {OfficialListCursor} from '../official/search/index.ts'
import {loadOfficialsOnStudyLeave, withStudyLeaveStatus} from '../official/study-leave.store.ts'
import {listServiceBreaks} from '../official/tenure/index.ts'
import {applyExpectedOrders} from '../order/ordered-future.store.ts'
import {unitDirectory} from '../unit/unit-directory.ts'
import {
  buildRosterFilters,
  parseRosterStaffListFilter,
  type RosterOptionsInput,
  unrecordedFilterValue,
} from './choice.ts'
import {
  type RosterCellContext,
  type RosterColumnName,
  type RosterDetails,
  readRosterCell,
  rosterColumns,
} from './columns.ts'
import {
  loadDegreesOnDate,
  loadLastTrainingDays,
  loadPostingsUpToDate,
  loadRosterBatch,
  loadStatusHistoryOfLeavers,
  type RosterQuery,
  type RosterRow,
  rosterBatchSize,
  selectRosterDetails,
} from './roster.store.ts'

/**
 * `count` needs the permission to read. For a past date it also yields those who have since moved out of the user's
 * units, so its rows must be shown only as totals.
 */
type RosterAction = 'read' | 'export' | 'count'

export type Roster = Awaited<ReturnType<typeof createRosterLoader>>

/**
 * Creates the loader for a staff roster. The roster covers the units in which the user has the `action` permission. The
 * user's own personnel file is included only if it belongs to one of those units.
 */
export async function createRosterLoader(
  deps: Deps,
  ability: Ability,
  action: RosterAction,
  choice: RosterOptionsInput,
  today = deps.clock.today(),
) {
  const day = choice.asOf ?? today
  const asOf = day === today ? null : day
  const directory = await unitDirectory(deps.db, asOf ?? undefined)
  const may = fieldsReadable(ability)
  const filters = buildRosterFilters(choice)
  const filtered = filters.map(({name}) => name)
  const scope = {...resolveOfficialScope(ability, action === 'count' ? 'read' : action), own: null}
  const agency = choice.agency === unrecordedFilterValue ? null : choice.agency
  const filter = choice.within
    ? parseRosterStaffListFilter(choice.within)
    : parseOfficialListFilter({unit: agency ?? '', kind: choice.kind ?? ''})

  // A search by text matches today's position, which the former agency must not learn in this way.
  const countsMovedOut = action === 'count' && day < today && filter.text === ''
  const movedOut = countsMovedOut ? (await loadTransfersSince(deps.db, scope.units, day)).movedOut : []

  /** Drops the new colleagues of those who moved out, and checks the fields of the latter against their former unit. */
  function keepOwnStaff(rows: RosterRow[]): RosterRow[] {
    if (movedOut.length === 0) return rows
    const formerUnits = new Map(movedOut.map(({id, unitId}) => [id, unitId]))
    const own = new Set(scope.units)
    return rows
      .map((row) => ({...row, unitToday: formerUnits.get(row.id) ?? row.unitToday}))
      .filter(({unitToday}) => own.has(unitToday))
  }

  async function questionOf(): Promise<RosterQuery> {
    if (asOf !== null) {
      const past = await buildPastOfficialListQuery(deps.db, scope, filter, directory, asOf)
      return {...past, units: past.units && [...new Set([...past.units, ...movedOut.map(({unitToday}) => unitToday)])]}
    }
    const narrowed = applyFilterToOfficialScope(scope, filter, directory)
    return {...narrowed, ...(await chooseOfficialListStrategy(deps.db, scope, filter, narrowed)), within: null}
  }

  /**
   * Whether an official is in service on the roster's date. For a future date, anyone who retires by then is excluded,
   * even without an order.
   */
  const isInService = ({status, retiresOn}: RosterRow) =>
    !isDepartedStatus(status) && !(day > today && retiresOn !== null && retiresOn <= day)

  /**
   * Loads the extra data, such as degrees or breaks in service, that the given roster columns need for these officials.
   */
  async function factsOf(rows: readonly RosterRow[], names: readonly RosterColumnName[]): Promise<RosterCellContext> {
    const ids = pluckIds(rows)
    const needs = new Set(ids.length > 0 ? names.map((name) => rosterColumns[name].needs) : [])
    const degrees = needs.has('degrees') ? await loadDegreesOnDate(deps.db, ids, day) : null
    const statuses = needs.has('breaks') ? await loadStatusHistoryOfLeavers(deps.db, ids, day) : null
    const details = needs.has('details') ? await detailsOn(deps, ids, asOf, names.includes('nationalId')) : null
    const trainings = needs.has('trainings') ? await loadLastTrainingDays(deps.db, ids, day) : null
    const postings = needs.has('postings') ? await loadPostingsUpToDate(deps.db, ids, day) : null
    return {
      day,
      directory,
      may,
      degrees: ({id}) => degrees?.get(id) ?? [],
      breaks: ({id, enteredOn}) => listServiceBreaks(enteredOn, statuses?.get(id) ?? []),
      details: ({id}) => details?.get(id) ?? null,
      lastTrainedOn: ({id}) => trainings?.get(id) ?? null,
      postings: ({id}) => postings?.get(id) ?? [],
    }
  }

  /** Gives the officials the names that they had on the roster's date, where the user may see former names. */
  async function withPastNames(rows: RosterRow[]): Promise<RosterRow[]> {
    if (asOf === null) return rows
    const names = await loadFormerNameParts(deps.db, pluckIds(rows), asOf)
    return rows.map((row) => {
      const name = names.get(row.id)
      return name && may(row, 'formerNames') ? {...row, name: fullName(name)} : row
    })
  }

  /** Yields the officials who match the filters, in batches and in name order, after the cursor. */
  async function* batches(after: OfficialListCursor | null = null): AsyncGenerator<RosterRow[]> {
    const question = await questionOf()
    const studying = await loadOfficialsOnStudyLeave(deps.db, day)
    for (let from = after; ; await yieldToEventLoop()) {
      const read = await loadRosterBatch(deps.db, question, asOf, from)
      const entered = choice.status === allStatusesFilterValue ? read : read.filter(({enteredOn}) => enteredOn <= day)
      const shown = (await withPastNames(keepOwnStaff(entered))).map((row) => withStudyLeaveStatus(row, studying))
      const rows = choice.status === null ? shown.filter(isInService) : shown
      const facts = await factsOf(rows, filtered)
      yield rows.filter((row) => filters.every(({name, passes}) => passes(readRosterCell(name, row, facts), row)))
      if (read.length < rosterBatchSize) return
      from = read.at(-1) ?? null
    }
  }

  const unitId = [agency ?? '', ...directory.keys()].find((id) => scope.units?.includes(id) ?? directory.has(id))
  /** Loads all rows of the staff roster, with the values of the named columns. */
  const rowsWith = (names: readonly RosterColumnName[]): Promise<readonly RosterRowWithValues[]> =>
    readValuedRows(deps.db, deps, ability, action, JSON.stringify({...choice, columns: []}), today, names.toSorted())
  return {choice, day, today, directory, unitId: unitId ?? '', batches, factsOf, rowsWith}
}

export type RosterRowWithValues = RosterRow & {values: Partial<Record<RosterColumnName, ColumnValue>>}

const readValuedRows = cached(
  async (
    _,
    deps: Deps,
    ability: Ability,
    action: RosterAction,
    choice: string,
    today: Day,
    names: readonly RosterColumnName[],
  ): Promise<RosterRowWithValues[]> => {
    const roster = await createRosterLoader(deps, ability, action, readJson<RosterOptionsInput>(choice), today)
    const all: RosterRowWithValues[] = []
    for await (const rows of roster.batches()) {
      const facts = await roster.factsOf(rows, names)
      for (const row of rows)
        all.push({...row, values: Object.fromEntries(names.map((name) => [name, readRosterCell(name, row, facts)]))})
    }
    return all
  },
)

/**
 * Creates a cached check of field permissions. They differ only by unit and for the user's own record, so each unit is
 * checked once.
 */
function fieldsReadable(ability: Ability): RosterCellContext['may'] {
  const {own} = resolveOfficialScope(ability, 'read')
  const known = new Map<string, Map<string, boolean>>()
  return ({id, unitToday: unitId}, field) =>
    known
      .getOrInsertComputed(id === own ? id : unitId, () => new Map())
      .getOrInsertComputed(field, () => buildFieldPermissionCheck(ability, 'read', 'Official', {id, unitId})(field))
}

async function detailsOn({db, keys}: Deps, ids: string[], asOf: Day | null, withNationalId: boolean) {
  const salaries = asOf === null ? null : await loadDatedRowsInForce(db, 'officialSalary', ids, asOf)
  const postings = asOf === null ? null : await loadDatedRowsInForce(db, 'officialPosting', ids, asOf)
  if (asOf && salaries && postings) await applyExpectedOrders(db, asOf, salaries, postings)
  const details = new Map<string, RosterDetails>()
  for (const row of await selectRosterDetails(db, ids))
    details.set(row.id, {
      ...row,
      nationalId: withNationalId ? tryDecryptNationalId(keys, row) : null,
      ...(salaries && {salary: (salaries.get(row.id)?.salary ?? null) as number | null}),
      ...(postings && {positionSince: (postings.get(row.id)?.positionSince ?? null) as Day | null}),
    })
  return details
}
