import {setImmediate} from 'node:timers/promises'
import {isDeepStrictEqual} from 'node:util'
import {type Tx, transact} from '#core'
import type {Rule, RuleSubject} from '#core/rules'
import {computeJsonFingerprint} from '#core/rules/engine'
import {pluckIds} from '#lib'
import type {Day} from '#thai'
import {listRulesOfSubject} from './catalogue.ts'
import {
  acquireCheckLock,
  deleteCheckCursors,
  deleteRecheckMarks,
  listRecordsMarkedForRecheck,
  saveCheckCursor,
  saveCheckState,
} from './check.store.ts'
import {
  buildCheckReport,
  type CheckContext,
  type CheckReport,
  type CheckSummary,
  checkAllRecords,
  checkRecordsByIds,
  isCheckAborted,
  listRulesToCheck,
  recordCheckRun,
  resultsPerTransaction,
  runCheckStep,
  type SaveCheckResults,
} from './check-steps.ts'
import {updateFollowUpOccurrenceKeys} from './follow-up/index.ts'
import {refreshForecast} from './forecast/forecast.actions.ts'
import {isNewRelease} from './law.ts'
import {selectNightlyRecords} from './nightly-records.store.ts'
import {recordRemovedBreaches} from './removal/removal.actions.ts'
import {
  countCurrentResults,
  listObsoleteResultIds,
  listRecordsDueForRecheck,
  listStoredResults,
  listSubjectRulePairs,
  listSubjectsDueForRecheck,
  saveChangedRuleResults,
} from './result.store.ts'
import {diffResults, type ResultDifference} from './result.ts'
import {secretRuleSubjectNames} from './rule-subject.ts'

/**
 * Re-evaluates the stored compliance results as of the check's date. With the `full` option, every result is
 * re-evaluated. Without it, only results that may have changed are.
 */
export async function updateCurrentResults(check: CheckContext): Promise<CheckReport> {
  const walked = await checkEveryRecordType(check)
  if (!check.options.rule && !isCheckAborted(check)) await removeObsoleteResults(check)
  const report = await countForReport(check)
  if (!isCheckAborted(check)) await finishCheck(check, report, walked)
  return report
}

/**
 * Re-evaluates the results that a save may have changed. Unless the rules have changed, it leaves out the two steps that
 * read the stored results of all years: removing obsolete results, and counting the totals.
 */
export async function updateResultsAfterChange(check: CheckContext): Promise<CheckSummary> {
  if (!isDeepStrictEqual(check.law, check.before.law)) return updateCurrentResults(check)
  const walked = await checkEveryRecordType(check)
  const {judged, changed} = check.done
  const summary = {asOf: check.asOf, standing: true, judged, changed}
  if (!isCheckAborted(check)) await finishCheck(check, summary, walked)
  return summary
}

async function countForReport(check: CheckContext): Promise<CheckReport> {
  const {deps, options} = check
  const totals = await countCurrentResults(deps.db, options.rule ?? null, secretRuleSubjectNames(deps.modules))
  return buildCheckReport(check, totals)
}

/** @returns the names of the record types of which every record was checked */
async function checkEveryRecordType(check: CheckContext): Promise<string[]> {
  await invalidateChangedRules(check)
  return checkRecordTypes(check, check.subjects)
}

/** What awaits the check of one record type: the marks of changed records, and whether any recheck date has come. */
type PendingWork = {marks: {id: string; subjectId: string | null}[]; isDue: boolean}

/**
 * Checks the given record types. A record that changes meanwhile is left to the job that its change has scheduled.
 * @returns the names of the record types of which every record was checked
 */
export async function checkRecordTypes(check: CheckContext, subjects: readonly RuleSubject[]): Promise<string[]> {
  const {db} = check.deps
  const marks = Map.groupBy(await listRecordsMarkedForRecheck(db), ({subject}) => subject)
  const due = await listSubjectsDueForRecheck(db, check.asOf)
  const walked: string[] = []
  for (const ruleSubject of subjects) {
    const {name} = ruleSubject.subject
    const pending = {marks: marks.get(name) ?? [], isDue: due.includes(name)}
    if (await checkRecordType(check, ruleSubject, pending)) walked.push(name)
  }
  return walked
}

/**
 * Deletes the stored hash of each changed rule, so that the rule counts as changed until a check completes. If this
 * check is interrupted, the rule's results are a mix of old and new. They must then be recalculated even if the rule is
 * changed back.
 */
async function invalidateChangedRules({deps, caller, before, law}: CheckContext): Promise<void> {
  const same = Object.entries(before.law).filter(([id, fingerprint]) => law[id] === fingerprint)
  if (same.length < Object.keys(before.law).length)
    await transact(deps, caller, ({db}) => saveCheckState(db, {law: Object.fromEntries(same)}))
}

/**
 * Updates the current results of one type of record, and refreshes its forecast of breaches.
 * @returns whether every record of that type was checked
 */
async function checkRecordType(check: CheckContext, ruleSubject: RuleSubject, {marks, isDue}: PendingWork) {
  const {deps, asOf, before, law, options} = check
  const subject = ruleSubject.subject.name
  const rules = listRulesToCheck(check, ruleSubject)
  if (rules.length === 0) return false
  const marksOfAll = marks.flatMap(({id, subjectId}) => (subjectId === null ? id : []))
  const marked = [...new Set(marks.flatMap(({subjectId}) => subjectId ?? []))]
  // All periods of a recurring duty are checked again on each new day, because a new period may have begun without any
  // record changing.
  const isNewDay = ruleSubject.duty !== undefined && asOf !== before.asOf
  const isOutdated = isNewDay || before.asOf === null || asOf < before.asOf || marksOfAll.length > 0
  const all = options.full || isOutdated
  const changedRules = rules.filter(({id}) => isNewRelease(check) || before.law[id] !== law[id])
  const anew = all ? rules : changedRules
  const tonight = isOutdated || changedRules.length > 0 ? null : await selectNightlyRecords(check, ruleSubject)
  const isPartial =
    anew.length > 0 && (await checkAllOrResume(check, ruleSubject, anew, marksOfAll, tonight?.recentAfterId ?? null))
  if (!all || isPartial) {
    const due = isDue ? await listRecordsDueForRecheck(deps.db, subject, asOf, pluckIds(rules)) : []
    const ids = [...new Set([...marked, ...(tonight?.olderIds ?? []), ...due])].sort()
    await checkRecordsByIds(check, ruleSubject, rules, ids, saveCurrentResults(check))
  }
  await refreshForecast(check, ruleSubject, changedRules.length + marksOfAll.length > 0 ? null : marked)
  if (marks.length > 0 && !options.rule && !isCheckAborted(check))
    await transact(deps, check.caller, ({db}) => deleteRecheckMarks(db, pluckIds(marks)))
  return anew.length > 0
}

/**
 * Checks all records of one type, or those whose ID is above `after`, against the compliance rules. An interrupted check
 * continues where it stopped, provided that the date, the rules and the queued rechecks are unchanged.
 * @returns whether the check skipped the first records
 */
async function checkAllOrResume(
  check: CheckContext,
  ruleSubject: RuleSubject,
  rules: Rule[],
  marks: string[],
  after: string | null,
): Promise<boolean> {
  const subject = ruleSubject.subject.name
  const fingerprint = computeJsonFingerprint({
    asOf: check.asOf,
    law: rules.map(({id}) => [id, check.law[id]]),
    release: check.law.release,
    marks: marks.toSorted(),
    isRecentOnly: after !== null,
  })
  const cursor = check.cursors.find((each) => each.subject === subject)
  const resumeAfter = cursor?.fingerprint === fingerprint ? cursor.lastId : after
  const save: SaveCheckResults = async (tx, of, found) => {
    const lastId = 'through' in of.stretch && of.stretch.through
    // Save the last checked ID, so that an interrupted check can resume there. Skip this for secret record types: a
    // separate job checks them, and that job would never delete the saved ID.
    if (lastId && !ruleSubject.secret) await saveCheckCursor(tx.db, subject, fingerprint, lastId)
    return saveCurrentResults(check)(tx, of, found)
  }
  await checkAllRecords(check, ruleSubject, rules, save, resumeAfter)
  return resumeAfter !== null
}

/**
 * Returns a function that replaces the stored current compliance results with newly evaluated ones, writing only the
 * differences.
 */
const saveCurrentResults =
  (check: CheckContext): SaveCheckResults =>
  async (tx, {subject, rules, stretch}, found) => {
    const difference = diffResults(await listStoredResults(tx.db, subject, stretch, rules), found)
    await setImmediate()
    return saveDifference(tx, check, difference)
  }

async function saveDifference(tx: Tx, check: CheckContext, difference: ResultDifference): Promise<number> {
  await recordRemovedBreaches(tx, check, difference)
  await updateFollowUpOccurrenceKeys(tx, difference)
  return saveChangedRuleResults(tx.db, difference, {asOf: check.asOf, now: tx.now})
}

/** Removes the results of rules that are no longer in the catalogue, and of subjects that are no longer checked. */
async function removeObsoleteResults(check: CheckContext): Promise<void> {
  const {deps, catalogue} = check
  const rulesBySubject = new Map(check.subjects.map((each) => [each.subject.name, listRulesOfSubject(catalogue, each)]))
  for (const pair of await listSubjectRulePairs(deps.db)) {
    if (rulesBySubject.get(pair.subject)?.some(({id}) => id === pair.ruleId)) continue
    for (let left = true; left;) {
      const {changed} = await runCheckStep(check, async (tx) => {
        const gone = await listObsoleteResultIds(tx.db, pair, resultsPerTransaction)
        return {
          changed: await saveDifference(tx, check, {added: [], differing: new Map(), gone}),
          records: 0,
          judged: 0,
        }
      })
      left = changed === resultsPerTransaction
    }
  }
}

/**
 * Saves the check's state with the rule fingerprints that it used. A full check, or one that changed results, is
 * recorded in the audit trail.
 */
async function finishCheck(check: CheckContext, report: CheckSummary, walked: string[]): Promise<void> {
  const {deps, caller, asOf, law, before, options} = check
  const {rule} = options
  await transact(deps, caller, async (tx) => {
    await acquireCheckLock(tx.db)
    await deleteCheckCursors(tx.db, walked)
    await saveCheckState(tx.db, {
      law: rule ? {...before.law, [rule]: law[rule] ?? ''} : law,
      asOf: rule ? before.asOf : asOf,
      firstOn: rule ? before.firstOn : earliest(before.firstOn, asOf),
      checkedAt: tx.now,
      subjects: rule ? before.subjects : (report.subjects ?? before.subjects),
    })
    if (report.changed > 0 || options.full) recordCheckRun(tx, report, rule)
  })
}

const earliest = (first: Day | null, day: Day): Day => (first === null || day < first ? day : first)
