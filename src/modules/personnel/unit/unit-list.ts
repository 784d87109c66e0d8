// Reads the list of units, with the number of staff in each.
import type {Ability, Deps} from '#core'
import {sumCounts} from '#lib'
import {type Day, textMatchesWords} from '#thai'
import {loadEnteredOfficialCounts} from '../official/entered.store.ts'
import {resolveOfficialScope} from '../official/list/list.ts'
import {isDepartedStatus} from '../official/official-status.ts'
import {allUnits, listUnitsOnDate} from './unit.store.ts'
import type {Unit} from './unit.ts'

/** Counts the serving staff of each unit whose people the user may see. Returns null if there is no such unit. */
export async function countVisibleStaff({db, clock}: Deps, ability: Ability): Promise<Map<string, number> | null> {
  const {units} = resolveOfficialScope(ability, 'read')
  if (units?.length === 0) return null
  const {byUnit} = await loadEnteredOfficialCounts(db, clock.today())
  const seen = units ?? (await allUnits(db)).map(({id}) => id)
  return new Map(
    seen.map((id) => {
      const inService = (byUnit.get(id) ?? []).filter(({status}) => !isDepartedStatus(status))
      return [id, sumCounts(inService.map(({officials}) => officials))]
    }),
  )
}

/** Loads the units that are open now, or were open on the day `on`. Staff are counted only for now. */
export async function loadOpenUnits(deps: Deps, ability: Ability, on: Day | null) {
  if (on !== null) return {units: await listUnitsOnDate(deps.db, on), people: null}
  const units = (await allUnits(deps.db)).filter(({closedOn}) => closedOn === null)
  return {units, people: await countVisibleStaff(deps, ability)}
}

export const matchesUnitSearch = ({name, abbreviation}: Unit, search: string): boolean =>
  search === '' || textMatchesWords(`${name} ${abbreviation ?? ''}`, search)
