// Finds officials who have the same post number in one department, whether or not the post is in the register.
import {sql} from 'kysely'
import type {Reader} from '#core'
import {pluckIds} from '#lib'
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

/** Finds those who would share their position number with somebody else, once all have the new values in `moved`. */
export async function findSharingOfficialIds(db: Reader, moved: readonly (PositionNumberHolder & {id: string})[]) {
  const numbered = moved.filter(({positionNumber}) => positionNumber !== null)
  if (numbered.length === 0) return new Set<string>()
  const departments = mapUnitsToDepartments(await allUnits(db))
  const wanted = new Set(numbered.map(({unitId}) => departments.get(unitId)))
  const unitIds = [...departments.keys()].filter((id) => wanted.has(departments.get(id)))
  const movedIds = new Set(pluckIds(moved))
  const staying = (await listPositionNumberHolders(db, unitIds)).filter(({id}) => !movedIds.has(id))
  const byKey = Map.groupBy([...numbered, ...staying], (holder) => departmentPositionKey(holder, departments))
  const isSharing = (own: PositionNumberHolder) =>
    byKey.get(departmentPositionKey(own, departments))?.some((other) => other !== own && holdSamePosition(own, other))
  return new Set(pluckIds(numbered.filter(isSharing)))
}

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
