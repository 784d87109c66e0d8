// Loads the units for an import: the units to which the importing user may add officials, and each unit's name as
// written in a workbook.

import {type Ability, can, type Reader} from '#core'
import {allUnits} from '../unit/unit.store.ts'
import {buildUnitDirectory} from '../unit/unit-directory.ts'
import type {ImportUnit} from '../workbook/unit-lookup.ts'
import {toImportUnits} from '../workbook/unit-vocabulary.ts'
import type {WorkbookUnitNameLookup} from './import-row.ts'

export type ImportUnitLookup = {
  units: ImportUnit[]
  /** The ids of the open units to which the importing user may add officials. */
  within: ReadonlySet<string>
  officeOf(unitId: string): string | undefined
  namesOf: WorkbookUnitNameLookup
}

export async function loadImportUnitLookup(db: Reader, ability: Ability): Promise<ImportUnitLookup> {
  const directory = buildUnitDirectory(await allUnits(db))
  const units = toImportUnits(directory.values(), (unitId) => can(ability, 'create', 'Official', {unitId}))
  const officeOf = (unitId: string) => directory.get(unitId)?.officeId
  return {
    units,
    within: new Set(units.filter(({barred}) => !barred).map(({id}) => id)),
    officeOf,
    namesOf(unitId) {
      const unit = directory.get(unitId)
      if (!unit) return
      const office = directory.get(unit.officeId) ?? unit
      return {office: office.name, group: office === unit ? null : unit.name}
    },
  }
}
