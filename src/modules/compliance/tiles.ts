import type {Ability, Deps, Module} from '#core'
import type {Tile} from '#services/tasks'
import {withQuery} from '#web'
import {anyExceptionOn, exceptedAmong} from './follow-up/follow-up.store.ts'
import {countOf, knownCounts} from './result-counts.store.ts'
import {listResults} from './result-list.store.ts'
import {filterOf, mostCounted} from './result-list.ts'
import {mayKnowResults} from './rule-subject.ts'
import {visibleResults} from './visible-results.store.ts'
import {onlyWatches, worksHere} from './works-here.ts'

const tileOutcomes = ['breached', 'undecided'] as const

/** The tiles on the home page. */
export const tiles: NonNullable<Module['tiles']> = async (deps, {actor, ability}) => {
  if (!worksHere(actor) || !mayKnowResults(deps.modules, ability)) return []
  const counts = await knownCounts(deps.db, deps, ability, tileOutcomes)
  const shown = [
    ['breached', countOf(counts, {outcome: 'breached', missed: 'no'}), 'breached'],
    ['missed', countOf(counts, {missed: 'yes'}), 'due'],
    ['undecided', countOf(counts, {outcome: 'undecided'}), 'neutral'],
  ] as const
  const counted = shown.flatMap(([name, count, tone]): Tile[] => {
    // it is worth saying that nothing is breached, but not that nothing is missed or undecided
    if (name !== 'breached' && count === 0) return []
    const href = withQuery('/compliance/results', filterOf(name))
    if (name === 'undecided' || (count > 0 && !onlyWatches(actor)))
      return [{label: {key: `compliance.tile.${name}`}, count, href, tone}]
    return [{label: {key: `compliance.tile.${name}Figure`}, count, href, tone: count > 0 ? 'info' : 'neutral'}]
  })
  const hasBreaches = countOf(counts, {outcome: 'breached'}) > 0
  return hasBreaches && ability.can('read', 'Check') ? [...counted, ...(await exceptedTile(deps, ability))] : counted
}

/** Those who oversee the checks see how many of the breaches are excepted. */
async function exceptedTile(deps: Deps, ability: Ability): Promise<Tile[]> {
  const today = deps.clock.today()
  if (!(await anyExceptionOn(deps.db, today))) return []
  const excepted = exceptedAmong(visibleResults(deps.db, deps, ability), today)
  const {length: count} = await listResults(deps.db, excepted, {outcome: 'breached'}, {from: null, limit: mostCounted})
  const href = '/compliance/results?outcome=breached&excepted=yes'
  return count > 0 ? [{label: {key: 'resultFollowUp.excepted'}, count, href, tone: 'info'}] : []
}
