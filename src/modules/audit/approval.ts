// The approval routes and statuses shared by all documents of the audit unit.

import type {Translate} from '#core'
import type {ApprovalResult, ApprovalRouteTemplate} from '#services/approvals'
import type {Approver} from './approver.ts'
import type {ReportState} from './follow-up/finding/tables.ts'
import type {ApprovalState} from './tables.ts'

/** The approval route that goes directly to the governor, to whom the audit unit reports. */
export const governorApprovalRoute: ApprovalRouteTemplate = {
  id: 'governor',
  label: 'audit.route.governor',
  steps: [{office: 'governor', kind: 'decision'}],
}

/** The approval route for offices that want a deputy governor's opinion before the governor decides. */
export const deputyApprovalRoute: ApprovalRouteTemplate = {
  id: 'deputy-governor',
  label: 'audit.route.deputy',
  steps: [
    {office: 'deputy-governor', kind: 'opinion'},
    {office: 'governor', kind: 'decision'},
  ],
}

/** Classifies who approved a document. A decision signed on delegated authority counts as the governor's. */
const classifyApprover = ({office}: Pick<ApprovalResult, 'office'>): Approver =>
  office === 'governor' ? 'governor' : 'other'

/**
 * Returns the columns to update on a document when its approval request ends. A returned or recalled document becomes a
 * draft again.
 */
export function buildApprovalOutcomeColumns(ended: ApprovalResult): {
  state: ApprovalState
  approvedOn: string | null
  approvedBy: Approver | null
  decisionId: string
} {
  const {state, on, decisionId} = ended
  if (state === 'approved') return {state, approvedOn: on, approvedBy: classifyApprover(ended), decisionId}
  const became: ApprovalState = state === 'rejected' ? 'rejected' : 'draft'
  return {state: became, approvedOn: null, approvedBy: null, decisionId}
}

/**
 * The columns left out of a document's audit trail events, because the decision's own event records who decided and on
 * which date.
 */
export const unloggedApprovalColumns = ['state', 'approvedOn', 'approvedBy', 'decisionId'] as const

/** Builds the action menu of a draft. A user who may submit the draft can also record that it was approved on paper. */
export const buildDraftActionMenu = (path: string, proposes: boolean, t: Translate) => [
  {label: t('audit.discard.title'), href: `${path}/removal`, icon: 'trash'},
  ...(proposes ? [{label: t('auditPaper.approval.title'), href: `${path}/from-paper`, icon: 'pencil'}] : []),
]

export const approvalStateTones = {
  draft: 'neutral',
  proposed: 'attention',
  approved: 'good',
  rejected: 'neutral',
  superseded: 'neutral',
} as const satisfies Record<ApprovalState, string>

export const reportTones = {
  draft: 'neutral',
  proposed: 'attention',
  noted: 'good',
  ordered: 'good',
  superseded: 'neutral',
} as const satisfies Record<ReportState, string>
