import type {DefineAbilities} from '#core'
import {proposerActions} from '#services/approvals'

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
 * The people of the audit unit assess it together; its head concludes, proposes and follows up, and the governor sees
 * everything. An external assessor reads and scores only the assessment he was chosen for; where assessors work on
 * paper, the head of the unit enters what they wrote. Nobody else learns that these records exist.
 */
export const abilities: DefineAbilities = ({actor, allow, has, units}) => {
  if (actor.kind !== 'account') return
  const readers = ['governor', 'chief-auditor', 'auditor'] as const
  const reached = {unitId: {$in: units(...readers)}}
  if (has(...readers))
    for (const subject of ['QualityAssessment', 'ImprovementAction', 'StandardEvidence'] as const)
      allow('read', subject, reached)
  // the office sees what an assessor from outside opens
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
    allow(proposerActions, 'Decision', {...headed, matter: 'quality-assessment'})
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
