// Reads the officials of a roster in batches, so that a large roster neither exhausts memory nor blocks other requests.

import {type Ability, buildFieldPermissionCheck, cached, type Deps, yieldToEventLoop} from '#core'
import {pluckIds, readJson} from '#lib'
import type {ColumnValue} from '#services/lists'
import type {Day} from '#thai'
import {buildPastOfficialListQuery, chooseOfficialListStrategy} from '../official/list/list.read.ts'
import {applyFilterToOfficialScope, parseOfficialListFilter, resolveOfficialScope} from '../official/list/list.ts'
import {loadDatedRowsInForce} from '../official/moment/moment.store.ts'
import {tryDecryptNationalId} from '../official/official-row.ts'
import {isDepartedStatus} from '../official/official-status.ts'
import type {OfficialListCursor} from '../official/search/index.ts'
import {loadOfficialsOnStudyLeave, withStudyLeaveStatus} from '../official/study-leave.store.ts'
import {listServiceBreaks} from '../official/tenure/index.ts'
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
  loadRosterBatch,
  loadStatusHistoryOfLeavers,
  type RosterQuery,
  type RosterRow,
  rosterBatchSize,
  selectRosterDetails,
} from './roster.store.ts'

export type Roster = Awaited<ReturnType<typeof createRosterLoader>>

/**
 * Creates the loader for a staff roster. The roster covers the units in which the user has the `action` permission. The
 * user's own personnel file is included only if it belongs to one of those units.
 */
export async function createRosterLoader(
  deps: Deps,
  ability: Ability,
  action: 'read' | 'export',
  choice: RosterOptionsInput,
  today = deps.clock.today(),
) {
  const day = choice.asOf ?? today
  const asOf = day === today ? null : day
  const directory = await unitDirectory(deps.db)
  const may = fieldsReadable(ability)
  const filters = buildRosterFilters(choice)
  const filtered = filters.map(({name}) => name)
  const scope = {...resolveOfficialScope(ability, action), own: null}
  const agency = choice.agency === unrecordedFilterValue ? null : choice.agency
  const filter = choice.within
    ? parseRosterStaffListFilter(choice.within)
    : parseOfficialListFilter({unit: agency ?? '', kind: choice.kind ?? ''})

  async function questionOf(): Promise<RosterQuery> {
    if (asOf !== null) return buildPastOfficialListQuery(deps.db, scope, filter, directory)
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
    return {
      day,
      directory,
      may,
      degrees: ({id}) => degrees?.get(id) ?? [],
      breaks: ({id, enteredOn}) => listServiceBreaks(enteredOn, statuses?.get(id) ?? []),
      details: ({id}) => details?.get(id) ?? null,
    }
  }

  /** Yields the officials who match the filters, in batches and in name order, after the cursor. */
  async function* batches(after: OfficialListCursor | null = null): AsyncGenerator<RosterRow[]> {
    const question = await questionOf()
    const studying = await loadOfficialsOnStudyLeave(deps.db, day)
    for (let from = after; ; await yieldToEventLoop()) {
      const read = await loadRosterBatch(deps.db, question, asOf, from)
      const shown = read.map((row) => withStudyLeaveStatus(row, studying))
      const rows = choice.status === null ? shown.filter(isInService) : shown
      const facts = await factsOf(rows, filtered)
      yield rows.filter((row) => filters.every(({name, passes}) => passes(readRosterCell(name, row, facts))))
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
    action: 'read' | 'export',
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
