// Personnel development: needs, plans, courses, and the lists for royal decorations.

import type {CompletingSlice} from '../duties/index.ts'
import {canSome} from '../platform/access/ability.ts'
import {plainDeadline} from '../platform/calendar/index.ts'
import {later} from '../platform/later.ts'
import {counting} from '../platform/live-page.ts'
import {courses, participants} from './course/course.ts'
import {decorationsDemo, decorationsNav, proposals} from './decoration/decoration.ts'
import {followJob, plans} from './plan/plan.ts'
import {courseRecords} from './records-begin.store.ts'
import {developmentAddress, yearSubject, years} from './year/year.ts'

const panels = later(async () => (await import('./panels.ts')).panels)

export const development: CompletingSlice = {
  name: 'development',
  pages: {under: ['duties'], read: async () => (await import('./routes.ts')).routes},
  records: {...years.record, ...courses.record, ...participants.record, ...plans.record, ...proposals.record},
  nav: [
    {
      label: 'development.nav',
      href: developmentAddress,
      icon: 'chart',
      seldom: () => true,
      shows: (ability, actor) => actor.kind === 'account' && canSome(ability, 'read', yearSubject),
    },
    decorationsNav,
  ],
  calendar: {deadline: plainDeadline},
  tasks: later(async () => (await import('./tasks.ts')).developmentTasks),
  panels: async (parts, caller, of, lang) =>
    ['Duty', 'AppraisalResult'].includes(of.subject) ? panels(parts, caller, of, lang) : [],
  live: {
    'development-plan': later(async () => (await import('./year/year.live.ts')).planPage),
    'development-report': counting(
      courseRecords,
      later(async () => (await import('./year/year.live.ts')).reportPage),
    ),
  },
  completions: {
    'development-plan': {
      hears: [yearSubject, 'Course'],
      dayOf: later(async () => (await import('./year/year.store.ts')).plannedOn),
    },
  },
  disposes: {'development-plan': async () => (await import('./plan/disposable.store.ts')).disposablePlans},
  jobs: {[followJob]: later(async () => (await import('./plan/superior.actions.ts')).followSuperiors)},
  async demo(parts) {
    await (await import('./demo.ts')).developmentDemo(parts)
    await decorationsDemo(parts)
  },
}
