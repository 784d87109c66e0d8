// A person who is excluded from a docket also cannot see the committee's proposals, agenda items and resolutions about
// it. This applies immediately, even if the meeting has not recorded a recusal for that person.
import {type ActorAccessListLoader, type ActorLinks, type DefineAbilities, hasRole} from '#core'
import {listExcludedAgendaItems} from './resolution.store.ts'

declare module '#core' {
  interface ActorLinkedRecordIds {
    'integrity.barred-offers': string[]
    'integrity.barred-items': string[]
  }
}

const barredOffers = 'integrity.barred-offers'
const barredItems = 'integrity.barred-items'

export const loadAgendaExclusions: ActorAccessListLoader = async (db, actor): Promise<ActorLinks> => {
  if (!actor.token && !hasRole(actor, 'committee-member', 'committee-secretary')) return {}
  const rows = await listExcludedAgendaItems(db, actor)
  return {[barredOffers]: rows.map(({offerId}) => offerId), [barredItems]: rows.flatMap(({itemId}) => itemId ?? [])}
}

export const agendaExclusionAbilities: DefineAbilities = ({forbid, tied}) => {
  const offers = tied(barredOffers)
  const items = tied(barredItems)
  if (offers.length > 0) forbid('place', 'AgendaOffer', {id: {$in: offers}})
  if (items.length === 0) return
  forbid(['read', 'edit', 'hear'], 'AgendaItem', {id: {$in: items}})
  forbid(['read', 'edit'], 'Resolution', {itemId: {$in: items}})
}
