import type {Deps} from '#core'

/** Returns a function that gives the office of a unit: the unit itself, or for a work group the office above it. */
export async function readOfficeIds(db: Deps['db']) {
  const units = await db.selectFrom('unit').select(['id', 'kind', 'parentId']).execute()
  const byId = new Map(units.map((unit) => [unit.id, unit]))
  return function officeOf(id: string | null): string | null {
    const unit = byId.get(id ?? '')
    return unit?.parentId && ['group', 'audit-unit'].includes(unit.kind) ? officeOf(unit.parentId) : id
  }
}
