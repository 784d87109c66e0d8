// The per-user lists of docket assignments and approval requests from which permissions are built. Code that changes
// one of these lists must refresh the permissions.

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

/** The key of the list of assignment types that the user holds in any docket. */
export const docketAssignmentTypesKey = 'integrity.duties'
/** The key of the list of the user's expired assignments that the nightly job has not yet ended. */
export const expiredDocketDutiesKey = 'integrity.lapsed-duties'
/**
 * The key of the list of pending and recently closed approval requests in the dockets that the user manages.
 * `deniedRequestsKey`, below, is the key of the requests that the user must not see: those in dockets from which the
 * user is excluded, and those that the user submitted in a docket no longer assigned to them.
 */
export const managedDocketApprovalRequestsKey = 'integrity.kept-papers'
export const deniedRequestsKey = 'integrity.barred-papers'

export const loadIntegrityActorLinks: ActorAccessListLoader = async (db, actor, day): Promise<ActorLinks> => {
  if (actor.kind !== 'account') return {}
  const {duties, lapsed, kept, barred} = await selectUserDocketAccessLists(db, actor, day)
  return {
    [docketAssignmentTypesKey]: duties,
    [expiredDocketDutiesKey]: lapsed,
    [managedDocketApprovalRequestsKey]: kept,
    [deniedRequestsKey]: barred,
  }
}
