import {type Ability, can, type Reader} from '#core'
import {leftServiceStatus} from '../official/official-status.ts'
import {allUnits} from '../unit/unit.store.ts'
import {isSubunitWithinOffice} from '../unit/unit.ts'
import {unitDirectory} from '../unit/unit-directory.ts'
import {mapUnitsToDepartments, proposeDepartment} from './department.ts'

const withoutPost = (db: Reader) =>
  db
    .selectFrom('official')
    .where('positionId', 'is', null)
    .where('positionNumber', 'is not', null)
    // Seconded officials are excluded, because their position belongs to their home office.
    .where('status', 'not in', [leftServiceStatus, 'ช่วยราชการ'])

/**
 * Builds a query that finds a position only once the register covers every unit whose staff have position numbers.
 * Single officials may still lack a position, for example because two files have the same number.
 */
export const selectPositionOfCompleteRegister = (db: Reader) =>
  db
    .selectFrom('position')
    .select('position.id')
    .where(({not, exists}) =>
      not(
        exists(
          withoutPost(db)
            .select('official.id')
            .where('official.unitId', 'not in', db.selectFrom('position as held').select('held.unitId')),
        ),
      ),
    )

/**
 * Counts the officials whose position number is missing from the position register, in the units whose positions the
 * user may edit.
 */
export async function countUnregisteredPositions(db: Reader, ability: Ability): Promise<number> {
  const units = await withoutPost(db)
    .select(({fn}) => ['unitId', fn.countAll<number>().as('count')])
    .groupBy('unitId')
    .execute()
  return units.reduce((sum, {unitId, count}) => sum + (can(ability, 'edit', 'Position', {unitId}) ? +count : 0), 0)
}

/**
 * Finds the officials whose position number is missing from the position register, and groups them by department. Each
 * group includes the department's first office. It also includes the department's name, if a registered position states
 * it or the office is a standard one.
 */
export async function groupUnregisteredPositions(db: Reader, ability: Ability) {
  const officials = await withoutPost(db)
    .select(['unitId', 'personnelType', 'positionNumber', 'positionTitle', 'positionType', 'positionLevel'])
    .orderBy('id')
    .execute()
  const keys = mapUnitsToDepartments(await allUnits(db))
  const posts = await db.selectFrom('position').select(['unitId', 'department']).distinct().execute()
  const editable = officials.filter(({unitId}) => can(ability, 'edit', 'Position', {unitId}))
  const staff = Map.groupBy(editable, ({unitId}) => keys.get(unitId))
  const units = [...(await unitDirectory(db)).values()].filter(({kind}) => kind !== 'province')
  return [...Map.groupBy(units, ({id}) => keys.get(id))].flatMap(([key, own]) => {
    const office = own.find((unit) => !isSubunitWithinOffice(unit)) ?? own[0]
    const name = posts.find(({unitId}) => keys.get(unitId) === key)?.department ?? null
    const people = staff.get(key)
    return office && people ? [{office, name: name ?? proposeDepartment(office), people}] : []
  })
}
