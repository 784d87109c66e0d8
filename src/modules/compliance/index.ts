// Checks the records of all modules against the rules of law, and stores and shows the results.

import type {Module} from '#core'
import {plainDeadline} from '#services/calendar'
import {exportJob} from '#services/exports'
import {planJob} from '#services/jobs'
import {everybody, tasksFor} from '#services/tasks'
import type {Day} from '#thai'
import {abilities, exportResultsJob} from './abilities.ts'
import {paths} from './addresses.ts'
import {lawEntries} from './calendar.ts'
import {dutyTasks} from './calendar-duty/tasks.ts'
import {overview} from './cards.ts'
import {changeMatter, impactJob} from './change/change.ts'
import {markStale, refreshIfStale, watchOfficeLaw} from './change/office-law.ts'
import {exceptionMatter} from './follow-up/follow-up.ts'
import {followMergers, followUpRecords} from './follow-up/index.ts'
import {forecastJob} from './forecast/forecast.ts'
import {checkChanged, checkEverything, checkPastDay, checkSecret, forecast, impact} from './jobs.ts'
import {checkDayJob, checkJob, checkWhatChanges, secretCheckJob} from './listener.ts'
import {lawNumbers} from './number-in-force.ts'
import {resultsPanel} from './panel.ts'
import {records} from './records.ts'
import {assignedTasks, resultTasks} from './result.tasks.ts'
import {resultsSheet} from './result-sheet.ts'
import {dutiesOf, mayKnowResults} from './rule-subject.ts'
import {statementMatter} from './statement/edition.ts'
import {recordWarnings, visibleWarnings} from './warnings.ts'
import {worksHere} from './works-here.ts'

export {
  actSubject,
  type PeriodRead,
  periodId,
} from './calendar-duty/calendar-duty.ts'
export {type IntervalOccurrence, intervalOccurrences, numberedOccurrence} from './calendar-duty/intervals.ts'
export {type OwedYearly, oldestOverdueYear} from './calendar-duty/overdue-year.ts'
export {beginningOfRecords, daysAhead} from './calendar-duty/periods.ts'
export {type Round, roundField, roundFormPath, roundWidget, suggestLinkedRound} from './calendar-duty/round-field.ts'
export {calendarDuty} from './calendar-duty/rule-subject.ts'
export {
  allocateActs,
  findActFor,
  fiscalYearsBetween,
  mayBeOnPaper,
  oncePerPeriod,
  sinceLastTime,
  type YearlyAct,
  yearlyDates,
  yearOccurrence,
} from './calendar-duty/yearly-acts.ts'
export {shippedCatalogue as loadRules} from './catalogue.ts'
export {refreshOfficeLaw} from './change/office-law.ts'
export {checkAll, checkSecrets} from './check.ts'
export {
  breachesForFinding,
  findingFromResultsPath,
  forgetFollowUps,
  linkFinding,
  maxInFinding,
} from './follow-up/index.ts'
export {forecastReport} from './forecast/make-forecast.ts'
export {forgetResults} from './forget.store.ts'
export type {Deadlines} from './number-in-force.ts'
export {deadlines, lawNumbers, numberSources} from './number-in-force.ts'
export {provinceUnit} from './office-parameter.store.ts'
export {recordsBeginOf} from './records-begin.ts'

/**
 * Asserts that a due date is not null. Use it for a deadline that counts from a recorded date and needs no holiday
 * table.
 * @throws Error when the rule gave no due date
 */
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
  // Officials without a role get no menu entry, because their own results appear in their personnel file.
  nav: [
    {
      label: 'compliance.title',
      href: paths.overview,
      group: 'governance',
      order: 1,
      shows: (ability, actor, {modules}) => worksHere(actor) && mayKnowResults(modules, ability),
    },
  ],
  calendar: {deadline: plainDeadline, entries: lawEntries},
  tasks: [
    tasksFor(({actor}) => worksHere(actor), resultTasks),
    tasksFor(everybody, assignedTasks),
    tasksFor(({ability}, {modules}) => dutiesOf(modules, ability).length > 0, dutyTasks),
  ],
  responsibilities: async () => (await import('./responsibilities.ts')).responsibilities,
  overview,
  jobs: {
    [checkJob]: checkChanged,
    [secretCheckJob]: checkSecret,
    'compliance.check-all': checkEverything,
    [checkDayJob]: checkPastDay,
    [forecastJob]: forecast,
    [impactJob]: impact,
    [exportResultsJob]: exportJob(resultsSheet),
  },
  approvalKinds: {
    [changeMatter]: async () => (await import('./change/change.paper.ts')).changeApproval,
    [exceptionMatter]: async () => (await import('./follow-up/exception.paper.ts')).exceptionApproval,
    [statementMatter]: async () => (await import('./statement/statement.paper.ts')).statementApproval,
  },
  issuedDocuments: async () => [(await import('./statement/statement.paper.ts')).statementDocument],
  paperActs: {[exceptionMatter]: async () => (await import('./follow-up/exception.actions.ts')).exceptionOnPaper},
  listeners: (deps) => [checkWhatChanges(deps.modules), markStale(deps), followMergers],
  middleware: refreshIfStale,
  records: {...records, ...followUpRecords},
  search: {sources: async () => (await import('./search.ts')).sources},
  lawNumbers,
  panels: resultsPanel,
  recordWarnings,
  visibleWarnings,
  async start(deps) {
    // Run a check at start-up, because a new release may contain changed rules.
    await planJob(deps.db, {kind: checkJob, slot: checkJob})
    await planJob(deps.db, {kind: forecastJob, slot: forecastJob})
    await watchOfficeLaw(deps)
  },
  stop: async ({officeLaw}) => clearInterval(officeLaw.timer),
}
