// The example province's committees with their meetings, minutes, site visits and proposed agenda items.

import type {Deps} from '#core'
import {seedDemoCommittees} from './committee.ts'
import {seedCommitteeMeetings, seedDemoMinutes} from './meeting.ts'
import {seedProposedAgendaItems} from './offer.ts'
import {seedProjectOversight} from './oversight.ts'
import {retitleDraftAgendas} from './standard-items.ts'

export async function demo(deps: Deps): Promise<void> {
  await seedDemoCommittees(deps)
  await seedCommitteeMeetings(deps)
  await seedDemoMinutes(deps)
  await seedProjectOversight(deps)
  await seedProposedAgendaItems(deps)
  await retitleDraftAgendas(deps)
}
