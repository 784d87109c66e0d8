// What abilities need to know of somebody's dockets. Whatever changes one of these lists renews the abilities.
import type {TiesOf} from '../platform/slice.ts'
import {tiesOf} from './ties.store.ts'

/** The kinds of duty that he has in any docket. */
export const dutiesHeld = 'integrity.duties'
/** Papers for decision: those under way in dockets that he keeps, and all of the dockets that are closed to him. */
export const keptPapers = 'integrity.kept-papers'
export const barredPapers = 'integrity.barred-papers'

export const integrityTies: TiesOf = async (db, actor): Promise<Record<string, string[]>> => {
  if (actor.kind !== 'account') return {}
  const {duties, kept, barred} = await tiesOf(db, actor)
  return {[dutiesHeld]: duties, [keptPapers]: kept, [barredPapers]: barred}
}
