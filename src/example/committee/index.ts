// The example province's committees with their meetings, minutes, site visits and proposed agenda items.

import type {Deps} from '#core'
import {committeesDemo} from './committee.ts'
import {meetingsDemo, minutesDemo} from './meeting.ts'
import {seedProposedAgendaItems} from './offer.ts'
import {seedProjectOversight} from './oversight.ts'
import {retitleDraftAgendas} from './standard-items.ts'

export async function demo(deps: Deps): Promise<void> {
  await committeesDemo(deps)
  await meetingsDemo(deps)
  await minutesDemo(deps)
  await seedProjectOversight(deps)
  await seedProposedAgendaItems(deps)
  await retitleDraftAgendas(deps)
}
