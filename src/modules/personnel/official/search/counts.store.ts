// Counts officials by unit and kind. All counts are read from an index at once, cached, and added up in
// memory.

import {cached, type Reader} from '#core'
import {cacheFor} from '#lib'
import {inService, isGone, servesElsewhere, statusOf} from '../official-status.ts'
import type {Kind} from './list.store.ts'

export type Cell = {[kind in Kind]: string | null} & {unitId: string; officials: number}

export type Counts = {byUnit: ReadonlyMap<string, Cell[]>; total: number}

const columns = ['unitId', 'personnelType', 'positionType', 'positionLevel', 'status'] as const

export const countsOf = cached(async (db: Reader): Promise<Counts> => {
  const grouped = db
    .selectFrom('official')
    .select(columns)
    .select(({fn}) => fn.countAll<number>().as('officials'))
    .groupBy(columns)
  const part = (isElsewhere: number) => grouped.select((select) => select.lit(isElsewhere).as('movers'))
  const rows = await part(0)
    .unionAll(part(1).where('isElsewhere', '=', 1))
    .execute()
  // The index counts officials serving elsewhere as having left, so subtract them from that count.
  const cells = rows.flatMap(({movers, ...cell}): Cell[] =>
    Number(movers) === 1
      ? [
          {...cell, officials: -cell.officials},
          {...cell, status: servesElsewhere},
        ]
      : [cell],
  )
  const byUnit = new Map<string, Cell[]>()
  let total = 0
  for (const cell of cells) {
    total += cell.officials
    const list = byUnit.get(cell.unitId)
    if (list) list.push(cell)
    else byUnit.set(cell.unitId, [cell])
  }
  return {byUnit, total}
})

/**
 * Finds the combination of unit, staff category, position type, level and status under which an official is counted.
 */
export const cellOf = cached(async (db, id: string): Promise<Cell | null> => {
  const row = await db
    .selectFrom('official')
    .select([...columns, 'isElsewhere'])
    .where('id', '=', id)
    .executeTakeFirst()
  return row ? {...row, status: statusOf(row), officials: 1} : null
})

const cachedSum = cacheFor<Counts, number>(10_000)

/**
 * Sums the officials who match `only` in these units (null means all units). `key` is the cache key for these
 * arguments.
 */
export const sumOf = (
  counts: Counts,
  key: string,
  units: Iterable<string> | null,
  only: Partial<Record<Kind, string>>,
) =>
  cachedSum(counts, key, () => {
    let sum = 0
    for (const unit of units ?? counts.byUnit.keys())
      for (const cell of counts.byUnit.get(unit) ?? []) if (isOf(cell, only)) sum += cell.officials
    return sum
  })

export const isOf = (cell: Cell, only: Partial<Record<Kind, string>>): boolean =>
  (Object.keys(only) as Kind[]).every((kind) =>
    kind === 'status' && only.status === inService ? !isGone(cell.status) : cell[kind] === only[kind],
  )
