// Groups units by department (กรม), within which position numbers are assigned. A unit records only its ministry, so
// its department is inferred from its name.
import {isSubunitWithinOffice, type Unit} from '../unit/unit.ts'

/**
 * Maps each unit ID to a key that identifies its government department. A work group gets the key of its parent office.
 * Offices of one ministry share a key if their names differ only in the place name, such as the provincial and district
 * administration offices (ที่ทำการปกครอง).
 */
export function mapUnitsToDepartments(units: readonly Unit[]): Map<string, string> {
  const byId = new Map(units.map((unit) => [unit.id, unit]))
  const keyOf = (unit: Unit): string => {
    const above = isSubunitWithinOffice(unit) && byId.get(unit.parentId ?? '')
    if (above) return keyOf(above)
    if (unit.kind === 'province' || unit.kind === 'provincial-office') return 'province'
    return `${unit.ministry} ${unit.name.replace('ที่ว่าการ', 'ที่ทำการปกครอง').replace(/\s*(จังหวัด|อำเภอ).*/, '')}`
  }
  // Identify each department by a short number instead of its name. This saves memory, because an import holds a
  // department key for every row.
  return new Map([...Map.groupBy(units, keyOf).values()].flatMap((some, at) => some.map(({id}) => [id, String(at)])))
}
