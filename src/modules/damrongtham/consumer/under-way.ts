import type {Reader} from '#core'
import {disputeOf, meetingsOf} from './consumer.store.ts'
import {awaited} from './consumer.ts'

/** The step that the dispute of a matter waits for; null if it has none, or that has ended. */
export async function disputeAwaits(db: Reader, id: string) {
  const dispute = await disputeOf(db, id)
  return dispute && awaited({dispute, meetings: await meetingsOf(db, [id])})
}
