import type {Reader} from '#core'
import {listChangedUnitStates} from '../unit/unit.store.ts'
import {unitDirectory} from '../unit/unit-directory.ts'
import type {ImportUnit} from './unit-lookup.ts'
import {toImportUnits} from './unit-vocabulary.ts'

/** Loads all units for an import, with the former names under which an older file lists them. */
export async function loadImportUnits(
  db: Reader,
  mayUse: (unitId: string) => boolean = () => true,
): Promise<ImportUnit[]> {
  const history = Map.groupBy(await listChangedUnitStates(db), ({unitId}) => unitId)
  return toImportUnits((await unitDirectory(db)).values(), mayUse).map((unit) => ({
    ...unit,
    formerNames: history.get(unit.id)?.map(({name}) => name) ?? [],
  }))
}
