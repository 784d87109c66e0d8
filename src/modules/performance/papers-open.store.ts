import type {Ability, Reader} from '#core'
import {type DecisionTable, decisionsOf, knownDecision} from '#services/approvals'

/** `opens`: whether the reader may open the page of the paper. Its title may be shown in any case. */
export type KnownApprovalRequest = DecisionTable & {opens: boolean}

/** The papers by which a record was sent up for decision, the latest first. */
export async function approvalRequestsOf(
  db: Reader,
  ability: Ability,
  subject: string,
  subjectId: string,
): Promise<KnownApprovalRequest[]> {
  const approvalRequests = await decisionsOf(db, subject, subjectId)
  return Promise.all(
    approvalRequests.map(async (each) => ({...each, opens: (await knownDecision(db, ability, each.id)) !== undefined})),
  )
}
