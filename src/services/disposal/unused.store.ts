// A record that was only begun may go without a disposal list. One that was worked on may not: no list would find its trail.
import type {Tx} from '#core'
import {conflict} from '#lib'
import {holdsOn} from '#services/jobs'
import type {Records} from './wipe.store.ts'

/**
 * `records`: it and its parts.
 * @throws Refusal conflict with `refusal`: somebody has worked on it since, or a hold names it or its kind
 */
export async function assertUnused(tx: Tx, kind: string, records: Records, refusal: string): Promise<void> {
  const ids = Object.values(records).flat()
  const events = await tx.db
    .selectFrom('event')
    .select(['requestId', 'accountId'])
    .where('subject', 'in', Object.keys(records))
    .where('subjectId', 'in', ids)
    .orderBy('event.id')
    .execute()
  const isUsed = events.some(
    ({accountId, requestId}) => accountId && (!requestId || requestId !== events[0]?.requestId),
  )
  // holds on people are secret, and a refusal would give them away
  const isHeld = (await holdsOn(tx.db, kind)).some(
    ({scope, recordId}) => scope === 'kind' || ids.includes(recordId ?? ''),
  )
  if (isUsed || isHeld) throw conflict(refusal)
}
