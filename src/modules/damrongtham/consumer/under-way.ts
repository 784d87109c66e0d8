import type {Reader} from '#core'
import {disputeOf, meetingsOf} from './consumer.store.ts'
import {awaited} from './consumer.ts'

/** Loads the next step of a matter's dispute. Returns null if the matter has no dispute, or the dispute has ended. */
export async function disputeAwaits(db: Reader, id: string) {
  const dispute = await disputeOf(db, id)
  return dispute && awaited({dispute, meetings: await meetingsOf(db, [id])})
}
