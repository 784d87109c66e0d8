import type {DefineAbilities} from '#core'
import {approvalSubmitterPermissions} from '#services/approvals'
import {exportHitsJob, exportRankingJob} from '../../analytics/analysis/analysis.ts'
import {exportFindingsJob} from '../../follow-up/finding/board/board.ts'

/**
 * The roles that head an audited agency. The head confirms the responses that the agency's contact person prepares for
 * the auditors.
 */
export const auditeeRoles = ['unit-head', 'head-of-office', 'auditee-contact'] as const
export const agencyHeadRoles = ['unit-head', 'head-of-office'] as const

const matters = ['engagement-report', 'annual-audit-report', 'finding-edition']

/**
 * Permissions for engagements. Auditors work on their unit's engagements, the chief audit executive leads them, and the
 * governor reads them all. A peer reviewer reads and reviews only the assigned engagement. An agency sees its own
 * notices, document requests and issued findings. 'inspect' shows a finding with the auditors' internal details. Users
 * cannot review a working paper that they prepared or edited last.
 */
export const engagementAbilities: DefineAbilities = ({actor, allow, forbid, has, units}) => {
  if (actor.kind !== 'account') return
  const readers = ['governor', 'chief-auditor', 'auditor'] as const
  const reached = {unitId: {$in: units(...readers)}}
  if (has(...readers))
    for (const subject of ['Engagement', 'WorkingPaper', 'Ledger', 'DocumentRequest', 'ProcedureTemplate'] as const)
      allow('read', subject, reached)
  // 'inspect' gives the audit unit's view of a record, including drafts and the full history.
  if (has(...readers))
    for (const subject of ['Finding', 'AnnualAuditReport'] as const) allow(['read', 'inspect'], subject, reached)
  if (has(...readers)) allow('read', 'Export', {accountId: actor.accountId, kind: exportFindingsJob})
  if (has(...readers, 'peer-reviewer'))
    allow('read', 'Export', {accountId: actor.accountId, kind: {$in: [exportHitsJob, exportRankingJob]}})
  const unit = {unitId: {$in: units('chief-auditor', 'auditor')}}
  if (has('chief-auditor', 'auditor')) {
    allow(['work', 'review', 'correct'], 'Engagement', unit)
    allow(['work', 'review'], 'WorkingPaper', unit)
    allow('work', 'Ledger', unit)
    allow('edit', 'ProcedureTemplate', unit)
    allow(['draft', 'follow-up', 'verify', 'close', 'correct'], 'Finding', unit)
    allow('ask', 'DocumentRequest', unit)
    allow('draft', 'AnnualAuditReport', unit)
    allow('read', 'Decision', {...unit, matter: {$in: matters}})
  }
  const headed = {unitId: {$in: units('chief-auditor')}}
  if (has('chief-auditor')) {
    allow(['lead', 'propose'], 'Engagement', headed)
    allow(['issue', 'extend'], 'Finding', headed)
    allow('propose', 'AnnualAuditReport', headed)
    allow(approvalSubmitterPermissions, 'Decision', {...headed, matter: {$in: matters}})
  }
  if (has('peer-reviewer')) {
    const reviewedIds = units('peer-reviewer')
    allow(['read', 'review'], 'Engagement', {id: {$in: reviewedIds}})
    allow(['read', 'review'], 'WorkingPaper', {engagementId: {$in: reviewedIds}})
    allow('read', 'Ledger', {engagementId: {$in: reviewedIds}})
  }
  if (has(...auditeeRoles)) {
    const agency = {agencyId: {$in: units(...auditeeRoles)}}
    const issued = {...agency, issuedOn: {$ne: null}}
    allow('read', 'AuditNotice', agency)
    allow(['read', 'deliver'], 'DocumentRequest', agency)
    allow(['read', 'answer'], 'Finding', issued)
    if (has(...agencyHeadRoles))
      allow('confirm', 'Finding', {agencyId: {$in: units(...agencyHeadRoles)}, issuedOn: {$ne: null}})
  }
  forbid('review', 'WorkingPaper', {preparerId: actor.accountId})
  forbid('review', 'WorkingPaper', {editedById: actor.accountId})
}
