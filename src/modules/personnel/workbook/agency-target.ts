import type {Reader} from '#core'
import {type Target, wordKey} from '#lib/tables'
import {isGroup} from '../unit/unit.ts'
import {unitDirectory} from '../unit/unit-directory.ts'
import {type Unit, unitLookup} from './unit-lookup.ts'
import {unitsFor} from './unit-words.ts'

/** The minimum length of an office name to look for, because a shorter name could occur inside any word. */
const minNameLength = 5

/**
 * Describes the office that an uploaded table should concern, with its own names and those of the other offices.
 * Returns undefined for a province, whose tables cover all offices.
 */
export async function agencyTarget(db: Reader, unitId: string): Promise<Target['agency']> {
  const units = unitsFor((await unitDirectory(db)).values(), () => true)
  const lookup = unitLookup(units)
  const unit = lookup.byId.get(unitId)
  const office = unit && lookup.officeOf(unit)
  if (!office || office.parentId === null) return undefined
  const namesOf = (each: Unit) =>
    [...lookup.namesOf(each), wordKey(each.abbreviation ?? '')].filter(({length}) => length >= minNameLength)
  const others = units.filter((each) => each !== office && each.parentId !== null && !isGroup(each))
  return {name: office.name, own: namesOf(office), others: others.flatMap(namesOf)}
}
