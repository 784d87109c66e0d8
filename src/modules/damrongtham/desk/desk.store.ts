import {sql} from 'kysely'
import {type Ability, cachedQuery, preventIndexUse, type Reader, visible} from '#core'
import {createObjectCache} from '#lib'
import {selectVisibleMatters} from '../list/list.store.ts'
import {type MatterState, matterSubject, openMatterStates} from '../matter/matter.ts'

/** The statuses in which a matter is waiting for action by the centre's own staff. */
export const statesAwaitingCentre = ['new', 'answered', 'checked', 'ours'] as const

const maxShown = 10

export const openMatterCountsQuery = (db: Reader, ability: Ability) =>
  db
    .selectFrom('matter')
    .select(['state', sql<number>`count(*)`.as('count'), sql<number>`count(*) - count(district)`.as('unplaced')])
    .select(sql<number>`count(*) - count(concern_asked_on)`.as('unasked'))
    .where('state', 'in', openMatterStates)
    .where(preventIndexUse(visible(ability, 'read', matterSubject, 'matter')))
    .groupBy('state')

/**
 * Selects the first matters with a status for the desk page: urgent ones first, then those that have waited longest.
 */
export const priorityMattersQuery = (db: Reader, ability: Ability, state: MatterState) =>
  selectVisibleMatters(db, ability)
    .where('state', '=', state)
    .orderBy('urgent', 'desc')
    .orderBy('receivedOn')
    .orderBy('id')
    .limit(sql.lit(maxShown))

const queriesFor = (ability: Ability) => ({
  counts: cachedQuery((db) => openMatterCountsQuery(db, ability)),
  first: cachedQuery((db, {state}: {state: MatterState}) => priorityMattersQuery(db, ability, state)),
})
const cache = createObjectCache<Ability, ReturnType<typeof queriesFor>>(1)

export async function loadMatterQueueSummary(db: Reader, ability: Ability) {
  const ask = cache(ability, '', () => queriesFor(ability))
  const [counts, first] = await Promise.all([
    ask.counts(db, {}),
    Promise.all(statesAwaitingCentre.map(async (state) => ({state, rows: await ask.first(db, {state})}))),
  ])
  return {counts, first}
}
