// The statuses of audits and findings as the audited agency sees them. They begin with the notice, and reveal nothing
// that the auditors have not yet communicated.
import type {EngagementTable} from '../../fieldwork/engagement/tables.ts'
import {isFindingInFollowUp} from '../finding/follow-up/follow-up.ts'
import type {FindingTable, FollowUpKind, FollowUpTable} from '../finding/tables.ts'

export const agencyAuditsPath = '/audits'
export const auditeeNoticePath = (engagementId: string): string => `${agencyAuditsPath}/${engagementId}`
export const responsesPath = (engagementId: string): string => `${auditeeNoticePath(engagementId)}/responses`
export const agencyRequestPath = (id: string): string => `${agencyAuditsPath}/requests/${id}`
export const agencyFindingPath = (id: string): string => `${agencyAuditsPath}/findings/${id}`

export type AuditStatusForAgency =
  'notified' | 'audited' | 'response' | 'awaiting-report' | 'reported' | 'follow-up' | 'ended' | 'cancelled'

const states = {
  planned: 'notified',
  notified: 'notified',
  'programme-approved': 'notified',
  fieldwork: 'audited',
  'draft-report': 'audited',
  'final-report': 'reported',
  'follow-up': 'follow-up',
  closed: 'ended',
  cancelled: 'cancelled',
} as const satisfies Record<Exclude<EngagementTable['state'], 'response'>, AuditStatusForAgency>

/**
 * Returns the audit's status as shown to the agency, labelled by `auditee.state.<state>`. A report that awaits the
 * governor's decision is not revealed.
 */
export function getAuditStatusForAgency({
  state,
  kind,
  reportDecidedOn,
  unansweredId,
  withdrawnOn,
}: Pick<EngagementTable, 'state' | 'kind' | 'reportDecidedOn'> & {
  unansweredId: string | null
  withdrawnOn: string | null
}): AuditStatusForAgency {
  if (withdrawnOn) return 'cancelled'
  const isUndecided = state === 'final-report' && kind !== 'consulting' && reportDecidedOn === null
  if (state !== 'response' && !isUndecided) return states[state]
  return unansweredId ? 'response' : 'awaiting-report'
}

export const agencyAuditStatusTones = {
  notified: 'info',
  audited: 'info',
  response: 'attention',
  'awaiting-report': 'info',
  reported: 'info',
  'follow-up': 'attention',
  ended: 'good',
  cancelled: 'neutral',
} as const satisfies Record<AuditStatusForAgency, string>

/** What the agency must do next about a finding. The labels have the message keys `auditee.finding.state.<state>`. */
export type AgencyFindingState =
  | 'to-answer'
  | 'to-confirm'
  | 'returned'
  | 'to-act'
  | 'done-to-confirm'
  | 'being-checked'
  | 'verified'
  | 'closed'
  | 'withdrawn'

type FindingProgress = Pick<FindingTable, 'state' | 'doneAwaitsHeadOn' | 'doneReportedOn' | 'verifiedOn'>

/** Returns a finding's status as shown to the agency. `response` is the agency's unconfirmed response, if any. */
export function agencyFindingState(
  {state, doneAwaitsHeadOn, doneReportedOn, verifiedOn}: FindingProgress,
  response: {returnedOn: string | null} | null,
): AgencyFindingState {
  if (state === 'closed') return 'closed'
  if (state === 'withdrawn' || state === 'draft') return 'withdrawn'
  if (response) return response.returnedOn === null ? 'to-confirm' : 'returned'
  if (state === 'issued') return 'to-answer'
  if (doneAwaitsHeadOn !== null) return 'done-to-confirm'
  if (verifiedOn !== null) return 'verified'
  return doneReportedOn !== null ? 'being-checked' : 'to-act'
}

/** Whether the agency still has to write or confirm a response to the finding. */
export const needsAgencyResponse = ({
  state,
  waitingId,
}: Pick<FindingTable, 'state'> & {waitingId: string | null}): boolean =>
  state === 'issued' || (waitingId !== null && isFindingInFollowUp({state}))

export const agencyFindingTones = {
  'to-answer': 'attention',
  'to-confirm': 'attention',
  returned: 'attention',
  'to-act': 'info',
  'done-to-confirm': 'attention',
  'being-checked': 'info',
  verified: 'good',
  closed: 'good',
  withdrawn: 'neutral',
} as const satisfies Record<AgencyFindingState, string>

/**
 * Returns the progress percentage as the agency sees it. A reported completion shows as 100 here, although the auditors
 * see it only after the agency's head confirms it.
 */
export const agencyProgressPercent = ({
  percent,
  doneAwaitsHeadOn,
}: Pick<FindingTable, 'percent' | 'doneAwaitsHeadOn'>) => (doneAwaitsHeadOn === null ? percent : 100)

/**
 * The types of follow-up step whose text the agency may read. For other types, the agency sees only that the step
 * happened.
 */
const kindsWithText = new Set<FollowUpKind>([
  'ordered',
  'progress',
  'letter-received',
  'done-returned',
  'extension-asked',
  'extension-granted',
  'extension-refused',
  'not-verified',
  'closed',
  'reopened',
])

/**
 * The types of follow-up step that the agency takes. These show the person's name, while auditors' steps show only the
 * audit unit.
 */
const agencyStepKinds = new Set<FollowUpKind>(['progress', 'done-confirmed', 'done-returned', 'extension-asked'])

export const isAgencyStep = ({kind}: FollowUpTable): boolean => agencyStepKinds.has(kind)

export const readStepTextAsAgency = ({kind, words}: FollowUpTable): string | null =>
  kindsWithText.has(kind) ? words : null
