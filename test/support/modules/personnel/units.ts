import {readFileSync} from 'node:fs'
import {type Deps, transact} from '#core'
import {parseUnitsCsv, seedUnits} from '#modules/personnel'
import {allUnits} from '#modules/personnel/unit/unit.store.ts'
import type {Unit} from '#modules/personnel/unit/unit.ts'
import {consoleCaller} from '../../console.ts'

export type SeededUnits = {units: Unit[]; named(name: string, parent?: string): Unit}

const shipped = new URL('../../../../src/modules/personnel/unit/units-mukdahan.csv', import.meta.url)

/**
 * Inserts the example province's units, or the units in the CSV text `table`. The returned `named` finds a unit by its
 * name and, optionally, its parent's name.
 */
export async function seedTestUnits(deps: Deps, table?: string): Promise<SeededUnits> {
  const caller = await consoleCaller(deps)
  const bytes = table === undefined ? readFileSync(shipped) : Buffer.from(table)
  await transact(deps, caller, (tx) => seedUnits(tx, parseUnitsCsv(bytes)))
  const units = await allUnits(deps.db)
  const named = (name: string, parent?: string) => {
    const above = parent === undefined ? undefined : units.find((unit) => unit.name === parent)?.id
    const found = units.filter((unit) => unit.name === name && (above === undefined || unit.parentId === above))
    if (found.length !== 1 || !found[0]) throw new Error(`${found.length} units called ${name}`)
    return found[0]
  }
  return {units, named}
}
