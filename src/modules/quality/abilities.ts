import type {DefineAbilities} from '#core'
import {approvalSubmitterPermissions} from '#services/approvals'

declare module '#core' {
  interface Permissions {
    QualityAssessment:
      | 'read'
      | 'score'
      | 'prepare'
      | 'answer'
      | 'edit'
      | 'propose'
      | 'conclude'
      | 'inspect'
      | 'sample'
      | 'correct'
    ImprovementAction: 'read' | 'improve' | 'verify' | 'plan'
    StandardEvidence: 'read' | 'add' | 'inspect'
    Assessor: 'read' | 'edit'
    QualityProgramme: 'read' | 'correct'
    AssessorNote: 'read' | 'write'
  }
}

/**
 * Defines the permissions for quality assessments. The audit unit's staff assess the unit together; its head concludes,
 * submits and follows up, and the governor sees everything. An external assessor reads and scores only the assigned
 * assessment. If assessors work on paper, the unit's head enters their results. The records are hidden from everyone
 * else.
 */
export const abilities: DefineAbilities = ({actor, allow, has, units}) => {
  if (actor.kind !== 'account') return
  const readers = ['governor', 'chief-auditor', 'auditor'] as const
  const reached = {unitId: {$in: units(...readers)}}
  if (has(...readers))
    for (const subject of ['QualityAssessment', 'ImprovementAction', 'StandardEvidence'] as const)
      allow('read', subject, reached)
  // The audit unit and the governor can see which records an external assessor has opened.
  if (has(...readers)) allow('read', 'Reading', {subject: 'AssessorView'})
  const unit = {unitId: {$in: units('chief-auditor', 'auditor')}}
  if (has('chief-auditor', 'auditor')) {
    allow('score', 'QualityAssessment', {...unit, kind: 'self'})
    allow(['prepare', 'answer'], 'QualityAssessment', unit)
    allow(['improve', 'verify'], 'ImprovementAction', unit)
    allow('add', 'StandardEvidence', unit)
    allow('read', 'Decision', {...unit, matter: 'quality-assessment'})
  }
  const headed = {unitId: {$in: units('chief-auditor')}}
  if (has('chief-auditor')) {
    allow(['edit', 'propose'], 'QualityAssessment', headed)
    allow(approvalSubmitterPermissions, 'Decision', {...headed, matter: 'quality-assessment'})
    allow('conclude', 'QualityAssessment', {...headed, kind: 'self'})
    allow(['score', 'conclude'], 'QualityAssessment', {...headed, onPaper: 1})
    allow('plan', 'ImprovementAction', headed)
    allow('read', 'Reading', {subject: {$in: ['QualityAssessment', 'ImprovementAction']}})
  }
  if (has('external-assessor')) {
    const assigned = {id: {$in: units('external-assessor')}}
    allow('read', 'QualityAssessment', assigned)
    allow(['score', 'conclude'], 'QualityAssessment', {...assigned, onPaper: 0})
  }
}
