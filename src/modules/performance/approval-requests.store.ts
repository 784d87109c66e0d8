import type {Ability, Reader} from '#core'
import {type DecisionTable, findVisibleDecision, listRecordDecisions} from '#services/approvals'

/** An approval request whose title may be shown to the user. `opens` is true if the user may also open its page. */
export type ApprovalRequestWithAccess = DecisionTable & {opens: boolean}

/** Lists a record's approval requests, latest first, each with whether the user may open it. */
export async function listApprovalRequestsWithAccess(
  db: Reader,
  ability: Ability,
  subject: string,
  subjectId: string,
): Promise<ApprovalRequestWithAccess[]> {
  const approvalRequests = await listRecordDecisions(db, subject, subjectId)
  return Promise.all(
    approvalRequests.map(async (each) => ({
      ...each,
      opens: (await findVisibleDecision(db, ability, each.id)) !== undefined,
    })),
  )
}
