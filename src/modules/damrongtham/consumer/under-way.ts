import type {Reader} from '#core'
import {findDispute, listMediations} from './consumer.store.ts'
import {nextDisputeStep} from './consumer.ts'

/** Loads the next step of a matter's dispute. Returns null if the matter has no dispute, or the dispute has ended. */
export async function loadNextDisputeStep(db: Reader, id: string) {
  const dispute = await findDispute(db, id)
  return dispute && nextDisputeStep({dispute, meetings: await listMediations(db, [id])})
}
