// The office whose answers hold for the tables of the register that somebody sends.
import type {Actor, Reader} from '#core'
import type {Office} from '#services/imports'
import {registrars} from '../abilities.ts'
import {allUnits} from '../unit/unit.store.ts'

/** The units whose people the actor keeps. */
export const editableUnits = ({grants}: Actor): string[] => [
  ...new Set(
    grants.flatMap(({role, scopeKind, scopeId}) =>
      scopeKind === 'unit' && scopeId !== null && registrars.some((each) => each === role) ? scopeId : [],
    ),
  ),
]

/** The console and the administrator keep nobody, and speak for the province. */
export async function officeOfSender(db: Reader, actor: Actor): Promise<Office> {
  const [firstEditable] = editableUnits(actor).sort()
  return {
    area: 'personnel',
    unitId: firstEditable ?? (await allUnits(db)).find(({kind}) => kind === 'province')?.id ?? null,
  }
}
