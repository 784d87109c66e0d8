// Reads a page of the list of posts, with the holder of each or the day since when it is vacant.

import type {Ability, Deps} from '#core'
import {idsOf} from '#lib'
import {type Query, unitsWithin} from '../official/list/list.ts'
import {type Directory, unitDirectory} from '../unit/unit-directory.ts'
import {vacantSince} from './occupancy.ts'
import {holdersOf, holdingsOfPositions} from './position.store.ts'
import {listPositions, type PositionListQuery} from './position-list.store.ts'
import {type Place, type PositionFilter, readPositionFilter} from './position-list.ts'
import type {PositionTable} from './tables.ts'

export type Holder = NonNullable<Awaited<ReturnType<typeof holdersOf>> extends Map<string, infer H> ? H : never>[number]
export type ShownPosition = {row: PositionTable; holders: Holder[]; since: string | null}

export type PositionsParams = {filter: PositionFilter; directory: Directory; asks: PositionListQuery}

export async function requestedPositions(deps: Deps, query: Query): Promise<PositionsParams> {
  const filter = readPositionFilter(query)
  const directory = await unitDirectory(deps.db)
  const units = filter.unit === '' ? null : unitsWithin(directory, filter.unit)
  return {filter, directory, asks: {filter, units}}
}

export async function readPositions(
  deps: Deps,
  ability: Ability,
  asks: PositionListQuery,
  {from, limit}: {from: Place | null; limit: number},
): Promise<ShownPosition[]> {
  return withHolders(deps, ability, await listPositions(deps.db, ability, asks, from, limit))
}

export async function withHolders(
  {db, clock}: Deps,
  ability: Ability,
  rows: PositionTable[],
): Promise<ShownPosition[]> {
  const ids = idsOf(rows)
  const holders = await holdersOf(db, ability, ids)
  const vacant = ids.filter((id) => !holders.has(id))
  const holdings = await holdingsOfPositions(db, vacant)
  const today = clock.today()
  return rows.map((row) => ({
    row,
    holders: holders.get(row.id) ?? [],
    since: vacantSince(holdings.get(row.id) ?? [], today),
  }))
}
