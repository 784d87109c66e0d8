// Marks the user who has left the service for good. See `isFormerOfficial`.
import type {Abilities, ActorAccessListLoader, DefineAbilities} from '#core'
import {loadServiceTimeline} from './departure.store.ts'
import {hasLeftPermanently} from './departure.ts'

declare module '#core' {
  interface ActorLinkedRecordIds {
    'personnel.departed': string[]
  }
}

export const loadOwnDeparture: ActorAccessListLoader = async (db, {officialId}, day) =>
  officialId !== null && hasLeftPermanently(await loadServiceTimeline(db, officialId, 'recorded'), day)
    ? {'personnel.departed': [officialId]}
    : {}

/**
 * Whether the user has left the service for good, for use in permission rules. A former official's own records are
 * read-only, apart from the exceptions in docs/reference/handover.md.
 */
export const hasActorLeft = (tied: Abilities['tied']): boolean => tied('personnel.departed').length > 0

export const ownDepartureAbilities: DefineAbilities = ({allow, tied}) => {
  if (hasActorLeft(tied)) allow('read', 'OwnDeparture')
}
