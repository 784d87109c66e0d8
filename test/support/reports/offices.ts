import type {Deps} from '#core'
import type {Day} from '#thai'

/**
 * Returns a function that gives the office of a unit: the unit itself, or for a work group the office above it, today
 * or on a day.
 */
export async function readOfficeIds(db: Deps['db']) {
  const units = await db.selectFrom('unit').select(['id', 'kind', 'parentId']).execute()
  const byId = new Map(units.map((unit) => [unit.id, unit]))
  const inForce = db.selectFrom('unitState').selectAll().where('supersededAt', 'is', null)
  const states = Map.groupBy(await inForce.orderBy('validFrom').orderBy('id').execute(), ({unitId}) => unitId)
  return function officeOf(id: string | null, day?: Day): string | null {
    const own = day === undefined ? [] : (states.get(id ?? '') ?? [])
    const unit = own.findLast(({validFrom}) => (validFrom ?? '') <= (day ?? '')) ?? own[0] ?? byId.get(id ?? '')
    return unit?.parentId && ['group', 'audit-unit'].includes(unit.kind) ? officeOf(unit.parentId, day) : id
  }
}
