// Loads the units for an import: the units to which the importing user may add officials, and each unit's name as
// written in a workbook.

import {type Ability, can, type Reader} from '#core'
import {once} from '#lib'
import type {ColumnAllowedValues} from '#lib/tables'
import {allUnits} from '../unit/unit.store.ts'
import {buildUnitDirectory, type UnitDirectory} from '../unit/unit-directory.ts'
import {loadImportUnits} from '../workbook/import-units.store.ts'
import type {ImportUnit} from '../workbook/unit-lookup.ts'
import {buildUnitColumnAllowedValues} from '../workbook/unit-vocabulary.ts'
import type {WorkbookUnitNameLookup} from './import-row.ts'

export type ImportUnitLookup = {
  units: ImportUnit[]
  /** The ids of the open units to which the importing user may add officials. */
  within: ReadonlySet<string>
  officeOf(unitId: string): string | undefined
  namesOf: WorkbookUnitNameLookup
  /** Finds a work group of an office by its name. */
  readGroup: ColumnAllowedValues['read']
}

export async function loadImportUnitLookup(db: Reader, ability: Ability): Promise<ImportUnitLookup> {
  const directory = buildUnitDirectory(await allUnits(db))
  const units = await loadImportUnits(db, (unitId) => can(ability, 'create', 'Official', {unitId}))
  const officeOf = (unitId: string) => directory.get(unitId)?.officeId
  const groups = once(() => buildUnitColumnAllowedValues(units).group)
  return {
    units,
    within: new Set(units.filter(({barred}) => !barred).map(({id}) => id)),
    officeOf,
    namesOf: createWorkbookUnitNameLookup(directory),
    readGroup: (text, officeId) => groups().read(text, officeId),
  }
}

export const createWorkbookUnitNameLookup =
  (directory: UnitDirectory): WorkbookUnitNameLookup =>
  (unitId) => {
    const unit = directory.get(unitId)
    if (!unit) return
    const office = directory.get(unit.officeId) ?? unit
    return {office: office.name, group: office === unit ? null : unit.name}
  }
