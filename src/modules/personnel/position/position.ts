// A numbered post (ตำแหน่งเลขที่). It exists independently of its holders.

import type {Problem} from '#lib'
import {arabicDigits, type Day, searchText, sortKey, ungrouped} from '#thai'
import {problemAt} from '#web/fields'
import type {PositionColumns, PositionTable} from './tables.ts'

export const positionsPath = '/personnel/positions'
export const positionPath = (id: string): string => `${positionsPath}/${id}`

/**
 * Whether a post belongs to the provincial administration (ส่วนภูมิภาค), or to the central one with its seat in the
 * province.
 */
export const administrations = ['provincial', 'central'] as const
export type Administration = (typeof administrations)[number]

/** `frozen`: the post is vacant and may not be filled for now. */
export const occupancies = ['occupied', 'vacant', 'frozen'] as const
export type Occupancy = (typeof occupancies)[number]

/** A change may not begin in the future or before the latest one. */
export function dayProblem(since: Day, latest: Day | null, today: Day): Problem | null {
  if (since > today) return problemAt('since', 'position.problem.dayAhead', {today})
  if (latest !== null && since < latest) return problemAt('since', 'position.problem.dayBeforeLast', {latest})
  return null
}

export const columnsOf = (row: PositionColumns): PositionColumns => ({
  number: row.number,
  title: row.title,
  positionType: row.positionType,
  levelLow: row.levelLow,
  levelHigh: row.levelHigh,
  unitId: row.unitId,
  ministry: row.ministry,
  department: row.department,
  administration: row.administration,
  registerKeeper: row.registerKeeper,
  payer: row.payer,
  frozen: row.frozen,
})

export const numberOrder = (number: string): string =>
  sortKey(arabicDigits(ungrouped(number)).replace(/\d+/g, (digits) => digits.padStart(12, '0')))

/** The sort keys: numbers as people count (2 before 10), titles in the order of a Thai dictionary. */
export const derivedOf = ({number, title}: Pick<PositionColumns, 'number' | 'title'>) => ({
  numberKey: numberOrder(number),
  sortKey: sortKey(title, number),
  searchText: searchText(title, ungrouped(number)).slice(0, 255),
})

export type NewPosition = Omit<PositionTable, 'id' | 'version'>

export const positionRow = (
  {kind, ...input}: Pick<PositionTable, 'kind'> & Omit<PositionColumns, 'frozen'>,
  now: string,
): NewPosition => {
  const columns = columnsOf({...input, frozen: 0})
  return {kind, ...columns, ...derivedOf(columns), abolishedOn: null, changedAt: now}
}

/** A level in words, or a range from the lower to the higher one. */
export function levelsName({levelLow, levelHigh}: Pick<PositionColumns, 'levelLow' | 'levelHigh'>): string | null {
  if (levelLow === null || levelHigh === null || levelLow === levelHigh) return levelLow ?? levelHigh
  return `${levelLow}/${levelHigh}`
}
