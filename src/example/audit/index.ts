// The audit unit's records in the example province.
import type {Deps} from '#core'
import {seedAuditors} from './auditors.ts'
import {seedEngagements} from './engagements.ts'
import {seedFollowUpRound} from './follow-up-round.ts'
import {seedAuditPlanning} from './planning.ts'

export async function demo(deps: Deps): Promise<void> {
  await seedAuditors(deps)
  await seedAuditPlanning(deps)
  await seedEngagements(deps)
  await seedFollowUpRound(deps)
}
