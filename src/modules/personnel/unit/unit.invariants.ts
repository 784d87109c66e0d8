import {defineInvariant, type Violation} from '#core'
import {allUnits} from './unit.store.ts'
import {isUnitNameTaken, type Unit} from './unit.ts'
import {listClosedUnitsOfOfficials, loadUnitClosureBlockers} from './unit-closure.store.ts'

type UnitInTree = Unit & {
  units: readonly Unit[]
  /** What a closed unit still has. */
  inside?: {people: number; posts: number; units: readonly Unit[]} | undefined
}

/** The events that can return an official to a unit without naming the unit. */
const returningEvents = ['personnel.official.corrected', 'personnel.official.import-reversed']

/** Open units under one parent have different names, and a closed unit is empty. */
export const unitTree = defineInvariant({
  name: 'personnel.unit',
  record: 'Unit',
  table: 'unit',
  correctedBy: 'rename',
  touchedBy: {
    hears: ['Official'],
    ids: (db, events) =>
      listClosedUnitsOfOfficials(
        db,
        events.filter(({type}) => returningEvents.includes(type)),
      ),
  },
  async load(db, ids) {
    const units = await allUnits(db)
    return Array.fromAsync(
      units.filter(({id}) => ids.includes(id)),
      async (unit) => ({
        ...unit,
        units,
        inside: unit.closedOn === null ? undefined : await loadUnitClosureBlockers(db, unit, units),
      }),
    )
  },
  check(unit: UnitInTree): Violation[] {
    const {name, closedOn, units, inside} = unit
    if (closedOn === null && isUnitNameTaken(units, unit))
      return [{field: ['name', 'parentId', 'intoId'], message: {key: 'personnel.unit.nameTaken', values: {name}}}]
    if (!inside) return []
    const values = {people: inside.people, posts: inside.posts, units: inside.units.length}
    const size = values.people + values.posts + values.units
    return size > 0 ? [{size, message: {key: 'personnel.unit.notEmpty', values}}] : []
  },
})
