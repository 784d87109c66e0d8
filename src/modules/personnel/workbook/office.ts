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
 * Finds the office whose saved import choices apply to the user. The command line and the administrator maintain no
 * unit, so they use the province's.
 */
export async function findUploaderOffice(db: Reader, actor: Actor): Promise<ImportScope> {
  const [firstEditable] = listHrManagedUnitIds(actor).sort()
  return {
    area: 'personnel',
    unitId: firstEditable ?? (await allUnits(db)).find(({kind}) => kind === 'province')?.id ?? null,
  }
}
