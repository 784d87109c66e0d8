// Determines which office's saved import choices apply to a personnel table that a user uploads.
import type {Actor, Reader} from '#core'
import type {ImportScope} from '#services/imports'
import {personnelRegisterRoles} from '../abilities.ts'
import {allUnits} from '../unit/unit.store.ts'

/** Lists the ids of the units over which the user has a registrar role. */
export const listHrManagedUnitIds = ({grants}: Actor): string[] => [
  ...new Set(
    grants.flatMap(({role, scopeKind, scopeId}) =>
      scopeKind === 'unit' && scopeId !== null && personnelRegisterRoles.some((each) => each === role) ? scopeId : [],
    ),
  ),
]

/**
 * Import choices are saved per office, and this finds the office for the uploading user. The command line and the
 * administrator manage no unit, so they use the choices saved for the province.
 */
export async function findUploaderOffice(db: Reader, actor: Actor): Promise<ImportScope> {
  const [firstEditable] = listHrManagedUnitIds(actor).sort()
  return {
    area: 'personnel',
    unitId: firstEditable ?? (await allUnits(db)).find(({kind}) => kind === 'province')?.id ?? null,
  }
}
