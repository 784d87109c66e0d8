import {setImmediate} from 'node:timers/promises'
import {type Caller, type Deps, systemActor, transact} from '#core'
import {requireCatalogueRule} from '#core/rules/engine'
import type {Day} from '#thai'
import {currentRuleCatalogue, ruleCatalogueOnDate} from './catalogue.ts'
import {refreshOfficeRuleChanges} from './change/office-law.ts'
import {acquireCheckLock, ensureCheckStateRow, listCheckCursors, loadCheckState} from './check.store.ts'
import {
  buildCheckReport,
  type CheckContext,
  type CheckOptions,
  type CheckReport,
  type CheckSummary,
  checkAllRecords,
  isCheckAborted,
  listRulesToCheck,
  recordCheckRun,
  type SaveCheckResults,
} from './check-steps.ts'
import {checkRecordTypes, updateCurrentResults, updateResultsAfterChange} from './current-check.ts'
import {
  countResultsAsOfDate,
  deleteObsoleteDayResults,
  listStoredDayResults,
  markRulesCheckedForDate,
  writeDayResults,
} from './day-result.store.ts'
import {loadEvaluationRules} from './evaluation-rules.ts'
import {fingerprintRules} from './law.ts'
import {alertRemovedBreaches} from './removal/removal.actions.ts'
import {listRemovalsAwaitingAlert} from './removal/removal.store.ts'
import {diffResults} from './result.ts'
import {listRuleSubjects, secretRuleSubjectNames} from './rule-subject.ts'

/**
 * Checks all records as of one date, using what is recorded now, and stores the results separately. The current
 * results, their history and the recheck marks are unaffected.
 */
async function checkAsOfDate(check: CheckContext, day: Day): Promise<CheckReport> {
  const {deps, options} = check
  for (const ruleSubject of check.subjects) {
    const rules = listRulesToCheck(check, ruleSubject)
    if (rules.length > 0) await checkAllRecords(check, ruleSubject, rules, saveResultsOfDay(day))
  }
  if (!isCheckAborted(check)) await finishAsOfCheck(check, day)
  return buildCheckReport(
    check,
    await countResultsAsOfDate(deps.db, day, options.rule ?? null, secretRuleSubjectNames(deps.modules)),
  )
}

const saveResultsOfDay =
  (day: Day): SaveCheckResults =>
  async ({db}, of, found) => {
    const difference = diffResults(await listStoredDayResults(db, day, of), found)
    await setImmediate()
    return writeDayResults(db, day, difference)
  }

/**
 * Finishes a compliance check that was run for a date other than today, and records it in the audit trail. The date is
 * marked as checked only if all rules were run.
 */
async function finishAsOfCheck(check: CheckContext, day: Day): Promise<void> {
  const {deps, caller, catalogue, options} = check
  await transact(deps, caller, async (tx) => {
    await acquireCheckLock(tx.db)
    if (!options.rule) {
      await deleteObsoleteDayResults(tx.db, day, [...catalogue.rules.keys()])
      await markRulesCheckedForDate(tx.db, day, tx.now)
    }
    const counted = await countResultsAsOfDate(tx.db, day, options.rule ?? null, secretRuleSubjectNames(deps.modules))
    recordCheckRun(tx, buildCheckReport(check, counted), options.rule)
  })
}

/**
 * Checks all records against all rules and stores the results. Without `full`, it checks only what may have changed
 * since the last check: changed records, dates reached, and changed rules, parameters or holidays. For a date other
 * than today, it checks everything as of that date and stores the results separately.
 * @throws Refusal not-found for an unknown rule
 */
export async function runComplianceCheck(deps: Deps, options: CheckOptions = {}): Promise<CheckReport> {
  const began = performance.now()
  const check = await prepareComplianceCheck(deps, options)
  const report = check.on === null ? await updateCurrentResults(check) : await checkAsOfDate(check, check.on)
  await raisePendingAlerts(check)
  return {...report, ms: Math.round(performance.now() - began)}
}

/**
 * Checks what may have changed since the last check. Unlike `runComplianceCheck`, it reports totals only if the rules
 * have changed.
 */
export async function checkAfterChange(deps: Deps, options: CheckOptions): Promise<CheckSummary> {
  const check = await prepareComplianceCheck(deps, options)
  const summary = await updateResultsAfterChange(check)
  await raisePendingAlerts(check)
  return summary
}

/**
 * Raises the alerts about breaches that have disappeared, in the name of the system. The user who started the check did
 * not cause them to disappear.
 */
async function raisePendingAlerts(check: CheckContext): Promise<void> {
  const {deps} = check
  if ((await listRemovalsAwaitingAlert(deps.db)).length > 0)
    await transact(deps, await buildSystemCaller(deps), (tx) => alertRemovedBreaches(tx, check))
}

/**
 * Checks the secret records that have changed, without writing to the audit trail or updating the time of the last
 * check.
 */
export async function checkSecretRecords(deps: Deps, options: CheckOptions): Promise<void> {
  const check = await prepareComplianceCheck(deps, options)
  const secretSubjects = check.subjects.filter(({secret}) => secret)
  await checkRecordTypes(check, secretSubjects)
}

export async function prepareComplianceCheck(deps: Deps, options: CheckOptions): Promise<CheckContext> {
  await refreshOfficeRuleChanges(deps)
  if (options.rule) requireCatalogueRule(currentRuleCatalogue(deps), options.rule)
  const caller = options.caller ?? (await buildSystemCaller(deps))
  await transact(deps, caller, ({db}) => ensureCheckStateRow(db))
  return loadCheckContext(deps, caller, options)
}

/**
 * Loads the rules, parameters, holidays and state that a check needs. It writes nothing, so `deps.db` may belong to a
 * transaction.
 */
export async function loadCheckContext(deps: Deps, caller: Caller, options: CheckOptions = {}): Promise<CheckContext> {
  const before = await loadCheckState(deps.db)
  const today = deps.clock.today()
  const asOf = options.asOf ?? today
  // `on` is the date of a check whose results are stored separately, or null if the check updates the current results.
  // It is null for today, and for the date on which the current results were calculated. Those two dates can differ,
  // for example in the demo.
  const on = asOf === today || asOf === before.asOf ? null : asOf
  const catalogue = on ? ruleCatalogueOnDate(deps, on) : currentRuleCatalogue(deps)
  const evaluationRules = await loadEvaluationRules(deps, catalogue, asOf)
  const {periods, calendar, recordsBegin} = evaluationRules
  const off = await deps.modulesOff(deps.db)
  return {
    ...evaluationRules,
    deps,
    caller,
    on,
    options,
    subjects: listRuleSubjects(deps.modules.filter(({name}) => !off.includes(name))),
    law: fingerprintRules([...catalogue.rules.values()], periods, calendar, {off, recordsBegin: [...recordsBegin]}),
    before,
    cursors: await listCheckCursors(deps.db),
    done: {records: 0, judged: 0, changed: 0},
  }
}

/** Returns the system caller, under which compliance checks run. */
export async function buildSystemCaller(deps: Deps): Promise<Caller> {
  return {actor: systemActor, ability: await deps.abilityOf(systemActor, deps.db), address: null, requestId: null}
}
