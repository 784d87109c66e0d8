import {setImmediate} from 'node:timers/promises'
import {transact} from '#core'
import type {Day} from '#thai'
import {takeTurn} from './check.store.ts'
import {
  type Check,
  type CheckReport,
  recordRun,
  reportOf,
  requestedRules,
  type SaveResults,
  stopped,
  walk,
} from './check-steps.ts'
import {countsOfDay, forgetOthers, saveCheckedDay, storedOfDay, writeDay} from './day-result.store.ts'
import {differenceOf} from './result.ts'
import {secretSubjects} from './rule-subject.ts'

/**
 * Judges everything as of one day by what is recorded now, and keeps the results beside the current ones. These, their
 * history and the marks of changed records stay as they are.
 */
export async function checkDay(check: Check, day: Day): Promise<CheckReport> {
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
