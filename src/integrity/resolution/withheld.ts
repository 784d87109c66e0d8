// A bar on a docket closes its offers, items and resolutions too, from the moment it is set and whatever the meeting
// recorded.
import type {DefineAbilities} from '../../platform/access/ability.ts'
import {hasRole} from '../../platform/access/actor.ts'
import type {TiesOf} from '../../platform/slice.ts'
import {barredMatters} from './resolution.store.ts'

const [barredOffers, barredItems] = ['integrity.barred-offers', 'integrity.barred-items']

export const matterTies: TiesOf = async (db, actor): Promise<Record<string, string[]>> => {
  if (!actor.token && !hasRole(actor, 'committee-member', 'committee-secretary')) return {}
  const rows = await barredMatters(db, actor)
  return {[barredOffers]: rows.map(({offerId}) => offerId), [barredItems]: rows.flatMap(({itemId}) => itemId ?? [])}
}

export const matterAbilities: DefineAbilities = ({forbid, tied}) => {
  const [offers, items] = [tied(barredOffers), tied(barredItems)]
  if (offers.length > 0) forbid('place', 'AgendaOffer', {id: {$in: offers}})
  if (items.length === 0) return
  forbid(['read', 'keep', 'hear'], 'AgendaItem', {id: {$in: items}})
  forbid(['read', 'keep'], 'Resolution', {itemId: {$in: items}})
}
