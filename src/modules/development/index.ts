// Personnel development: needs, plans, courses, and the lists for royal decorations.

import {canSome, type Module} from '#core'
import {lazy} from '#lib'
import {plainDeadline} from '#services/calendar'
import {counting} from '#services/live-pages'
import {anyOf, tasksFor, whoCan} from '#services/tasks'
import {courses, participants} from './course/course.ts'
import {decorationsNav, proposals} from './decoration/decoration.ts'
import {followJob, plans} from './plan/plan.ts'
import {courseRecords} from './records-begin.store.ts'
import {developmentPath, forgetCounts, yearSubject, years} from './year/year.ts'

const panels = lazy(async () => (await import('./panels.ts')).panels)

export const development: Module = {
  name: 'development',
  pages: {under: ['duties'], read: async () => (await import('./routes.ts')).routes},
  records: {...years.record, ...courses.record, ...participants.record, ...plans.record, ...proposals.record},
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
  listeners: [{hears: ['Official', 'OfficialEntry', 'IndividualPlan'], listen: forgetCounts}],
  paperActs: {'individual-plan-signed': async () => ({label: 'individualPlan.signedAct', subject: 'IndividualPlan'})},
  responsibilities: async () => (await import('./responsibilities.ts')).responsibilities,
  calendar: {deadline: plainDeadline},
  tasks: [
    tasksFor(
      anyOf(whoCan('approve', 'IndividualPlan'), whoCan('edit', 'Course')),
      async () => (await import('./tasks.ts')).developmentTasks,
    ),
  ],
  panels: async (deps, caller, of, lang) =>
    ['Duty', 'AppraisalResult'].includes(of.subject) ? panels(deps, caller, of, lang) : [],
  livePages: {
    'development-plan': lazy(async () => (await import('./year/year.live.ts')).planPage),
    'development-report': counting(
      courseRecords,
      lazy(async () => (await import('./year/year.live.ts')).reportPage),
    ),
  },
  completions: {
    'development-plan': {
      hears: [yearSubject, 'Course'],
      dayOf: lazy(async () => (await import('./year/year.store.ts')).plannedOn),
    },
  },
  disposables: {'development-plan': async () => (await import('./plan/plan.store.ts')).disposablePlans},
  jobs: {[followJob]: lazy(async () => (await import('./plan/plan.actions.ts')).followSuperiors)},
}
