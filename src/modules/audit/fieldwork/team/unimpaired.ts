import type {Reader, Tx} from '#core'
import {forbidden} from '#lib'
import type {Day} from '#thai'
import type {EngagementTable} from '../engagement/tables.ts'
import {listImpairments} from './impairment.store.ts'

/** Who acts and when, in a transaction or in the preview of one. */
export type ActingContext = Pick<Tx, 'actor' | 'ability' | 'today'> & {db: Reader}

/**
 * Checks that no impairment bars the actor from auditing the agency. A barred auditor, even the chief audit executive,
 * may not sign as preparer or reviewer.
 * @throws Refusal forbidden
 */
export async function assertAuditorIndependent(tx: ActingContext, engagement: EngagementTable): Promise<void> {
  if (await isBarredByImpairment(tx.db, engagement, tx.actor.officialId, tx.today))
    throw forbidden('team.problem.impaired')
}

/** Whether an impairment keeps this official from auditing the agency today. */
export async function isBarredByImpairment(
  db: Reader,
  engagement: EngagementTable,
  officialId: string | null,
  today: Day,
): Promise<boolean> {
  if (officialId === null) return false
  return (await listImpairments(db, engagement, [officialId], today)).some(({bars}) => bars)
}
