import {setImmediate} from 'node:timers/promises'
import {type Caller, type Deps, system, transact} from '#core'
import {ruleOf} from '#core/rules/engine'
import {holidayCalendar} from '#services/settings'
import type {Day} from '#thai'
import {catalogueOf, catalogueOn} from './catalogue.ts'
import {refreshOfficeLaw} from './change/office-law.ts'
import {checkState, cursorsOf, openCheckState, takeTurn} from './check.store.ts'
import {
  type Check,
  type CheckOptions,
  type CheckReport,
  recordRun,
  reportOf,
  requestedRules,
  type SaveResults,
  stopped,
  walk,
} from './check-steps.ts'
import {countsOfDay, forgetOthers, saveCheckedDay, storedOfDay, writeDay} from './day-result.store.ts'
import {lawOf, periodsByRule} from './law.ts'
import {officeParameters} from './office-parameter.store.ts'
import {recordsBeginOf} from './records-begin.ts'
import {alertRemovals} from './removal/removal.actions.ts'
import {awaitingAlert} from './removal/removal.store.ts'
import {differenceOf} from './result.ts'
import {ruleSubjectsOf, secretSubjects} from './rule-subject.ts'
import {checkStanding, checkSubject} from './standing-check.ts'

/**
 * Checks all records as of one date, using what is recorded now, and stores the results separately. The current
 * results, their history and the recheck marks are unaffected.
 */
async function checkDay(check: Check, day: Day): Promise<CheckReport> {
  const {deps, options} = check
  for (const ruleSubject of check.subjects) {
    const rules = requestedRules(check, ruleSubject)
    if (rules.length > 0) await walk(check, ruleSubject, rules, saveResultsOfDay(day))
  }
  if (!stopped(check)) await conclude(check, day)
  return reportOf(check, await countsOfDay(deps.db, day, options.rule ?? null, secretSubjects(deps.modules)))
}

const saveResultsOfDay =
  (day: Day): SaveResults =>
  async ({db}, of, found) => {
    const difference = differenceOf(await storedOfDay(db, day, of), found)
    await setImmediate()
    return writeDay(db, day, difference)
  }

/**
 * Finishes an as-of check and records it in the audit trail. The date is marked as checked only if all rules were run.
 */
async function conclude(check: Check, day: Day): Promise<void> {
  const {deps, caller, catalogue, options} = check
  await transact(deps, caller, async (tx) => {
    await takeTurn(tx.db)
    if (!options.rule) {
      await forgetOthers(tx.db, day, [...catalogue.rules.keys()])
      await saveCheckedDay(tx.db, day, tx.now)
    }
    const counted = await countsOfDay(tx.db, day, options.rule ?? null, secretSubjects(deps.modules))
    recordRun(tx, reportOf(check, counted), options.rule)
  })
}

/**
 * Checks all records against all rules and stores the results. Without `full`, it checks only what may have changed
 * since the last check: changed records, dates reached, and changed rules, parameters or holidays. For a date other
 * than today, it checks everything as of that date and stores the results separately.
 * @throws Refusal not-found for an unknown rule
 */
export async function checkAll(deps: Deps, options: CheckOptions = {}): Promise<CheckReport> {
  const began = performance.now()
  const check = await openCheck(deps, options)
  const report = check.on === null ? await checkStanding(check) : await checkDay(check, check.on)
  // The alerts are raised as the system, because the user who requested the check did not remove the breaches.
  if ((await awaitingAlert(deps.db)).length > 0)
    await transact(deps, await systemCaller(deps), (tx) => alertRemovals(tx, check))
  return {...report, ms: Math.round(performance.now() - began)}
}

/**
 * Checks the secret records that have changed, without writing to the audit trail or updating the time of the last
 * check.
 */
export async function checkSecrets(deps: Deps, options: CheckOptions): Promise<void> {
  const check = await openCheck(deps, options)
  for (const ruleSubject of check.subjects) if (ruleSubject.secret) await checkSubject(check, ruleSubject)
}

export async function openCheck(deps: Deps, options: CheckOptions): Promise<Check> {
  await refreshOfficeLaw(deps)
  if (options.rule) ruleOf(catalogueOf(deps), options.rule)
  const caller = options.caller ?? (await systemCaller(deps))
  await transact(deps, caller, ({db}) => openCheckState(db))
  return readCheck(deps, caller, options)
}

/**
 * Loads the rules, parameters, holidays and state that a check needs. It writes nothing, so `deps.db` may belong to a
 * transaction.
 */
export async function readCheck(deps: Deps, caller: Caller, options: CheckOptions = {}): Promise<Check> {
  const before = await checkState(deps.db)
  const today = deps.clock.today()
  const asOf = options.asOf ?? today
  // The current results can be as of a date other than today, as in the demo.
  const on = asOf === today || asOf === before.asOf ? null : asOf
  const catalogue = on ? catalogueOn(deps, on) : catalogueOf(deps)
  const numbers = await officeParameters(deps.db)
  const calendar = await holidayCalendar(deps.db)
  const rules = [...catalogue.rules.values()]
  const periods = periodsByRule(rules, numbers)
  const off = await deps.modulesOff(deps.db)
  const inUse = deps.modules.filter(({name}) => !off.includes(name))
  const recordsBegin = await recordsBeginOf(deps.db, inUse, today)
  return {
    deps,
    caller,
    asOf,
    on,
    options,
    catalogue,
    calendar,
    numbers,
    periods,
    subjects: ruleSubjectsOf(inUse),
    recordsBegin,
    law: lawOf(rules, periods, calendar, {off, recordsBegin: [...recordsBegin]}),
    before,
    cursors: await cursorsOf(deps.db),
    done: {records: 0, judged: 0, changed: 0},
  }
}

/** Returns the system caller, under which compliance checks run. */
export async function systemCaller(deps: Deps): Promise<Caller> {
  return {actor: system, ability: await deps.abilityOf(system, deps.db), address: null, requestId: null}
}
