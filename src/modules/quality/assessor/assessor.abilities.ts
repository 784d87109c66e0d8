import type {DefineAbilities} from '#core'
import {parseAssessmentScope} from './assessment-scope.ts'

const matters = ['audit-charter', 'annual-audit-plan', 'long-term-audit-plan', 'annual-audit-report']

/**
 * Defines the permissions concerning external assessors. The audit unit and the governor see the register of assessors;
 * the unit's head maintains it and selects assessors. An external assessor may read the sampled engagements with their
 * working papers, ledgers and findings, and the evidence for the standards, including the charter, plans, risk
 * assessment, annual reports and earlier assessments. The assessor may also draw the sample and keep private notes, but
 * sees nothing else of the audit unit or the office.
 */
export const assessorAbilities: DefineAbilities = ({actor, allow, has, units}) => {
  if (actor.kind !== 'account') return
  const readers = ['governor', 'chief-auditor', 'auditor'] as const
  const reached = {unitId: {$in: units(...readers)}}
  if (has(...readers)) {
    for (const subject of ['Assessor', 'QualityProgramme'] as const) allow('read', subject, reached)
    for (const subject of ['QualityAssessment', 'StandardEvidence'] as const) allow('inspect', subject, reached)
  }
  const headed = {unitId: {$in: units('chief-auditor')}}
  if (has('chief-auditor')) {
    allow('edit', 'Assessor', headed)
    allow('sample', 'QualityAssessment', headed)
    for (const subject of ['QualityProgramme', 'QualityAssessment'] as const) allow('correct', subject, headed)
    allow(['grant', 'revoke'], 'RoleGrant', {...headed, role: 'external-assessor', scopeKind: 'quality-assessment'})
  }
  if (!has('external-assessor')) return
  const {assessments, engagements, previous, units: assessed} = parseAssessmentScope(units('external-assessor'))
  const unit = {unitId: {$in: assessed}}
  allow('inspect', 'StandardEvidence', unit)
  if (assessed.length > 0) {
    for (const subject of ['AuditCharter', 'AnnualAuditPlan', 'AnnualAuditReport'] as const)
      allow(['read', 'inspect'], subject, unit)
    for (const subject of ['LongTermAuditPlan', 'RiskAssessment', 'Auditable'] as const) allow('read', subject, unit)
    allow('read', 'Decision', {...unit, matter: {$in: matters}})
    allow('read', 'QualityAssessment', {...unit, kind: 'self'})
  }
  if (previous.length > 0) allow('read', 'QualityAssessment', {id: {$in: previous}})
  allow('sample', 'QualityAssessment', {id: {$in: assessments}})
  allow(['read', 'write'], 'AssessorNote', {assessmentId: {$in: assessments}, accountId: actor.accountId})
  if (engagements.length === 0) return
  allow('read', 'Engagement', {id: {$in: engagements}})
  allow('read', 'Decision', {matter: 'engagement-report', subjectId: {$in: engagements}})
  for (const subject of ['WorkingPaper', 'Ledger'] as const) allow('read', subject, {engagementId: {$in: engagements}})
  allow('inspect', 'Finding', {engagementId: {$in: engagements}})
}
