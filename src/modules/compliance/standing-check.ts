import {setImmediate} from 'node:timers/promises'
import {type Tx, transact} from '#core'
import type {Rule, RuleSubject} from '#core/rules'
import {fingerprintOf} from '#core/rules/engine'
import {idsOf} from '#lib'
import type {Day} from '#thai'
import {rulesOf} from './catalogue.ts'
import {forgetCursors, forgetPending, pendingOf, saveCheckState, saveCursor, takeTurn} from './check.store.ts'
import {
  type Check,
  type CheckReport,
  recordRun,
  reportOf,
  requestedRules,
  resultsInOne,
  type SaveResults,
  step,
  stopped,
  walk,
  walkAmong,
} from './check-steps.ts'
import {followRekeyedResults} from './follow-up/index.ts'
import {renewForecast} from './forecast/forecast.actions.ts'
import {keepRemovals} from './removal/removal.actions.ts'
import {
  evaluatedPairs,
  recordsToLookAt,
  resultsOfPair,
  standingCounts,
  storedResults,
  writeDifference,
} from './result.store.ts'
import {type Difference, differenceOf} from './result.ts'
import {secretSubjects} from './rule-subject.ts'

/** Brings the current results up to the day of the check: all, or without `full` only those that may have changed. */
export async function checkStanding(check: Check): Promise<CheckReport> {
  const {deps, options} = check
  await forgetChangedLaw(check)
  const walked: string[] = []
  for (const ruleSubject of check.subjects)
    if (await checkSubject(check, ruleSubject)) walked.push(ruleSubject.subject.name)
  if (!options.rule && !stopped(check)) await forgetRules(check)
  const report = reportOf(check, await standingCounts(deps.db, options.rule ?? null, secretSubjects(deps.modules)))
  if (!stopped(check)) await conclude(check, report, walked)
  return report
}

/** An interrupted check leaves results of both laws. So a rule must count as changed even if its change is taken back. */
async function forgetChangedLaw({deps, caller, before, law}: Check): Promise<void> {
  const same = Object.entries(before.law).filter(([id, fingerprint]) => law[id] === fingerprint)
  if (same.length < Object.keys(before.law).length)
    await transact(deps, caller, ({db}) => saveCheckState(db, {law: Object.fromEntries(same)}))
}

/** @returns whether it went through all records */
export async function checkSubject(check: Check, ruleSubject: RuleSubject): Promise<boolean> {
  const {deps, asOf, before, law, options} = check
  const subject = ruleSubject.subject.name
  const rules = requestedRules(check, ruleSubject)
  if (rules.length === 0) return false
  const pending = await pendingOf(deps.db, subject)
  const marksOfAll = pending.flatMap(({id, subjectId}) => (subjectId === null ? id : []))
  const marked = [...new Set(pending.flatMap(({subjectId}) => subjectId ?? []))]
  // a new day may bring a new period
  const isNewDay = ruleSubject.duty !== undefined && asOf !== before.asOf
  const all = options.full || isNewDay || before.asOf === null || asOf < before.asOf || marksOfAll.length > 0
  const changedRules = rules.filter(({id}) => before.law[id] !== law[id])
  const anew = all ? rules : changedRules
  const isResumed = anew.length > 0 && (await walkOrResume(check, ruleSubject, anew, marksOfAll))
  if (!all || isResumed) await lookAt(check, ruleSubject, rules, marked)
  await renewForecast(check, ruleSubject, changedRules.length + marksOfAll.length > 0 ? null : marked)
  if (pending.length > 0 && !options.rule && !stopped(check))
    await transact(deps, check.caller, ({db}) => forgetPending(db, idsOf(pending)))
  return anew.length > 0
}

/** Goes on where a check of the same day, law and marks was interrupted. @returns whether there was one */
async function walkOrResume(check: Check, ruleSubject: RuleSubject, rules: Rule[], marks: string[]): Promise<boolean> {
  const subject = ruleSubject.subject.name
  const fingerprint = fingerprintOf({
    asOf: check.asOf,
    law: rules.map(({id}) => [id, check.law[id]]),
    marks: marks.toSorted(),
  })
  const cursor = check.cursors.find((each) => each.subject === subject)
  const resumeAfter = cursor?.fingerprint === fingerprint ? cursor.lastId : null
  const save: SaveResults = async (tx, of, found) => {
    const lastId = 'through' in of.stretch && of.stretch.through
    // a check of secrets has no conclusion that would remove its cursor
    if (lastId && !ruleSubject.secret) await saveCursor(tx.db, subject, fingerprint, lastId)
    return saveCurrentResults(check)(tx, of, found)
  }
  await walk(check, ruleSubject, rules, save, resumeAfter)
  return resumeAfter !== null
}

/** Judges records that have changed, or whose results time may have changed. */
async function lookAt(check: Check, ruleSubject: RuleSubject, rules: Rule[], marked: string[]) {
  const ruleIds = idsOf(rules)
  const days = await recordsToLookAt(check.deps.db, ruleSubject.subject.name, check.asOf, ruleIds)
  await walkAmong(check, ruleSubject, rules, [...new Set([...marked, ...days])].sort(), saveCurrentResults(check))
}

/** Makes the new results the current ones. */
const saveCurrentResults =
  (check: Check): SaveResults =>
  async (tx, {subject, rules, stretch}, found) => {
    const difference = differenceOf(await storedResults(tx.db, subject, stretch, rules), found)
    await setImmediate()
    return saveDifference(tx, check, difference)
  }

async function saveDifference(tx: Tx, check: Check, difference: Difference): Promise<number> {
  await keepRemovals(tx, check, difference)
  await followRekeyedResults(tx, difference)
  return writeDifference(tx.db, difference, {asOf: check.asOf, now: tx.now})
}

/** Removes results of rules that are no longer in the catalogue, or of a subject that nobody judges any more. */
async function forgetRules(check: Check): Promise<void> {
  const {deps, catalogue} = check
  const rulesBySubject = new Map(check.subjects.map((each) => [each.subject.name, rulesOf(catalogue, each)]))
  for (const pair of await evaluatedPairs(deps.db)) {
    if (rulesBySubject.get(pair.subject)?.some(({id}) => id === pair.ruleId)) continue
    for (let left = true; left; ) {
      const {changed} = await step(check, async (tx) => {
        const gone = await resultsOfPair(tx.db, pair, resultsInOne)
        return {
          changed: await saveDifference(tx, check, {added: [], differing: new Map(), gone}),
          records: 0,
          judged: 0,
        }
      })
      left = changed === resultsInOne
    }
  }
}

/** Stores the law by which everything was judged, and records the run in the trail unless it found nothing to do. */
async function conclude(check: Check, report: CheckReport, walked: string[]): Promise<void> {
  const {deps, caller, asOf, law, before, options} = check
  const {rule} = options
  await transact(deps, caller, async (tx) => {
    await takeTurn(tx.db)
    await forgetCursors(tx.db, walked)
    await saveCheckState(tx.db, {
      law: rule ? {...before.law, [rule]: law[rule] ?? ''} : law,
      asOf: rule ? before.asOf : asOf,
      firstOn: rule ? before.firstOn : earliest(before.firstOn, asOf),
      checkedAt: tx.now,
      subjects: rule ? before.subjects : report.subjects,
    })
    if (report.changed > 0 || options.full) recordRun(tx, report, rule)
  })
}

const earliest = (first: Day | null, day: Day): Day => (first === null || day < first ? day : first)
