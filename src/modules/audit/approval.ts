// What all papers of the audit unit have in common: their states, and their way to the governor.

import type {Translate} from '#core'
import type {Ended, RouteTemplate} from '#services/approvals'
import type {Approver} from './approver.ts'
import type {ReportState} from './follow-up/finding/tables.ts'
import type {ApprovalState} from './tables.ts'

/** The audit unit reports to the governor, so its papers go straight to him. */
export const toGovernor: RouteTemplate = {
  id: 'governor',
  label: 'audit.route.governor',
  steps: [{office: 'governor', kind: 'decision'}],
}

/** For offices that want the opinion of a deputy first. */
export const throughDeputy: RouteTemplate = {
  id: 'deputy-governor',
  label: 'audit.route.deputy',
  steps: [
    {office: 'deputy-governor', kind: 'opinion'},
    {office: 'governor', kind: 'decision'},
  ],
}

/** A decision signed on delegated authority counts as the governor's. */
const approverOf = ({office}: Pick<Ended, 'office'>): Approver => (office === 'governor' ? 'governor' : 'other')

/** The state of a paper after the decision. If it was sent back or recalled, it is a draft again. */
export function changesOf(ended: Ended): {
  state: ApprovalState
  approvedOn: string | null
  approvedBy: Approver | null
  decisionId: string
} {
  const {state, on, decisionId} = ended
  if (state === 'approved') return {state, approvedOn: on, approvedBy: approverOf(ended), decisionId}
  const became: ApprovalState = state === 'rejected' ? 'rejected' : 'draft'
  return {state: became, approvedOn: null, approvedBy: null, decisionId}
}

/** Columns that no event needs tell: the one of the decision says by whom and on which day. */
export const decided = ['state', 'approvedOn', 'approvedBy', 'decisionId'] as const

/** The menu of a draft. Whoever may propose it can also record that it was approved on paper. */
export const draftMenu = (path: string, proposes: boolean, t: Translate) => [
  {label: t('audit.discard.title'), href: `${path}/removal`, icon: 'trash'},
  ...(proposes ? [{label: t('auditPaper.approval.title'), href: `${path}/from-paper`, icon: 'pencil'}] : []),
]

export const stateTones = {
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
