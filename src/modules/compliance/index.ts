// Checks the records of all modules against the rules of law, and stores and shows the results.

import type {Module} from '#core'
import {lazy} from '#lib'
import {plainDeadline} from '#services/calendar'
import {exportJob} from '#services/exports'
import {planJob} from '#services/jobs'
import {everybody, tasksFor} from '#services/tasks'
import type {Day} from '#thai'
import {abilities, exportResultsJob} from './abilities.ts'
import {paths} from './addresses.ts'
import {changeMatter, impactJob} from './change/change.ts'
import {markStale, refreshIfStale, watchOfficeLaw} from './change/office-law.ts'
import {exceptionMatter} from './follow-up/follow-up.ts'
import {followMergers, followUpRecords} from './follow-up/index.ts'
import {forecastJob} from './forecast/forecast.ts'
import {checkDayJob, checkJob, checkWhatChanges, secretCheckJob} from './listener.ts'
import {records} from './records.ts'
import {dutiesOf, mayKnowResults} from './rule-subject.ts'
import {worksHere} from './works-here.ts'

export {
  actSubject,
  calendarDuty,
  oncePerPeriod,
  type PeriodRead,
  periodId,
  sinceLastTime,
} from './calendar-duty/calendar-duty.ts'
export {refreshOfficeLaw} from './change/office-law.ts'
export {
  breachesForFinding,
  findingFromResultsPath,
  forgetFollowUps,
  linkFinding,
  mostInFinding,
} from './follow-up/index.ts'
export type {Deadlines} from './number-in-force.ts'
export {provinceUnit} from './office-parameter.store.ts'

/** @throws CatalogueError when a file of rules that came with the program is wrong */
export const loadRules = async (deps: {modules: readonly Module[]}) =>
  (await import('./catalogue.ts')).shippedCatalogue(deps)
export const checkAll = lazy(async () => (await import('./check.ts')).checkAll)
export const checkSecrets = lazy(async () => (await import('./check.ts')).checkSecrets)
export const deadlines: typeof import('./number-in-force.ts').deadlines = async (...args) =>
  (await import('./number-in-force.ts')).deadlines(...args)
export const forecastReport = lazy(async () => (await import('./forecast/make-forecast.ts')).forecastReport)
export const forgetResults = lazy(async () => (await import('./forget.store.ts')).forgetResults)
export const lawNumbers = lazy(async () => (await import('./number-in-force.ts')).lawNumbers)
export const numberSources = lazy(async () => (await import('./number-in-force.ts')).numberSources)

/** For a last day that is counted from a recorded day and without holidays. @throws Error when its rule gave none */
export function certain(dueOn: Day | null): Day {
  if (dueOn === null) throw new Error('the rule gives no last day')
  return dueOn
}

export const compliance: Module = {
  name: 'compliance',
  api: {
    area: 'compliance',
    closed: /^\/compliance\/(rule-changes|results\/.*\/exception|rules\/.*\/(confirmation|numbers|end)$)/,
    lists: async () => (await import('./described.ts')).lists,
  },
  pages: {under: ['compliance'], read: async () => (await import('./routes.ts')).routes},
  abilities,
  // an official without a role finds his own results in his file
  nav: [
    {
      label: 'compliance.title',
      href: paths.overview,
      group: 'governance',
      order: 1,
      shows: (ability, actor, {modules}) => worksHere(actor) && mayKnowResults(modules, ability),
    },
  ],
  calendar: {deadline: plainDeadline, entries: lazy(async () => (await import('./calendar.ts')).lawEntries)},
  tasks: [
    tasksFor(
      ({actor}) => worksHere(actor),
      async () => (await import('./result.tasks.ts')).resultTasks,
    ),
    tasksFor(everybody, async () => (await import('./result.tasks.ts')).assignedTasks),
    tasksFor(
      ({ability}, {modules}) => dutiesOf(modules, ability).length > 0,
      async () => (await import('./calendar-duty/tasks.ts')).dutyTasks,
    ),
  ],
  responsibilities: async () => (await import('./responsibilities.ts')).responsibilities,
  overview: lazy(async () => (await import('./cards.ts')).overview),
  jobs: {
    [checkJob]: lazy(async () => (await import('./jobs.ts')).checkChanged),
    [secretCheckJob]: lazy(async () => (await import('./jobs.ts')).checkSecret),
    'compliance.check-all': lazy(async () => (await import('./jobs.ts')).checkEverything),
    [checkDayJob]: lazy(async () => (await import('./jobs.ts')).checkPastDay),
    [forecastJob]: lazy(async () => (await import('./jobs.ts')).forecast),
    [impactJob]: lazy(async () => (await import('./jobs.ts')).impact),
    [exportResultsJob]: exportJob(lazy(async () => (await import('./result-sheet.ts')).resultsSheet)),
  },
  approvalKinds: {
    [changeMatter]: async () => (await import('./change/change.paper.ts')).changeApproval,
    [exceptionMatter]: async () => (await import('./follow-up/exception.paper.ts')).exceptionApproval,
  },
  paperActs: {[exceptionMatter]: async () => (await import('./follow-up/exception.actions.ts')).exceptionOnPaper},
  listeners: (deps) => [checkWhatChanges(deps.modules), markStale(deps), followMergers],
  middleware: refreshIfStale,
  records: {...records, ...followUpRecords},
  search: {sources: async () => (await import('./search.ts')).sources},
  lawNumbers,
  panels: lazy(async () => (await import('./panel.ts')).resultsPanel),
  async start(deps) {
    // a new release may contain changed rules
    await planJob(deps.db, {kind: checkJob, slot: checkJob})
    await planJob(deps.db, {kind: forecastJob, slot: forecastJob})
    await watchOfficeLaw(deps)
  },
  stop: async ({officeLaw}) => clearInterval(officeLaw.timer),
}
