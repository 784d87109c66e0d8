import type {Deps, Reader, Tx} from '#core'
import type {State} from '#web'
import {lawOf} from '../counter/law.ts'
import {named, type Steps, takeStep} from '../counter/step.ts'
import {matters} from '../matter/matter.store.ts'
import type {MatterTable} from '../matter/tables.ts'
import {disputeOf, meetingsOf} from './consumer.store.ts'
import type {Case} from './consumer.ts'
import {agreement, outcome, referral, unsettled} from './ending.steps.ts'
import {invitation, record} from './mediation.steps.ts'
import {evidence, evidenceCame, sheet} from './sheet.steps.ts'

export const disputeSteps: Steps<Case> = {
  sheet,
  evidence,
  'evidence-came': evidenceCame,
  invitation,
  record,
  agreement,
  unsettled,
  referral,
  outcome,
}

export async function caseOf(deps: Deps, db: Reader, matter: MatterTable): Promise<Case> {
  const [dispute, meetings, law] = await Promise.all([
    disputeOf(db, matter.id),
    meetingsOf(db, [matter.id]),
    lawOf(deps, db),
  ])
  return {matter, dispute, meetings, law, today: deps.clock.today()}
}

/** The matter's lock guards its dispute. @throws Refusal not-found, forbidden, conflict, invalid */
export async function takeDisputeStep(tx: Tx, deps: Deps, matterId: string, name: string, body: State['body']) {
  const it = await caseOf(deps, tx.db, await matters.lockForUpdate(tx, matterId, 'edit', null))
  await takeStep(tx, deps, named(disputeSteps, name), {...it, today: tx.today}, it.dispute?.version ?? 0, body)
}
