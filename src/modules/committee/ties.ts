// The ID lists that committee permissions use: the items hidden from a recused user, and the items that a chair manages
// in place of the secretary.

import {hasRole, type Ties, type TiesOf} from '#core'
import {idsOf} from '#lib'
import {
  itemsBarred,
  itemsEntrusted,
  itemsFollowedUpBy,
  projectsFollowedUpBy,
  seatsOfActor,
  secretCopiesOf,
  withFollowUps,
} from './ties.store.ts'

declare module '#core' {
  interface TieLists {
    'committee.barred-items': string[]
    'committee.barred-origins': string[]
    'committee.barred-projects': string[]
    'committee.entrusted-items': string[]
    'committee.entrusted-meetings': string[]
    'committee.secret-copies': string[]
  }
}

export const barredItems = 'committee.barred-items'
export const barredOrigins = 'committee.barred-origins'
export const barredProjects = 'committee.barred-projects'
export const entrustedItems = 'committee.entrusted-items'
export const entrustedMeetings = 'committee.entrusted-meetings'
export const secretCopies = 'committee.secret-copies'

/**
 * Loads the lists of barred and entrusted records for a member or secretary. Barred items stay hidden whatever other
 * roles the user has.
 */
export const committeeTies: TiesOf = async (db, actor): Promise<Ties> => {
  if (!hasRole(actor, 'committee-member', 'committee-secretary')) return {}
  const seats = await seatsOfActor(db, actor)
  const committeeIds = actor.grants.flatMap(({role, scopeId}) =>
    role === 'committee-member' && scopeId ? [scopeId] : [],
  )
  const [barred, entrusted, secret] = await Promise.all([
    itemsBarred(db, actor, seats),
    hasRole(actor, 'committee-member') ? itemsEntrusted(db, seats) : [],
    committeeIds.length > 0 ? secretCopiesOf(db, {committeeIds}) : [],
  ])
  return {
    [barredItems]: await withFollowUps(db, barred),
    [barredOrigins]: await itemsFollowedUpBy(db, barred),
    [barredProjects]: await projectsFollowedUpBy(db, barred),
    [secretCopies]: await withFollowUps(db, idsOf(secret)),
    [entrustedItems]: idsOf(entrusted),
    [entrustedMeetings]: [...new Set(entrusted.map(({meetingId}) => meetingId))],
  }
}
