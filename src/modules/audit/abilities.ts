import type {DefineAbilities} from '#core'
import {approvalSubmitterPermissions} from '#services/approvals'

declare module '#core' {
  interface Permissions {
    Auditor: 'read' | 'record' | 'train' | 'leave' | 'correct' | 'acknowledge'
    AuditUnit: 'read' | 'confirm' | 'correct'
    Auditable: 'read' | 'draft'
    RiskAssessment: 'read' | 'draft' | 'conclude'
    PlanningBasis: 'read' | 'settle'
    LongTermAuditPlan: 'read' | 'draft' | 'propose'
    UniverseImport: 'read'
    AuditCharter: 'read' | 'inspect' | 'draft' | 'propose' | 'correct'
    AnnualAuditPlan: 'read' | 'inspect' | 'draft' | 'correct' | 'propose'
    Engagement: 'read' | 'work' | 'review' | 'correct' | 'lead' | 'propose'
    WorkingPaper: 'read' | 'work' | 'review'
    Ledger: 'read' | 'work'
    DocumentRequest: 'read' | 'ask' | 'deliver'
    ProcedureTemplate: 'read' | 'edit'
    Finding:
      | 'read'
      | 'inspect'
      | 'draft'
      | 'follow-up'
      | 'verify'
      | 'close'
      | 'correct'
      | 'issue'
      | 'extend'
      | 'answer'
      | 'confirm'
    AnnualAuditReport: 'read' | 'inspect' | 'draft' | 'propose'
    AuditNotice: 'read'
    Impairment: 'read' | 'declare' | 'disclose'
    AuditorKin: 'read' | 'edit'
    TortCase: 'read' | 'confide' | 'edit' | 'settle' | 'reassign'
    MatrixTemplate: 'read' | 'edit'
  }
}

/** Records that the audit unit keeps for its planning. */
const planning = ['Auditable', 'RiskAssessment', 'PlanningBasis', 'LongTermAuditPlan', 'UniverseImport'] as const

/** The roles that may read what the audit unit publishes: those of audited agencies and of their heads. */
const audience = ['deputy-governor', 'head-of-office', 'front-office', 'unit-head', 'auditee-contact'] as const

/** The document types that the audit unit submits for approval and whose progress it can follow. */
const matters = ['audit-charter', 'annual-audit-plan', 'long-term-audit-plan']

/** The record types for which the chief audit executive can see who opened a record or its files. */
const accessMonitoredSubjects = [
  ...['Auditor', 'WorkingPaper', 'Ledger', 'DocumentRequest', 'TortCase', 'TortStep'],
  ...['AgencyAnswer', 'AgencyFollowUp', 'FollowUp'],
]

/**
 * Defines the permissions for audit planning. Auditors draft their unit's plans together; the unit's head submits and
 * publishes them and sets the planning criteria. The governor, to whom the unit reports, sees everything. Agencies see
 * published documents but no drafts or risk scores, and no other role sees more. Auditors see each other's records and
 * maintain their own training and leave; the head maintains the records and confirms the unit's independence. `correct`
 * marks the users who are shown where to fix a failed compliance check.
 */
export const abilities: DefineAbilities = ({actor, allow, has, units, provinces}) => {
  if (actor.kind !== 'account') return
  const readers = ['governor', 'chief-auditor', 'auditor'] as const
  const reached = {unitId: {$in: units(...readers)}}
  if (has(...readers)) {
    for (const subject of ['Auditor', 'AuditUnit', ...planning] as const) allow('read', subject, reached)
    for (const subject of ['AuditCharter', 'AnnualAuditPlan'] as const) allow(['read', 'inspect'], subject, reached)
  }
  if (has('chief-auditor')) {
    allow('read', 'Reading', {subject: {$in: accessMonitoredSubjects}})
    allow('read', 'Reading', {
      type: {
        $in: [
          'audit.universe.exported',
          'audit.findings.exported',
          'audit.schedule.exported',
          'audit.engagements.exported',
          'audit.torts.exported',
        ],
      },
    })
  }
  if (has(...audience)) {
    const published = {provinceId: {$in: provinces(...audience)}, publishedOn: {$ne: null}}
    allow('read', 'AnnualAuditPlan', published)
    allow('read', 'AuditCharter', {...published, state: {$in: ['approved', 'superseded']}})
  }
  const unit = {unitId: {$in: units('chief-auditor', 'auditor')}}
  if (has('chief-auditor', 'auditor')) {
    for (const subject of [
      'Auditable',
      'RiskAssessment',
      'LongTermAuditPlan',
      'AuditCharter',
      'AnnualAuditPlan',
    ] as const)
      allow('draft', subject, unit)
    allow('read', 'Decision', {...unit, matter: {$in: matters}})
    allow('correct', 'AnnualAuditPlan', unit)
    allow('read', 'SentTable', {area: 'audit', accountId: actor.accountId, ...unit})
    allow(['read', 'edit'], 'TableAnswer', {area: 'audit', ...unit})
  }
  const headed = {unitId: {$in: units('chief-auditor')}}
  if (has('chief-auditor')) {
    for (const subject of ['LongTermAuditPlan', 'AuditCharter', 'AnnualAuditPlan'] as const)
      allow('propose', subject, headed)
    allow(approvalSubmitterPermissions, 'Decision', {...headed, matter: {$in: matters}})
    allow('conclude', 'RiskAssessment', headed)
    allow('settle', 'PlanningBasis', headed)
    allow(['record', 'train', 'leave'], 'Auditor', headed)
    allow('confirm', 'AuditUnit', headed)
    for (const subject of ['AuditCharter', 'Auditor', 'AuditUnit'] as const) allow('correct', subject, headed)
  }
  if (actor.officialId !== null && has('chief-auditor', 'auditor'))
    allow(['train', 'leave', 'acknowledge', 'correct'], 'Auditor', {id: actor.officialId, ...unit})
}
