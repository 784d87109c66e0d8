// Personnel development: needs, plans, courses, and the lists for royal decorations.

import {canSome, type Module} from '#core'
import {defaultDeadlineLabel} from '#services/calendar'
import {withUnrecordedPeriodNote} from '#services/live-pages'
import {createStartDateFinder} from '#services/settings'
import {audienceWithPermission, combineTaskAudiences, defineTaskSource} from '#services/tasks'
import {courseDatesAndPlaces} from './course/course.invariants.ts'
import {courseParticipants, courses} from './course/course.ts'
import {decorationDateOrder} from './decoration/decoration.invariants.ts'
import {decorationProposals, decorationsNav} from './decoration/decoration.ts'
import {buildDecorationsImport} from './decoration/import.actions.ts'
import {developmentDocumentSubject, developmentDocuments} from './document/document.ts'
import {documents} from './documents.ts'
import {developmentPanels} from './panels.ts'
import {syncPlanSuperiors} from './plan/plan.actions.ts'
import {individualPlans, syncSuperiorsJob} from './plan/plan.ts'
import {developmentRecordKeepingStartSource} from './records-begin.store.ts'
import {developmentTasks, planFollowUpDeadlines} from './tasks.ts'
import {developmentPlanLivePage, developmentReportLivePage} from './year/year.live.ts'
import {findPlanCompletionDate} from './year/year.store.ts'
import {developmentPath, developmentYearSubject, developmentYears} from './year/year.ts'

export const development: Module = {
  name: 'development',
  pages: {under: ['duties'], read: async () => (await import('./routes.ts')).routes},
  lists: async () => (await import('./lists.ts')).lists,
  bulkActions: async () => (await import('./bulk-actions.ts')).bulkActions,
  records: {
    ...developmentYears.record,
    ...courses.record,
    ...courseParticipants.record,
    ...individualPlans.record,
    ...decorationProposals.record,
    ...developmentDocuments.record,
  },
  nav: [
    {
      label: 'development.entry',
      href: developmentPath,
      group: 'people',
      order: 5,
      shows: (ability, actor) => actor.kind === 'account' && canSome(ability, 'read', developmentYearSubject),
    },
    decorationsNav,
  ],
  invariants: [courseDatesAndPlaces, decorationDateOrder],
  documents,
  imports: {decorations: buildDecorationsImport},
  responsibilities: async () => (await import('./responsibilities.ts')).responsibilities,
  calendar: {deadline: defaultDeadlineLabel},
  tasks: [
    defineTaskSource(
      combineTaskAudiences(
        audienceWithPermission('approve', 'IndividualPlan'),
        audienceWithPermission('edit', 'Course'),
      ),
      developmentTasks,
    ),
    planFollowUpDeadlines,
  ],
  panels: async (deps, caller, of, lang) =>
    ['Duty', 'AppraisalResult'].includes(of.subject) ? developmentPanels(deps, caller, of, lang) : [],
  trainingRecordsBegin: createStartDateFinder(developmentRecordKeepingStartSource),
  livePages: {
    'development-plan': developmentPlanLivePage,
    'development-report': withUnrecordedPeriodNote(developmentRecordKeepingStartSource, developmentReportLivePage),
  },
  completions: {
    'development-plan': {
      hears: [developmentYearSubject, 'Course', developmentDocumentSubject],
      dayOf: findPlanCompletionDate,
    },
  },
  disposables: {'development-plan': async () => (await import('./plan/plan.store.ts')).disposableIndividualPlans},
  jobs: {[syncSuperiorsJob]: syncPlanSuperiors},
}
