// Counts officials by unit and kind. All counts are read from an index at once, cached, and added up in
// memory.

import {cached, type Reader} from '#core'
import {createObjectCache} from '#lib'
import {inServiceStatusFilterValue, isDepartedStatus, resolveOfficialStatus} from '../official-status.ts'
import type {OfficialFilterColumn} from './list.store.ts'

export type OfficialHeadcountGroup = {[kind in OfficialFilterColumn]: string | null} & {
  unitId: string
  officials: number
}

export type OfficialCounts = {byUnit: ReadonlyMap<string, OfficialHeadcountGroup[]>; total: number}

const columns = ['unitId', 'personnelType', 'positionType', 'positionLevel', 'status'] as const

export const loadOfficialCounts = cached(async (db: Reader): Promise<OfficialCounts> => {
  const grouped = db
    .selectFrom('official')
    .select(columns)
    .select(({fn}) => fn.countAll<number>().as('officials'))
    .groupBy(columns)
  const part = (marker: number) => grouped.select((select) => select.lit(marker).as('marker'))
  const marked = [0, 1].map((marker) => part(marker).where('isElsewhere', '=', marker))
  const rows = await part(2).unionAll(marked).execute()
  // Officials who serve elsewhere or are not appointed yet are stored with the status 'left service'. Subtract them
  // from that count, and count them under their own status instead.
  const cells = rows.flatMap(({marker, ...cell}): OfficialHeadcountGroup[] => {
    const status = resolveOfficialStatus({...cell, isElsewhere: Number(marker)})
    return status === cell.status
      ? [cell]
      : [
          {...cell, officials: -cell.officials},
          {...cell, status},
        ]
  })
  const byUnit = new Map<string, OfficialHeadcountGroup[]>()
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
export const findOfficialHeadcountGroup = cached(async (db, id: string): Promise<OfficialHeadcountGroup | null> => {
  const row = await db
    .selectFrom('official')
    .select([...columns, 'isElsewhere'])
    .where('id', '=', id)
    .executeTakeFirst()
  return row ? {...row, status: resolveOfficialStatus(row), officials: 1} : null
})

const cachedSum = createObjectCache<OfficialCounts, number>(10_000)

/**
 * Counts the officials in `units` (null for all units) who match the filters in `only`, by adding up precomputed
 * counts. The result is cached under `key`, which must identify both the units and the filters.
 */
export const sumOfficialCounts = (
  counts: OfficialCounts,
  key: string,
  units: Iterable<string> | null,
  only: Partial<Record<OfficialFilterColumn, string>>,
) =>
  cachedSum(counts, key, () => {
    let sum = 0
    for (const unit of units ?? counts.byUnit.keys())
      for (const cell of counts.byUnit.get(unit) ?? [])
        if (matchesOfficialCountFilter(cell, only)) sum += cell.officials
    return sum
  })

export const matchesOfficialCountFilter = (
  cell: OfficialHeadcountGroup,
  only: Partial<Record<OfficialFilterColumn, string>>,
): boolean =>
  (Object.keys(only) as OfficialFilterColumn[]).every((kind) =>
    kind === 'status' && only.status === inServiceStatusFilterValue
      ? !isDepartedStatus(cell.status)
      : cell[kind] === only[kind],
  )
