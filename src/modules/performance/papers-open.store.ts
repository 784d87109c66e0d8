import type {Ability, Reader} from '#core'
import {type DecisionTable, decisionsOf, knownDecision} from '#services/approvals'

/** An approval request whose title may be shown to the user. `opens` is true if the user may also open its page. */
export type KnownApprovalRequest = DecisionTable & {opens: boolean}

/** Lists a record's approval requests, latest first, each with whether the user may open it. */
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
