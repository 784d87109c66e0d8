import {can} from '#core'
import type {ResponsibilityKind} from '#services/handover'
import {assessmentPath} from './assessment/assessment.ts'
import {listAssignedAssessments} from './assessor/selection.store.ts'
import {listOpenPreparationStepsByOwner} from './cycle/cycle.store.ts'
import {reassignCycleStep} from './cycle/cycle-step.actions.ts'
import {reassignImprovement} from './improvement/improvement.actions.ts'
import {listOwnersOpenImprovements} from './improvement/improvement.store.ts'
import {improvementPath} from './improvement/improvement.ts'

const improvement: ResponsibilityKind = {
  label: 'improvement.many',
  columns: ['improvement_action.owner_id'],
  of: async (db, {officialId}) =>
    (await listOwnersOpenImprovements(db, officialId)).map((row) => ({
      id: row.id,
      label: row.remedy,
      href: improvementPath(row.id),
      mayRead: (ability) => can(ability, 'read', 'ImprovementAction', row),
      mayPass: (ability) => can(ability, 'plan', 'ImprovementAction', row),
    })),
  pass: (tx, {id, to}) => reassignImprovement(tx, id, to!.officialId),
}

const cycleStep: ResponsibilityKind = {
  label: 'quality.handover.steps',
  columns: ['cycle_step.owner_id'],
  mayLapse: true,
  of: async (db, {officialId}) =>
    (await listOpenPreparationStepsByOwner(db, officialId)).map(({id, name, assessmentId, unitId}) => ({
      id,
      label: name,
      href: assessmentPath(assessmentId),
      mayRead: (ability) => can(ability, 'read', 'QualityAssessment', {id: assessmentId, unitId}),
      mayPass: (ability) => can(ability, 'prepare', 'QualityAssessment', {id: assessmentId, unitId}),
    })),
  pass: (tx, {id, to}) => reassignCycleStep(tx, id, to?.officialId ?? null),
}

/**
 * An external assessor's open assessments. They cannot be handed over directly: a replacement needs qualifications and
 * a declaration of independence, and so is selected on the assessment's page.
 */
const qualityAssessor: ResponsibilityKind = {
  label: 'quality.handover.assessor',
  columns: ['assessment_assessor.account_id'],
  of: async (db, {accountId}, day, t) =>
    (await listAssignedAssessments(db, accountId ?? '', day)).map((row) => ({
      id: row.id,
      label: `${t('quality.handover.assessor')} · ${t('date.fy', {year: row.fiscalYear})}`,
      href: assessmentPath(row.id),
      mayRead: (ability) => can(ability, 'read', 'QualityAssessment', row),
      mayPass: (ability) => can(ability, 'edit', 'QualityAssessment', row),
    })),
}

export const responsibilities = {improvement, cycleStep, qualityAssessor}
