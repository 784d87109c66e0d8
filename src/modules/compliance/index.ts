// Checks the records of all modules against the rules of law, and stores and shows the results.

import type {Module} from '#core'
import {defaultDeadlineLabel} from '#services/calendar'
import {createListExportJob} from '#services/exports'
import {scheduleJob} from '#services/jobs'
import {allUsersAudience, defineDeadlineSource, defineTaskSource} from '#services/tasks'
import type {Day} from '#thai'
import {abilities, exportResultsJob} from './abilities.ts'
import {compliancePaths} from './addresses.ts'
import {listLegalDeadlineEntries} from './calendar.ts'
import {complianceOverviewCards} from './cards.ts'
import {ruleChangeImpactJobName} from './change/change.ts'
import {
  createRuleCacheInvalidator,
  refreshStaleRuleChangesMiddleware,
  watchOfficeRuleChanges,
} from './change/office-law.ts'
import {hasRoleBeyondSingleRecord} from './compliance-roles.ts'
import {ruleDeadlines} from './deadline/deadline.tasks.ts'
import {beforeRecordsTasks} from './follow-up/before-records.tasks.ts'
import {canListExceptions, loadRuleExceptionTasks} from './follow-up/exception.tasks.ts'
import {followUpMergeListener, resultFollowUpRecordKinds} from './follow-up/index.ts'
import {forecastJob} from './forecast/forecast.ts'
import {
  runForecastJob,
  runFullCheckJob,
  runIncrementalCheckJob,
  runPastDateCheckJob,
  runRuleChangeImpactJob,
  runSecretRecordsComplianceJob,
} from './jobs.ts'
import {
  createComplianceRecheckListener,
  incrementalCheckJobName,
  pastDateCheckJobName,
  secretRecordCheckJobName,
} from './listener.ts'
import {loadRuleParametersAndEvaluator} from './number-in-force.ts'
import {resultsPanel} from './panel.ts'
import {parameterOrder} from './parameter-order.invariants.ts'
import {records} from './records.ts'
import {assignedResultTasks, undatedBreachTasks} from './result.tasks.ts'
import {canSeeAnyResults} from './rule-subject.ts'
import {filterVisibleComplianceWarnings, recordWarnings} from './warnings.ts'

export {
  type DutyPeriodData,
  defineSingleActionDutyFacts,
  dutyPeriodId,
  dutyPeriodOnDate,
} from './calendar-duty/calendar-duty.ts'
export {
  buildNumberedOccurrenceLabel,
  type IntervalOccurrence,
  listDutyIntervals,
  openAfterRecordedAct,
} from './calendar-duty/intervals.ts'
export {findOldestOverdueDutyYear, type YearlyDutyRef} from './calendar-duty/overdue-year.ts'
export {calculateDutyReminderDays, dutyPeriodName, loadRecordStartDates} from './calendar-duty/periods.ts'
export {
  addDutyRoundToPath,
  buildUnfulfilledDutyRoundDropdown,
  type DutyOccurrenceWithDueDate,
  preselectDutyRoundFromQuery,
  recurringDutyRoundField,
} from './calendar-duty/round-field.ts'
export {defineCalendarDuty} from './calendar-duty/rule-subject.ts'
export {
  buildOncePerFiscalYearFacts,
  buildRollingYearlyDutyFacts,
  buildYearOccurrenceLabel,
  createYearlyDutyDateLookup,
  findDutyCompletionForYear,
  fiscalYearsBetween,
  groupCompletionsByFiscalYear,
  mayDutyPredateRecordKeeping,
  type YearlyDutyCompletion,
} from './calendar-duty/yearly-acts.ts'
export {loadBuiltInRuleCatalogue} from './catalogue.ts'
export {refreshOfficeRuleChanges} from './change/office-law.ts'
export {checkSecretRecords, runComplianceCheck} from './check.ts'
export type {DeadlineWording, RuleDeadline} from './deadline/deadline.ts'
export {findNextRequiredFact, listExceptedResults, listRuleDeadlines} from './deadline/open-deadlines.ts'
export {deleteResultsOfRecords} from './delete-results.store.ts'
export {formatResultKey} from './follow-up/follow-up.ts'
export {
  deleteResultFollowUps,
  findingFromResultsPath,
  linkResultsToFinding,
  loadBreachesForNewFinding,
  maxBreachesPerFinding,
} from './follow-up/index.ts'
export {calculateBreachForecast} from './forecast/make-forecast.ts'
export type {RuleDeadlineCalculator} from './number-in-force.ts'
export {createParameterSourceLookup, loadRuleDeadlines, loadRuleParametersAndEvaluator} from './number-in-force.ts'
export {findRootUnitId} from './office-parameter.store.ts'
export {loadRecordKeepingStartDates} from './records-begin.ts'

/**
 * Asserts that a due date is not null. Use it for a deadline that counts from a recorded date and needs no holiday
 * table.
 * @throws Error when the rule gave no due date
 */
export function requireDueDate(dueOn: Day | null): Day {
  if (dueOn === null) throw new Error('the rule gives no last day')
  return dueOn
}

export const compliance: Module = {
  name: 'compliance',
  api: {area: 'compliance', operations: async () => (await import('./api.ts')).operations},
  pages: {under: ['compliance'], read: async () => (await import('./routes.ts')).routes},
  lists: async () => (await import('./lists.ts')).lists,
  bulkActions: async () => (await import('./follow-up/follow-up.bulk.ts')).bulkActions,
  reminders: {RuleResult: async () => (await import('./follow-up/follow-up.reminder.ts')).resultReminder},
  abilities,
  // Officials without a role get no menu entry, because their own results appear in their personnel file.
  nav: [
    {
      label: 'compliance.title',
      href: compliancePaths.overview,
      group: 'governance',
      order: 1,
      shows: (ability, actor, {modules}) => hasRoleBeyondSingleRecord(actor) && canSeeAnyResults(modules, ability),
    },
  ],
  calendar: {deadline: defaultDeadlineLabel, entries: listLegalDeadlineEntries},
  tasks: [
    defineTaskSource(allUsersAudience, assignedResultTasks),
    defineDeadlineSource(allUsersAudience, ruleDeadlines),
    defineTaskSource(({actor}) => hasRoleBeyondSingleRecord(actor), undatedBreachTasks),
    defineTaskSource(({actor}) => hasRoleBeyondSingleRecord(actor), beforeRecordsTasks),
    defineTaskSource(
      ({ability}) => canListExceptions(ability),
      (deps, {ability}) => loadRuleExceptionTasks(deps, ability),
    ),
  ],
  responsibilities: async () => (await import('./responsibilities.ts')).responsibilities,
  overview: complianceOverviewCards,
  jobs: {
    [incrementalCheckJobName]: runIncrementalCheckJob,
    [secretRecordCheckJobName]: runSecretRecordsComplianceJob,
    'compliance.check-all': runFullCheckJob,
    [pastDateCheckJobName]: runPastDateCheckJob,
    [forecastJob]: runForecastJob,
    [ruleChangeImpactJobName]: runRuleChangeImpactJob,
    [exportResultsJob]: createListExportJob(async () => (await import('./result.list.ts')).resultList),
  },
  documents: {
    'rule-change': {approval: async () => (await import('./change/change.paper.ts')).ruleChangeApproval},
    'rule-exception': {
      approval: async () => (await import('./follow-up/exception.paper.ts')).exceptionApproval,
      paper: {
        'rule-exception': async () => (await import('./follow-up/exception.actions.ts')).ruleExceptionOnPaperHandler,
      },
    },
    'compliance-statement': {
      approval: async () => (await import('./statement/statement.paper.ts')).statementApproval,
      template: async () => (await import('./statement/statement.paper.ts')).statementDocument,
    },
  },
  invariants: [parameterOrder],
  proposedTexts: {read: async () => [(await import('./statement/edition.texts.ts')).statementTexts]},
  listeners: (deps) => [
    createComplianceRecheckListener(deps.modules),
    createRuleCacheInvalidator(deps),
    followUpMergeListener,
  ],
  middleware: refreshStaleRuleChangesMiddleware,
  records: {...records, ...resultFollowUpRecordKinds},
  search: {sources: async () => (await import('./search.ts')).sources},
  lawNumbers: loadRuleParametersAndEvaluator,
  panels: resultsPanel,
  recordWarnings,
  visibleWarnings: filterVisibleComplianceWarnings,
  async start(deps) {
    // Run a check at start-up, because a new release may contain changed rules.
    await scheduleJob(deps.db, {kind: incrementalCheckJobName, slot: incrementalCheckJobName})
    await scheduleJob(deps.db, {kind: forecastJob, slot: forecastJob})
    await watchOfficeRuleChanges(deps)
  },
  stop: async ({officeLaw}) => clearInterval(officeLaw.timer),
}
