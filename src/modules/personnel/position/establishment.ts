// The establishment table (อัตรากำลัง): posts by unit, kind, type and level, and the vacant ones among them.
import type {Day} from '#thai'
import {personnelTypes} from '../official/official.ts'
import {formatLevelRange} from './position.ts'
import {levelRank, type PositionLevel, type PositionType, positionTypes} from './position-level.ts'

export const establishmentPath = '/personnel/establishment'
export const positionTabs = ['list', 'establishment'] as const

/**
 * A row of the establishment (staffing) table. Occupied positions with the same unit, type and level are counted in one
 * row. Each vacant position has its own row, with its ID in `openId`.
 */
export type EstablishmentRow = {
  unitId: string
  kind: string
  positionType: string | null
  levelLow: string | null
  levelHigh: string | null
  held: number
  frozen: number
  openId: string | null
  number: string | null
  title: string | null
  posts: number
  since: Day | null
}

export type PositionCounts = {posts: number; occupied: number; vacant: number; frozen: number}
type UnfilledPosition = {id: string; number: string; title: string; rank: string; frozen: boolean; since: Day | null}
type RowGroup = PositionCounts & {kind: string; type: string | null; levels: string | null}
type UnitEstablishment = {unitId: string; total: PositionCounts; lines: RowGroup[]; open: UnfilledPosition[]}

const emptyCounts = (): PositionCounts => ({posts: 0, occupied: 0, vacant: 0, frozen: 0})

function add(to: PositionCounts, row: EstablishmentRow): void {
  const posts = Number(row.posts)
  to.posts += posts
  to[row.held ? 'occupied' : row.frozen ? 'frozen' : 'vacant'] += posts
}

/**
 * Groups the establishment (staffing) table's rows by unit, in the order of `unitOrder`, and calculates the total.
 * Within a unit, the highest position types and levels come first.
 */
export function groupEstablishmentByUnit(rows: readonly EstablishmentRow[], unitOrder: readonly string[]) {
  const total = emptyCounts()
  for (const row of rows) add(total, row)
  const byUnit = Map.groupBy(rows, ({unitId}) => unitId)
  const units = unitOrder.flatMap((unitId) => {
    const own = byUnit.get(unitId)
    return own ? [unitOf(unitId, own)] : []
  })
  return {units, total}
}

function unitOf(unitId: string, rows: EstablishmentRow[]): UnitEstablishment {
  const total = emptyCounts()
  const groups = new Map<string, {line: RowGroup; row: EstablishmentRow}>()
  for (const row of rows) {
    const {kind, positionType, levelLow, levelHigh} = row
    const key = [kind, positionType, levelLow, levelHigh].join('\n')
    const found = groups.get(key) ?? {
      line: {kind, type: positionType, levels: formatLevelRange(row), ...emptyCounts()},
      row,
    }
    add(found.line, row)
    add(total, row)
    groups.set(key, found)
  }
  const sorted = [...groups.values()].sort((a, b) => sortRank(a.row) - sortRank(b.row))
  return {unitId, total, lines: sorted.map(({line}) => line), open: rows.flatMap(openOf)}
}

const openOf = (row: EstablishmentRow): UnfilledPosition[] => {
  const {openId: id, number, title, positionType, frozen, since} = row
  if (id === null) return []
  const rank = [positionType, formatLevelRange(row)].filter(Boolean).join(' ')
  return [{id, number: number ?? '', title: title ?? '', rank, frozen: frozen === 1, since}]
}

const last = 99

/**
 * Returns the sort key of a row in the table of positions. Rows are sorted by staff category and then by position type,
 * in the order that the law lists them. Within a type, the highest level comes first.
 */
function sortRank({kind, positionType, levelLow, levelHigh}: EstablishmentRow): number {
  const type = positionType as PositionType | null
  const rank = (level: string | null) => (type && level ? last - levelRank(type, level as PositionLevel) : last)
  const of = (list: readonly string[], value: string | null) => (list.indexOf(value ?? '') + last) % last
  return (
    ((of(personnelTypes, kind) * 100 + of(positionTypes, positionType)) * 100 + rank(levelHigh)) * 100 + rank(levelLow)
  )
}
