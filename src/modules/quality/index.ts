// Quality assurance of internal audit: self-assessments, external assessments, their evidence and improvement plans.

import {canSome, hasRole, type Module} from '#core'
import {defaultDeadlineLabel} from '#services/calendar'
import {audienceWithPermission, combineTaskAudiences, defineDeadlineSource, defineTaskSource} from '#services/tasks'
import {abilities} from './abilities.ts'
import {assessmentDateOrder} from './assessment/assessment.invariants.ts'
import {assessments} from './assessment/assessment.store.ts'
import {externalAssessmentRuleSubject} from './assessment/external-assessment.rule-subject.ts'
import {resolveAssessmentScope} from './assessor/assessment-scope.ts'
import {assessorAbilities} from './assessor/assessor.abilities.ts'
import {assessorPanels} from './assessor/assessor.panel.ts'
import {assessors} from './assessor/assessor.store.ts'
import {assessorTasks} from './assessor/assessor.tasks.ts'
import {assessorWarnings} from './assessor/assessor.warnings.ts'
import {assessorAccessTrackingMiddleware, assessorPageViewRecordKinds} from './assessor/assessor-viewing.ts'
import {calendarDuties} from './calendar-duties.store.ts'
import {loadQualityOverviewCards} from './cards.ts'
import {describeExternalAssessmentStatus} from './cycle/cycle-status.ts'
import {improvementDeadlines, preparationStepDeadlines} from './deadlines.ts'
import {standardEvidence} from './evidence/evidence.store.ts'
import {improvementDateOrder} from './improvement/improvement.invariants.ts'
import {improvements} from './improvement/improvement.store.ts'
import {assessorNotes} from './note/assessor-note.store.ts'
import {programmeRuleSubject, qualityProgrammeRecordKinds} from './programme/quality-programme.rule-subject.ts'
import {qualityTasks} from './quality.tasks.ts'
import {qualityPath} from './quality-tabs.ts'

const auditUnitStaff = audienceWithPermission('improve', 'ImprovementAction')

export const quality: Module = {
  name: 'quality',
  api: {area: 'audit', operations: async () => (await import('./api.ts')).operations},
  abilities(define) {
    abilities(define)
    assessorAbilities(define)
  },
  scopes: {'quality-assessment': resolveAssessmentScope},
  middleware: assessorAccessTrackingMiddleware,
  pages: {under: ['audit'], read: async () => (await import('./routes.ts')).routes},
  lists: async () => (await import('./lists.ts')).lists,
  nav: [
    {
      label: 'quality.nav',
      href: qualityPath,
      group: 'audit',
      order: 6,
      shows: (ability) => canSome(ability, 'read', 'QualityAssessment'),
    },
  ],
  records: {
    ...assessments.record,
    ...standardEvidence.record,
    ...improvements.record,
    ...assessors.record,
    ...assessorNotes.record,
    ...assessorPageViewRecordKinds,
    ...qualityProgrammeRecordKinds,
  },
  recordWarnings: assessorWarnings,
  documents: {
    'quality-assessment': {
      approval: async () => (await import('./assessment/assessment.paper.ts')).assessmentApprovalKind,
      template: async () => (await import('./assessment/assessment.paper.ts')).assessmentMemorandumTemplate,
      paper: {
        'quality-assessment-completed': async () =>
          (await import('./assessment/assessment.actions.ts')).assessmentCompletionOnPaperHandler,
      },
    },
    'quality-assessment-letter': {
      template: async () => (await import('./assessment/assessment-letter.paper.ts')).assessmentResultsLetterTemplate,
      delegation: {matter: 'quality-letters', label: 'quality.delegableDocuments'},
    },
  },
  invariants: [assessmentDateOrder, improvementDateOrder],
  ruleSubjects: [programmeRuleSubject, externalAssessmentRuleSubject, ...calendarDuties],
  panels: assessorPanels,
  responsibilities: async () => (await import('./responsibilities.ts')).responsibilities,
  unitStatus: describeExternalAssessmentStatus,
  calendar: {deadline: defaultDeadlineLabel},
  tasks: [
    defineDeadlineSource(auditUnitStaff, preparationStepDeadlines),
    defineDeadlineSource(auditUnitStaff, improvementDeadlines),
    defineTaskSource(auditUnitStaff, qualityTasks),
    defineTaskSource(
      combineTaskAudiences(audienceWithPermission('edit', 'QualityAssessment'), ({actor}) =>
        hasRole(actor, 'external-assessor'),
      ),
      assessorTasks,
    ),
  ],
  overview: loadQualityOverviewCards,
}
