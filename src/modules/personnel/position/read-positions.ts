// Reads the list of posts, with the holder of each or the day since when it is vacant.

import {type Ability, cached, type Deps} from '#core'
import {pluckIds, readJson} from '#lib'
import {listUnitAndSubunitIds, type OfficialListParams} from '../official/list/list.ts'
import {loadExpectedHoldings} from '../order/expected-holdings.store.ts'
import {type UnitDirectory, unitDirectory} from '../unit/unit-directory.ts'
import {findPromisedDate, findVacancyStartDate} from './occupancy.ts'
import {loadCurrentPositionHolders, loadPositionHoldings} from './position.store.ts'
import {
  listPositionFields,
  listPositionsByIds,
  listUnoccupiedPositionIds,
  type PositionListQuery,
} from './position-list.store.ts'
import {type PositionFilter, readPositionFilter} from './position-list.ts'
import type {PositionTable} from './tables.ts'

export type PositionHolder = NonNullable<
  Awaited<ReturnType<typeof loadCurrentPositionHolders>> extends Map<string, infer H> ? H : never
>[number]
export type PositionWithHolders = {
  id: string
  row: PositionTable
  isOccupied: boolean
  holders: PositionHolder[]
  since: string | null
  promisedFrom?: string | null
}

export type PositionsParams = {filter: PositionFilter; directory: UnitDirectory; asks: PositionListQuery}

export async function parsePositionListRequest(deps: Deps, query: OfficialListParams): Promise<PositionsParams> {
  const filter = readPositionFilter(query)
  const directory = await unitDirectory(deps.db)
  const units = filter.unit === '' ? null : listUnitAndSubunitIds(directory, filter.unit)
  return {filter, directory, asks: {filter, units, today: deps.clock.today()}}
}

async function withPositionHolders(
  {db, clock}: Deps,
  ability: Ability,
  rows: PositionTable[],
): Promise<PositionWithHolders[]> {
  const ids = pluckIds(rows)
  const today = clock.today()
  const holders = await loadCurrentPositionHolders(db, ability, ids, today)
  const vacant = ids.filter((id) => !holders.has(id))
  const holdings = await loadPositionHoldings(db, vacant)
  const expected = await loadExpectedHoldings(db, vacant)
  return rows.map((row) => ({
    id: row.id,
    row,
    isOccupied: holders.has(row.id),
    holders: holders.get(row.id) ?? [],
    since: findVacancyStartDate(holdings.get(row.id) ?? [], today),
    promisedFrom: findPromisedDate(expected.get(row.id)),
  }))
}

export const withoutHolders = (row: PositionTable, isOccupied = false): PositionWithHolders => ({
  ...{id: row.id, row, isOccupied, holders: [], since: null},
})

/** Reads the whole of positions of which only some fields may have been read. */
export async function completePositions(deps: Deps, ability: Ability, positions: readonly PositionWithHolders[]) {
  const partial = positions.filter(({row}) => row.version === undefined)
  const whole = new Map((await listPositionsByIds(deps.db, pluckIds(partial))).map((row) => [row.id, row]))
  return withPositionHolders(
    deps,
    ability,
    positions.map(({id, row}) => whole.get(id) ?? row),
  )
}

/** The stored fields of the columns that have none of their own name. */
const fieldsOfColumns: Record<string, readonly (keyof PositionTable)[]> = {
  type: ['kind', 'positionType'],
  levelLow: ['kind', 'levelLow'],
  levelHigh: ['kind', 'levelHigh'],
  level: ['kind', 'positionType', 'levelLow', 'levelHigh'],
  agency: ['unitId'],
  state: ['frozen'],
  holder: [],
  vacantSince: [],
  daysVacant: [],
}

/** Reads all positions with only what the named columns need. `query` is JSON, so that the cache compares it by value. */
export const readAllPositions = cached(async (db, deps: Deps, ability: Ability, query: string, names: string[]) => {
  const listQuery = readJson<PositionListQuery>(query)
  const fields = new Set(names.flatMap((name) => fieldsOfColumns[name] ?? (name as keyof PositionTable)))
  const rows = await listPositionFields(db, ability, listQuery, [...fields])
  if (names.includes('holder')) return withPositionHolders(deps, ability, rows)
  const needsVacancy = names.includes('vacantSince') || names.includes('daysVacant')
  if (!needsVacancy && !names.includes('state')) return rows.map((row) => withoutHolders(row))
  const unoccupied = new Set(pluckIds(await listUnoccupiedPositionIds(db, ability, listQuery)))
  const vacancies = await withPositionHolders(
    deps,
    ability,
    needsVacancy ? rows.filter(({id}) => unoccupied.has(id)) : [],
  )
  const byId = new Map(vacancies.map((position) => [position.id, position]))
  return rows.map((row) => byId.get(row.id) ?? withoutHolders(row, !unoccupied.has(row.id)))
})
