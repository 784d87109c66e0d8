// Finds officials who have the same post number in one department, whether or not the post is in the register.
import {sql} from 'kysely'
import type {Reader} from '#core'
import {leftServiceStatus} from '../official/official-status.ts'
import {allUnits} from '../unit/unit.store.ts'
import {mapUnitsToDepartments} from './department.ts'
import {categoryAndPositionNumberKey, listPositionNumberSpellings} from './position-link.ts'

/**
 * An official who has a position number. If the official is linked to a registered position, `unitId` is the unit that
 * owns the position. This may differ from the unit where the official works.
 */
export type PositionNumberHolder = {
  personnelType: string
  positionNumber: string | null
  positionId: string | null
  unitId: string
}

/** Builds a key that is equal for officials with the same department, staff category and position number. */
export const departmentPositionKey = (holder: PositionNumberHolder, departments: ReadonlyMap<string, string>): string =>
  `${departments.get(holder.unitId)} ${categoryAndPositionNumberKey(holder)}`

/**
 * Whether two officials with the same position number share a position. They do unless they are linked to different
 * registered positions.
 */
export const holdSamePosition = (
  one: Pick<PositionNumberHolder, 'positionId'>,
  other: Pick<PositionNumberHolder, 'positionId'>,
): boolean => one.positionId === null || other.positionId === null || one.positionId === other.positionId

const homeUnit = sql<string>`coalesce(${sql.ref('position.unitId')}, ${sql.ref('official.unitId')})`

const holders = (db: Reader) =>
  db
    .selectFrom('official')
    .leftJoin('position', 'position.id', 'official.positionId')
    .select(['official.id', 'nationalIdIndex', 'personnelType', 'positionNumber', 'positionId', homeUnit.as('unitId')])
    .where('status', '<>', leftServiceStatus)

/** Lists the serving officials who have a position number in these units. */
export const listPositionNumberHolders = (db: Reader, unitIds: string[]) =>
  holders(db).where('positionNumber', 'is not', null).where(homeUnit, 'in', unitIds).execute()

export async function isPositionNumberShared(
  db: Reader,
  official: {positionNumber: string | null; nationalIdIndex: string},
): Promise<boolean> {
  if (official.positionNumber === null) return false
  const all = await holders(db)
    .where('positionNumber', 'in', listPositionNumberSpellings(official.positionNumber))
    .execute()
  const own = all.find(({nationalIdIndex}) => nationalIdIndex === official.nationalIdIndex)
  if (!own || all.length === 1) return false
  const departments = mapUnitsToDepartments(await allUnits(db))
  return all.some(
    (other) =>
      other !== own &&
      departmentPositionKey(other, departments) === departmentPositionKey(own, departments) &&
      holdSamePosition(own, other),
  )
}
