// The example province's committees with their meetings, minutes, visits and offered matters.

import type {Deps} from '#core'
import {committeesDemo} from './committee.ts'
import {meetingsDemo, minutesDemo} from './meeting.ts'
import {offerDemo} from './offer.ts'
import {oversightDemo} from './oversight.ts'

export async function demo(deps: Deps): Promise<void> {
  await committeesDemo(deps)
  await meetingsDemo(deps)
  await minutesDemo(deps)
  await oversightDemo(deps)
  await offerDemo(deps)
}
