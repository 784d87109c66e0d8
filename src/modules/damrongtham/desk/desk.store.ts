import {sql} from 'kysely'
import {type Ability, cachedQuery, type Reader, visible, withoutIndex} from '#core'
import {cacheFor} from '#lib'
import {mattersFor} from '../list/list.store.ts'
import {type MatterState, matterSubject, openStates} from '../matter/matter.ts'

/** The states in which the next step is the centre's own. */
export const awaiting = ['new', 'answered', 'checked', 'ours'] as const

const mostShown = 10

export const countsQuery = (db: Reader, ability: Ability) =>
  db
    .selectFrom('matter')
    .select(['state', sql<number>`count(*)`.as('count'), sql<number>`count(*) - count(district)`.as('unplaced')])
    .select(sql<number>`count(*) - count(concern_asked_on)`.as('unasked'))
    .where('state', 'in', openStates)
    .where(withoutIndex(visible(ability, 'read', matterSubject, 'matter')))
    .groupBy('state')

/**
 * Selects the first matters with a status for the desk page: urgent ones first, then those that have waited longest.
 */
export const firstQuery = (db: Reader, ability: Ability, state: MatterState) =>
  mattersFor(db, ability)
    .where('state', '=', state)
    .orderBy('urgent', 'desc')
    .orderBy('receivedOn')
    .orderBy('id')
    .limit(sql.lit(mostShown))

const queriesFor = (ability: Ability) => ({
  counts: cachedQuery((db) => countsQuery(db, ability)),
  first: cachedQuery((db, {state}: {state: MatterState}) => firstQuery(db, ability, state)),
})
const cache = cacheFor<Ability, ReturnType<typeof queriesFor>>(1)

export async function waiting(db: Reader, ability: Ability) {
  const ask = cache(ability, '', () => queriesFor(ability))
  const [counts, first] = await Promise.all([
    ask.counts(db, {}),
    Promise.all(awaiting.map(async (state) => ({state, rows: await ask.first(db, {state})}))),
  ])
  return {counts, first}
}
