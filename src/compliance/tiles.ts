import type {Slice, Tile} from '../platform/slice.ts'
import {mayKnowResults} from './judged.ts'
import {countOf, knownCounts} from './result-counts.store.ts'
import {addressOf} from './result-list.ts'
import {worksHere} from './works-here.ts'

const told = ['breached', 'undecided'] as const

/** The tiles on the home page. */
export const tiles: NonNullable<Slice['tiles']> = async (parts, {actor, ability}) => {
  if (!worksHere(actor) || !mayKnowResults(parts.slices, ability)) return []
  const counts = await knownCounts(parts.db, parts, ability, told)
  return told.flatMap((outcome): Tile[] => {
    const count = countOf(counts, {outcome})
    // it is worth saying that nothing is breached, but not that nothing is undecided
    if (outcome === 'undecided' && count === 0) return []
    const tone = outcome === 'breached' && count > 0 ? 'breached' : 'neutral'
    const href = addressOf('/compliance/results', [['outcome', outcome]])
    return [{label: {key: `compliance.tile.${outcome}`}, count, href, tone}]
  })
}
