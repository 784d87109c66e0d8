// Lists the open deadlines of rules from the stored results. A record that awaits its check is evaluated on the spot, so
// that a duty is gone from the page that follows its form.
import {cached, type Deps, type Reader, readWithoutDependencies} from '#core'
import {breachState, type Rule, type RuleSubject} from '#core/rules'
import type {Catalogue} from '#core/rules/engine'
import {type Day, endOfTime} from '#thai'
import {currentRuleCatalogue, listRulesOfSubject} from '../catalogue.ts'
import {evaluateRecords} from '../evaluate-records.ts'
import {loadEvaluationRules} from '../evaluation-rules.ts'
import {findFirstFailingFact} from '../failing-fact.ts'
import {addBeforeRecordsAnswers} from '../follow-up/before-records.store.ts'
import {listApprovedRuleExceptions, loadFollowUpStatusLookup} from '../follow-up/follow-up.store.ts'
import {formatResultKey, isExceptionInForce} from '../follow-up/follow-up.ts'
import {openUrgencyRanks} from '../result.ts'
import {rebuildEvaluationFromResult} from '../result-view.ts'
import {listRuleSubjects} from '../rule-subject.ts'
import {listOpenDatedResults, listRecheckMarks} from './deadline.store.ts'
import type {RuleDeadline} from './deadline.ts'

/** The most records of one subject that a page evaluates. With more, the page shows the stored results. */
const maxRecordsEvaluated = 50

type OpenResult = Omit<RuleDeadline, 'dueOn'> & {dueOn: Day | null}

const listDeadlineRules = (catalogue: Catalogue, ruleSubject: RuleSubject) =>
  listRulesOfSubject(catalogue, ruleSubject).filter(({versions}) => versions.some(({dueOn}) => dueOn))

/** Lists the IDs of the rules that have a deadline, among those of the given subjects. */
export const listDeadlineRuleIds = (catalogue: Catalogue, subjects: readonly RuleSubject[]): string[] =>
  subjects.flatMap((ruleSubject) => listDeadlineRules(catalogue, ruleSubject).map(({id}) => id))

async function evaluateOpenResults(db: Reader, deps: Deps, ruleSubject: RuleSubject, asOf: Day, ids: string[]) {
  // Every change to a record's facts adds a mark, which ends the cached list. Some facts are read from tables that are
  // never cached, and would make each source of tasks build the list again.
  const facts = await readWithoutDependencies(() => ruleSubject.facts(deps, {ids}, null))
  const records = await addBeforeRecordsAnswers(db, ruleSubject, facts)
  const catalogue = currentRuleCatalogue(deps)
  const law = await loadEvaluationRules(deps, catalogue, asOf)
  const results = await evaluateRecords({...law, deps}, ruleSubject, listDeadlineRules(catalogue, ruleSubject), records)
  return results.filter(
    ({urgency, late, dueOn}) => openUrgencyRanks.includes(urgency) || (late && (dueOn ?? '') >= asOf),
  )
}

/** Replaces the stored results of the records that await their check. */
async function updatePendingResults(
  db: Reader,
  deps: Deps,
  ruleSubject: RuleSubject,
  stored: readonly OpenResult[],
  marks: readonly {subjectId: string | null}[],
): Promise<readonly OpenResult[]> {
  const ids = new Set(marks.flatMap(({subjectId}) => subjectId ?? stored.map((result) => result.subjectId)))
  if (ids.size === 0 || ids.size > maxRecordsEvaluated) return stored
  const asOf = deps.clock.today()
  const fresh = await evaluateOpenResults(db, deps, ruleSubject, asOf, [...ids])
  const storedIds = new Map(stored.map((result) => [formatResultKey(result), result.id]))
  return [
    ...stored.filter(({subjectId}) => !ids.has(subjectId)),
    ...fresh.map((result) => ({...result, asOf, id: storedIds.get(formatResultKey(result)) ?? null})),
  ]
}

/** Whether a duty of several steps, one of which was done late, has another step that is not done. */
export const hasStepLeft = (rule: Rule, result: Omit<OpenResult, 'id'>): boolean =>
  breachState(rule, rebuildEvaluationFromResult(result), {facts: {}, asOf: endOfTime}) === 'open'

/** Finds the first fact that the rule still requires. In a duty of several steps, it identifies the next step. */
export function findNextRequiredFact(deps: Deps, deadline: RuleDeadline): string | null {
  const rule = currentRuleCatalogue(deps).rules.get(deadline.ruleId)
  return rule ? findFirstFailingFact(rule, rebuildEvaluationFromResult(deadline)) : null
}

const listAllDeadlines = cached(async (db, deps: Deps, catalogue: Catalogue, today: Day) => {
  const [stored, marks, off] = await Promise.all([
    listOpenDatedResults(db, {today}),
    listRecheckMarks(db, {}),
    deps.modulesOff(db),
  ])
  const storedBySubject = Map.groupBy(stored, ({subject}) => subject)
  const marksBySubject = Map.groupBy(marks, ({subject}) => subject)
  const ofSubjects = listRuleSubjects(deps.modules.filter(({name}) => !off.includes(name))).map((ruleSubject) => {
    const {name} = ruleSubject.subject
    return listDeadlineRules(catalogue, ruleSubject).length > 0
      ? updatePendingResults(db, deps, ruleSubject, storedBySubject.get(name) ?? [], marksBySubject.get(name) ?? [])
      : []
  })
  const results = (await Promise.all(ofSubjects)).flat()
  const breached = results.filter(({outcome}) => outcome === 'breached')
  const followUpOf = await loadFollowUpStatusLookup(db, breached, today)
  return results
    .filter((result): result is RuleDeadline => {
      const rule = catalogue.rules.get(result.ruleId)
      if (!rule || result.dueOn === null) return false
      return !result.late || hasStepLeft(rule, result)
    })
    .map((deadline) => {
      const {exceptedUntil} = followUpOf(deadline)
      return exceptedUntil ? {...deadline, dueOn: exceptedUntil} : deadline
    })
    .sort(compareDeadlines)
})

function compareDeadlines(one: RuleDeadline, other: RuleDeadline): number {
  if (one.dueOn !== other.dueOn) return one.dueOn < other.dueOn ? -1 : 1
  return formatResultKey(one) < formatResultKey(other) ? -1 : 1
}

/**
 * Lists the open deadlines of these rules for the whole office, earliest first, without checking permissions. A breach
 * with an approved exception is due on the exception's last day.
 */
export async function listRuleDeadlines(deps: Deps, ruleIds: readonly string[]): Promise<readonly RuleDeadline[]> {
  const all = await listAllDeadlines(deps.db, deps, currentRuleCatalogue(deps), deps.clock.today())
  const wanted = new Set(ruleIds)
  return all.filter(({ruleId}) => wanted.has(ruleId))
}

/** Lists the results that an approved exception covers today, without checking permissions. */
export const listExceptedResults = async ({db, clock}: Deps) =>
  (await listApprovedRuleExceptions(db)).filter((exception) => isExceptionInForce(exception, clock.today()))
