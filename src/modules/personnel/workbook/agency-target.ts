import type {Reader} from '#core'
import {type ImportTarget, normaliseForMatching} from '#lib/tables'
import {isSubunitWithinOffice} from '../unit/unit.ts'
import {unitDirectory} from '../unit/unit-directory.ts'
import {createUnitLookup, type ImportUnit} from './unit-lookup.ts'
import {toImportUnits} from './unit-vocabulary.ts'

/** The minimum length of an office name to look for, because a shorter name could occur inside any word. */
const minNameLength = 5

/**
 * Describes the office that an uploaded table should concern, with its own names and those of the other offices.
 * Returns undefined for a province, whose tables cover all offices.
 */
export async function loadExpectedImportAgency(db: Reader, unitId: string): Promise<ImportTarget['agency']> {
  const units = toImportUnits((await unitDirectory(db)).values(), () => true)
  const lookup = createUnitLookup(units)
  const unit = lookup.byId.get(unitId)
  const office = unit && lookup.officeOf(unit)
  if (!office || office.parentId === null) return undefined
  const namesOf = (each: ImportUnit) =>
    [...lookup.namesOf(each), normaliseForMatching(each.abbreviation ?? '')].filter(
      ({length}) => length >= minNameLength,
    )
  const others = units.filter((each) => each !== office && each.parentId !== null && !isSubunitWithinOffice(each))
  return {name: office.name, own: namesOf(office), others: others.flatMap(namesOf)}
}
