// Names the lists from which a user's permissions on disciplinary cases are built, such as their case assignments and
// approval requests. Code that changes the contents of such a list must refresh the permissions.

import type {ActorAccessListLoader, ActorLinks} from '#core'
import {selectUserDocketAccessLists} from './actor-links.store.ts'

declare module '#core' {
  interface ActorLinkedRecordIds {
    'integrity.duties': string[]
    'integrity.lapsed-duties': string[]
    'integrity.kept-papers': string[]
    'integrity.barred-papers': string[]
  }
}

/**
 * The key in `ActorLinks` that lists the types of assignment, such as investigator, that the user has in any docket.
 */
export const docketAssignmentTypesKey = 'integrity.duties'
/**
 * The `ActorLinks` key for the user's docket assignments that have expired, but that the nightly job has not ended yet.
 */
export const expiredDocketAssignmentsKey = 'integrity.lapsed-duties'
/**
 * The keys of two lists of approval request IDs in `ActorLinks`. `managedDocketApprovalRequestsKey` lists the pending
 * and recently closed requests in dockets that the user manages. `deniedDocketApprovalRequestsKey` lists the requests that the user
 * must not see. These are all requests in dockets from which the user is barred, and the user's own requests in dockets
 * no longer assigned to them.
 */
export const managedDocketApprovalRequestsKey = 'integrity.kept-papers'
export const deniedDocketApprovalRequestsKey = 'integrity.barred-papers'

export const loadIntegrityActorLinks: ActorAccessListLoader = async (db, actor, day): Promise<ActorLinks> => {
  if (actor.kind !== 'account') return {}
  const {duties, lapsed, kept, barred} = await selectUserDocketAccessLists(db, actor, day)
  return {
    [docketAssignmentTypesKey]: duties,
    [expiredDocketAssignmentsKey]: lapsed,
    [managedDocketApprovalRequestsKey]: kept,
    [deniedDocketApprovalRequestsKey]: barred,
  }
}
