// Which units count their posts together. A unit knows only its ministry, so the department (กรม) is told by its name.
import {isGroup, type Unit} from '../unit/unit.ts'

/**
 * By unit, a key that is the same within a department. A group goes with its office, and offices of one ministry go
 * together if their names differ only in the place: ที่ทำการปกครองจังหวัด… with every ที่ทำการปกครองอำเภอ….
 */
export function departmentsOf(units: readonly Unit[]): Map<string, string> {
  const byId = new Map(units.map((unit) => [unit.id, unit]))
  const keyOf = (unit: Unit): string => {
    const above = isGroup(unit) && byId.get(unit.parentId ?? '')
    if (above) return keyOf(above)
    if (unit.kind === 'province' || unit.kind === 'provincial-office') return 'province'
    return `${unit.ministry} ${unit.name.replace('ที่ว่าการ', 'ที่ทำการปกครอง').replace(/\s*(จังหวัด|อำเภอ).*/, '')}`
  }
  // short, because an import keeps one with each of its rows
  return new Map([...Map.groupBy(units, keyOf).values()].flatMap((some, at) => some.map(({id}) => [id, String(at)])))
}
