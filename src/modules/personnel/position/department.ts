// Groups units by department (กรม), within which position numbers are assigned. A unit records only its ministry, so
// its department is inferred from its name.
import {isSubunitWithinOffice, type Unit} from '../unit/unit.ts'

/**
 * Maps each unit id to a key shared by all units of one department. A group follows its office, and offices of one
 * ministry share a key if their names differ only in the place, such as the provincial and district ที่ทำการปกครอง.
 */
export function mapUnitsToDepartments(units: readonly Unit[]): Map<string, string> {
  const byId = new Map(units.map((unit) => [unit.id, unit]))
  const keyOf = (unit: Unit): string => {
    const above = isSubunitWithinOffice(unit) && byId.get(unit.parentId ?? '')
    if (above) return keyOf(above)
    if (unit.kind === 'province' || unit.kind === 'provincial-office') return 'province'
    return `${unit.ministry} ${unit.name.replace('ที่ว่าการ', 'ที่ทำการปกครอง').replace(/\s*(จังหวัด|อำเภอ).*/, '')}`
  }
  // The keys are short numbers, because an import keeps one for each of its rows.
  return new Map([...Map.groupBy(units, keyOf).values()].flatMap((some, at) => some.map(({id}) => [id, String(at)])))
}
