// Shared by the imports of existing plan items and findings. Like the import of units, each imports either all rows or
// none.
import type {Reader} from '#core'
import type {Column} from '#lib/tables'
import {buildUnitColumnAllowedValues, loadImportUnits} from '#modules/personnel'
import {buildUniverseImportDefinition} from '../planning/universe/universe-reading.ts'

export const maxAuditImportRows = 500

/**
 * Loads the definition of the agency column, which is the same as in the import of the audit universe. `withClosed`
 * also accepts a closed agency, unless an open agency has taken its name.
 */
export async function loadAgencyImportColumn(db: Reader, {withClosed = false} = {}): Promise<Column[]> {
  const all = await loadImportUnits(db)
  const openNames = new Set(all.flatMap(({name, abbreviation, barred}) => (barred ? [] : [name, abbreviation ?? name])))
  const units = all.map(({barred, ...unit}) => {
    const isTaken = openNames.has(unit.name) || openNames.has(unit.abbreviation ?? unit.name)
    return barred && (!withClosed || isTaken) ? {...unit, barred} : unit
  })
  return buildUniverseImportDefinition(buildUnitColumnAllowedValues(units).unit).columns.filter(
    ({field}) => field === 'agencyId',
  )
}
