// Shared by the imports of existing plan items and findings. Like the import of units, each imports either all rows or
// none.
import type {Reader} from '#core'
import type {Column} from '#lib/tables'
import {buildUnitColumnAllowedValues, toImportUnits, unitDirectory} from '#modules/personnel'
import {buildUniverseImportDefinition} from '../planning/universe/universe-reading.ts'

export const maxAuditImportRows = 500

/** Loads the definition of the agency column, which is the same as in the import of the audit universe. */
export async function loadAgencyImportColumn(db: Reader): Promise<Column[]> {
  const units = toImportUnits((await unitDirectory(db)).values(), () => true)
  return buildUniverseImportDefinition(buildUnitColumnAllowedValues(units).unit).columns.filter(
    ({field}) => field === 'agencyId',
  )
}
