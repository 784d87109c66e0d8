import {readFileSync} from 'node:fs'
import {type Deps, transact} from '#core'
import {newId, once} from '#lib'
import {insertUnits} from '#modules/personnel/unit/unit.store.ts'
import type {Unit} from '#modules/personnel/unit/unit.ts'
import {parseUnitsCsv} from '#modules/personnel/unit/unit-table.ts'
import {consoleCaller} from '../../console.ts'

const file = new URL('../../../../src/modules/personnel/unit/units-mukdahan.csv', import.meta.url)
const rows = once(() => parseUnitsCsv(readFileSync(file)))

export type ExampleProvinceUnits = {units: Unit[]; id(name: string): string}

/** Adds the units of the example province to the register. `id` finds the first unit with a given name. */
export async function insertExampleUnits(deps: Deps): Promise<ExampleProvinceUnits> {
  const units: Unit[] = []
  for (const {name, abbreviation, parent, reportsTo, ministry, kind} of rows()) {
    const idOf = (wanted: string | null) => units.find((unit) => unit.name === wanted)?.id ?? null
    const id = newId()
    const parentId = idOf(parent)
    units.push({
      id,
      name,
      abbreviation,
      parentId,
      reportsToId: idOf(reportsTo) ?? parentId,
      provinceId: units[0]?.id ?? id,
      ministry,
      kind,
      openedOn: null,
      closedOn: null,
      version: 1,
    })
  }
  await transact(deps, await consoleCaller(deps), async (tx) => {
    await insertUnits(tx.db, units, tx.now)
    tx.record({type: 'test.units.made', subject: 'Unit', subjectId: units[0]?.id ?? ''})
  })
  return {units, id: (name) => units.find((unit) => unit.name === name)?.id ?? ''}
}
