// Reads a page of the list of posts, with the holder of each or the day since when it is vacant.

import type {Ability, Deps} from '#core'
import {pluckIds} from '#lib'
import {listUnitAndSubunitIds, type OfficialListParams} from '../official/list/list.ts'
import {loadExpectedHoldings} from '../order/expected-holdings.store.ts'
import {type UnitDirectory, unitDirectory} from '../unit/unit-directory.ts'
import {findPromisedDate, findVacancyStartDate} from './occupancy.ts'
import {loadCurrentPositionHolders, loadPositionHoldings} from './position.store.ts'
import type {PositionListQuery} from './position-list.store.ts'
import {type PositionFilter, readPositionFilter} from './position-list.ts'
import type {PositionTable} from './tables.ts'

export type PositionHolder = NonNullable<
  Awaited<ReturnType<typeof loadCurrentPositionHolders>> extends Map<string, infer H> ? H : never
>[number]
export type PositionWithHolders = {
  id: string
  row: PositionTable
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

export async function withPositionHolders(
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
    holders: holders.get(row.id) ?? [],
    since: findVacancyStartDate(holdings.get(row.id) ?? [], today),
    promisedFrom: findPromisedDate(expected.get(row.id)),
  }))
}
