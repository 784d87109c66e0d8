// A numbered post (ตำแหน่งเลขที่). It exists independently of its holders.

import type {DefineAbilities} from '#core'
import type {Problem} from '#lib'
import {arabicDigits, buildNormalisedSearchText, type Day, sortKey, stripThousandsSeparators} from '#thai'
import {buildFieldError} from '#web/fields'
import {personnelRegisterRoles} from '../abilities.ts'
import type {PositionColumns, PositionTable} from './tables.ts'

export const positionsPath = '/personnel/positions'
export const positionPath = (id: string): string => `${positionsPath}/${id}`

/**
 * Whether a post belongs to the provincial administration (ส่วนภูมิภาค), or to the central one with its seat in the
 * province.
 */
export const administrationLevels = ['provincial', 'central'] as const
export type AdministrationType = (typeof administrationLevels)[number]

/** The occupancy statuses of a position. `frozen` means that it is vacant and may not be filled for now. */
export const positionOccupancyStatuses = ['occupied', 'vacant', 'frozen'] as const
export type PositionOccupancyStatus = (typeof positionOccupancyStatuses)[number]

/** Checks that a change to a position starts neither in the future nor before its latest change. */
export function validatePositionChangeDate(since: Day, latest: Day | null, today: Day): Problem | null {
  if (since > today) return buildFieldError('since', 'position.problem.dayAhead', {today})
  if (latest !== null && since < latest) return buildFieldError('since', 'position.problem.dayBeforeLast', {latest})
  return null
}

export const pickPositionColumns = (row: PositionColumns): PositionColumns => ({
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

export const positionNumberSortKey = (number: string): string =>
  sortKey(arabicDigits(stripThousandsSeparators(number)).replace(/\d+/g, (digits) => digits.padStart(12, '0')))

/**
 * Calculates a position's sort and search columns. Numbers sort numerically (2 before 10), and titles in Thai
 * dictionary order.
 */
export const derivePositionColumns = ({number, title}: Pick<PositionColumns, 'number' | 'title'>) => ({
  numberKey: positionNumberSortKey(number),
  sortKey: sortKey(title, number),
  searchText: buildNormalisedSearchText(title, stripThousandsSeparators(number)).slice(0, 255),
})

export type NewPosition = Omit<PositionTable, 'id' | 'version'>

export const buildNewPositionRow = (
  {kind, ...input}: Pick<PositionTable, 'kind'> & Omit<PositionColumns, 'frozen'>,
  now: string,
): NewPosition => {
  const columns = pickPositionColumns({...input, frozen: 0})
  return {kind, ...columns, ...derivePositionColumns(columns), abolishedOn: null, changedAt: now}
}

/** A level in words, or a range from the lower to the higher one. */
export function formatLevelRange({
  levelLow,
  levelHigh,
}: Pick<PositionColumns, 'levelLow' | 'levelHigh'>): string | null {
  if (levelLow === null || levelHigh === null || levelLow === levelHigh) return levelLow ?? levelHigh
  return `${levelLow}/${levelHigh}`
}

const readers = ['governor', 'deputy-governor', 'head-of-office', 'unit-head', 'chief-auditor', 'auditor'] as const

/**
 * Defines the permissions on positions. A user who may see a unit may read its positions. HR staff who maintain a
 * unit's personnel files may also edit its positions.
 */
export const positionAbilities: DefineAbilities = ({actor, allow, has, units}) => {
  if (actor.kind === 'nobody') return
  if (actor.kind !== 'account') {
    allow(['read', 'edit'], 'Position')
    return allow('read', 'PositionImport')
  }
  if (has(...personnelRegisterRoles)) {
    allow(['read', 'edit'], 'Position', {unitId: {$in: units(...personnelRegisterRoles)}})
    if (actor.accountId) allow('read', 'PositionImport', {accountId: actor.accountId})
  }
  if (has(...readers)) allow('read', 'Position', {unitId: {$in: units(...readers)}})
}
