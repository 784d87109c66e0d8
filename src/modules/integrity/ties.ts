// The per-user lists of docket assignments and approval requests from which permissions are built. Code that changes
// one of these lists must refresh the permissions.

import type {Ties, TiesOf} from '#core'
import {tiesOf} from './ties.store.ts'

declare module '#core' {
  interface TieLists {
    'integrity.duties': string[]
    'integrity.lapsed-duties': string[]
    'integrity.kept-papers': string[]
    'integrity.barred-papers': string[]
  }
}

/** The key of the list of assignment types that the user holds in any docket. */
export const dutiesHeld = 'integrity.duties'
/** The key of the list of the user's expired assignments that the nightly job has not yet ended. */
export const lapsedDuties = 'integrity.lapsed-duties'
/**
 * The keys of two lists of approval requests. The first holds the pending and recently ended requests in dockets that
 * the user manages. The second holds the denied requests: all those in dockets from which the user is excluded, and
 * those that the user submitted in a docket no longer assigned to them.
 */
export const ownDecisionsTie = 'integrity.kept-papers'
export const barredDecisionsTie = 'integrity.barred-papers'

export const integrityTies: TiesOf = async (db, actor, day): Promise<Ties> => {
  if (actor.kind !== 'account') return {}
  const {duties, lapsed, kept, barred} = await tiesOf(db, actor, day)
  return {[dutiesHeld]: duties, [lapsedDuties]: lapsed, [ownDecisionsTie]: kept, [barredDecisionsTie]: barred}
}
