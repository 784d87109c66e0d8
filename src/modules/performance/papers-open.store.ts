import {type Ability, type Reader, visible} from '#core'
import {type DecisionTable, decisionsOf} from '#services/approvals'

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
  if (approvalRequests.length === 0) return []
  const rows = await db
    .selectFrom('decision')
    .leftJoin('decisionStep', 'decisionStep.decisionId', 'decision.id')
    .select('decision.id')
    .distinct()
    .where('decision.subject', '=', subject)
    .where('decision.subjectId', '=', subjectId)
    .where((where) =>
      where.or([
        visible(ability, 'read', 'Decision', 'decision'),
        visible(ability, 'read', 'DecisionStep', 'decisionStep'),
        visible(ability, 'follow', 'DecisionStep', 'decisionStep'),
      ]),
    )
    .execute()
  const open = new Set(rows.map(({id}) => id))
  return approvalRequests.map((approvalRequest) => ({...approvalRequest, opens: open.has(approvalRequest.id)}))
}
