import type {Parts} from '#core'
import {committeesDemo} from './committee.ts'
import {meetingsDemo} from './meeting.ts'
import {minutesDemo} from './minutes.ts'
import {offerDemo} from './offer.ts'
import {oversightDemo} from './oversight.ts'

/** Committees with their meetings, minutes, visits and offered matters. */
export async function demo(parts: Parts): Promise<void> {
  await committeesDemo(parts)
  await meetingsDemo(parts)
  await minutesDemo(parts)
  await oversightDemo(parts)
  await offerDemo(parts)
}
