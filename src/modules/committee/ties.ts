// The ID lists that committee permissions use: the items hidden from a recused user, and the items that a chair manages
// in place of the secretary.

import {type ActorAccessListLoader, type ActorLinks, hasRole} from '#core'
import {pluckIds} from '#lib'
import {
  listActorCommitteeSeats,
  listFollowedUpItemIds,
  listFollowedUpProjectIds,
  listItemsManagedByChair,
  listRecusedAgendaItemIds,
  listSecretItemsFromPaperMinutes,
  withFollowUpItemIds,
} from './ties.store.ts'

declare module '#core' {
  interface ActorLinkedRecordIds {
    'committee.barred-items': string[]
    'committee.barred-origins': string[]
    'committee.barred-projects': string[]
    'committee.entrusted-items': string[]
    'committee.entrusted-meetings': string[]
    'committee.secret-copies': string[]
  }
}

export const inaccessibleAgendaItemsKey = 'committee.barred-items'
export const itemsWithHiddenFollowUpKey = 'committee.barred-origins'
export const inaccessibleProjectsKey = 'committee.barred-projects'
export const chairManagedItemsKey = 'committee.entrusted-items'
export const chairManagedMeetingsKey = 'committee.entrusted-meetings'
export const secretItemsFromPaperMinutesKey = 'committee.secret-copies'

/**
 * Loads the record IDs needed to build a committee member's or secretary's permissions. Some records are hidden because
 * the user is recused, whatever other roles the user has. Others are managed by the user as chair, because the
 * secretary is recused.
 */
export const loadCommitteeAccessLists: ActorAccessListLoader = async (db, actor, day): Promise<ActorLinks> => {
  if (!hasRole(actor, 'committee-member', 'committee-secretary')) return {}
  const seats = await listActorCommitteeSeats(db, actor)
  const committeeIds = actor.grants.flatMap(({role, scopeId}) =>
    role === 'committee-member' && scopeId ? [scopeId] : [],
  )
  const [barred, entrusted, secret] = await Promise.all([
    listRecusedAgendaItemIds(db, actor, seats, day),
    hasRole(actor, 'committee-member') ? listItemsManagedByChair(db, seats) : [],
    committeeIds.length > 0 ? listSecretItemsFromPaperMinutes(db, {committeeIds}) : [],
  ])
  return {
    [inaccessibleAgendaItemsKey]: await withFollowUpItemIds(db, barred),
    [itemsWithHiddenFollowUpKey]: await listFollowedUpItemIds(db, barred),
    [inaccessibleProjectsKey]: await listFollowedUpProjectIds(db, barred),
    [secretItemsFromPaperMinutesKey]: await withFollowUpItemIds(db, pluckIds(secret)),
    [chairManagedItemsKey]: pluckIds(entrusted),
    [chairManagedMeetingsKey]: [...new Set(entrusted.map(({meetingId}) => meetingId))],
  }
}
