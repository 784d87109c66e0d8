// Personnel development: needs, plans, courses, and the lists for royal decorations.

import {canSome, type Module} from '#core'
import {plainDeadline} from '#services/calendar'
import {counting} from '#services/live-pages'
import {anyOf, tasksFor, whoCan} from '#services/tasks'
import {courses, participants} from './course/course.ts'
import {decorationsNav, proposals} from './decoration/decoration.ts'
import {decorationsIntake} from './decoration/import.actions.ts'
import {documentSubject, documents, listMatter, matters, planMatter, signedAct} from './document/document.ts'
import {panels} from './panels.ts'
import {followSuperiors} from './plan/plan.actions.ts'
import {followJob, plans} from './plan/plan.ts'
import {courseRecords} from './records-begin.store.ts'
import {developmentTasks} from './tasks.ts'
import {planPage, reportPage} from './year/year.live.ts'
import {plannedOn} from './year/year.store.ts'
import {developmentPath, yearSubject, years} from './year/year.ts'

export const development: Module = {
  name: 'development',
  pages: {under: ['duties'], read: async () => (await import('./routes.ts')).routes},
  records: {
    ...years.record,
    ...courses.record,
    ...participants.record,
    ...plans.record,
    ...proposals.record,
    ...documents.record,
  },
  nav: [
    {
      label: 'development.entry',
      href: developmentPath,
      group: 'people',
      order: 5,
      shows: (ability, actor) => actor.kind === 'account' && canSome(ability, 'read', yearSubject),
    },
    decorationsNav,
  ],
  paperActs: {
    'individual-plan-signed': async () => ({label: 'individualPlan.signedAct', subject: 'IndividualPlan'}),
    [signedAct]: async () => (await import('./document/document.actions.ts')).documentSigned,
  },
  approvalKinds: {
    [planMatter]: async () => (await import('./document/document.approval.ts')).documentApprovals[planMatter],
    [listMatter]: async () => (await import('./document/document.approval.ts')).documentApprovals[listMatter],
  },
  issuedDocuments: async () => matters.map((await import('./document/document.paper.ts')).documentTemplate),
  imports: {decorations: decorationsIntake},
  responsibilities: async () => (await import('./responsibilities.ts')).responsibilities,
  calendar: {deadline: plainDeadline},
  tasks: [tasksFor(anyOf(whoCan('approve', 'IndividualPlan'), whoCan('edit', 'Course')), developmentTasks)],
  panels: async (deps, caller, of, lang) =>
    ['Duty', 'AppraisalResult'].includes(of.subject) ? panels(deps, caller, of, lang) : [],
  livePages: {
    'development-plan': planPage,
    'development-report': counting(courseRecords, reportPage),
  },
  completions: {
    'development-plan': {
      hears: [yearSubject, 'Course', documentSubject],
      dayOf: plannedOn,
    },
  },
  disposables: {'development-plan': async () => (await import('./plan/plan.store.ts')).disposablePlans},
  jobs: {[followJob]: followSuperiors},
}
