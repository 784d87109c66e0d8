// What abilities need to know of somebody's dockets. Whatever changes one of these lists renews the abilities.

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

/** The kinds of duty that he has in any docket. */
export const dutiesHeld = 'integrity.duties'
/** His duties that are over, until the nightly job ends them. */
export const lapsedDuties = 'integrity.lapsed-duties'
/**
 * Papers for decision: those under way or just ended in dockets that he keeps; all of the dockets that are closed to him, with those
 * that he proposed in a docket that is no longer his.
 */
export const ownDecisionsTie = 'integrity.kept-papers'
export const barredDecisionsTie = 'integrity.barred-papers'

export const integrityTies: TiesOf = async (db, actor, day): Promise<Ties> => {
  if (actor.kind !== 'account') return {}
  const {duties, lapsed, kept, barred} = await tiesOf(db, actor, day)
  return {[dutiesHeld]: duties, [lapsedDuties]: lapsed, [ownDecisionsTie]: kept, [barredDecisionsTie]: barred}
}
