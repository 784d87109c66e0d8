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
 * Judges everything as of one day by what is recorded now, and keeps the results beside the current ones. These, their
 * history and the marks of changed records stay as they are.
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

/** A run for one rule leaves the others as they are. The day counts as checked only when all rules were. */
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
 * Judges all records by all rules and stores the results; without `full`, only what may have changed since the last
 * check (changed records, days reached, changed rules, numbers or holidays). For another day than today it judges
 * everything as of that day and keeps the results apart from the current ones.
 * @throws Refusal not-found for an unknown rule
 */
export async function checkAll(deps: Deps, options: CheckOptions = {}): Promise<CheckReport> {
  const began = performance.now()
  const check = await openCheck(deps, options)
  const report = check.on === null ? await checkStanding(check) : await checkDay(check, check.on)
  // as the system, since whoever asked for the check has removed nothing
  if ((await awaitingAlert(deps.db)).length > 0)
    await transact(deps, await systemCaller(deps), (tx) => alertRemovals(tx, check))
  return {...report, ms: Math.round(performance.now() - began)}
}

/** Judges the secret records that have changed. Neither the trail nor the time of the last check tells of it. */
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

/** It only reads, so `deps.db` may be that of a transaction. */
export async function readCheck(deps: Deps, caller: Caller, options: CheckOptions = {}): Promise<Check> {
  const before = await checkState(deps.db)
  const today = deps.clock.today()
  const asOf = options.asOf ?? today
  // current results may be as of another day than the calendar's: those of the demo are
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

/** Checks run as the system. */
export async function systemCaller(deps: Deps): Promise<Caller> {
  return {actor: system, ability: await deps.abilityOf(system, deps.db), address: null, requestId: null}
}
