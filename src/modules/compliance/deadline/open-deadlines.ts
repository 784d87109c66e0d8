// Lists the open deadlines of rules from the stored results. A record that awaits its check is evaluated on the spot, so
// that a duty is gone from the page that follows its form.
import {cached, type Deps, type Reader} from '#core'
import {breachState, type Rule, type RuleSubject} from '#core/rules'
import type {Catalogue} from '#core/rules/engine'
import {type Day, endOfTime} from '#thai'
import {currentRuleCatalogue, listRulesOfSubject} from '../catalogue.ts'
import {evaluateRecords} from '../evaluate-records.ts'
import {loadEvaluationRules} from '../evaluation-rules.ts'
import {findFirstFailingFact} from '../failing-fact.ts'
import {loadFollowUpStatusLookup} from '../follow-up/follow-up.store.ts'
import {formatResultKey} from '../follow-up/follow-up.ts'
import {type EvaluatedResult, openUrgencyRanks} from '../result.ts'
import {rebuildEvaluationFromResult} from '../result-view.ts'
import {listRuleSubjects} from '../rule-subject.ts'
import {listOpenDatedResults, listRecheckMarks} from './deadline.store.ts'
import type {RuleDeadline} from './deadline.ts'

/** The most records of one subject that a page evaluates. With more, the page shows the stored results. */
const maxRecordsEvaluated = 50

type OpenResult = EvaluatedResult & {id: string | null; asOf: Day}

const listDeadlineRules = (catalogue: Catalogue, ruleSubject: RuleSubject) =>
  listRulesOfSubject(catalogue, ruleSubject).filter(({versions}) => versions.some(({dueOn}) => dueOn))

/** Lists the IDs of the rules that have a deadline, among those of the given subjects. */
export const listDeadlineRuleIds = (catalogue: Catalogue, subjects: readonly RuleSubject[]): string[] =>
  subjects.flatMap((ruleSubject) => listDeadlineRules(catalogue, ruleSubject).map(({id}) => id))

const evaluateOpenResults = cached(
  async (_db, deps: Deps, catalogue: Catalogue, ruleSubject: RuleSubject, asOf: Day, ids: string[]) => {
    const records = await ruleSubject.facts(deps, {ids}, null)
    const law = await loadEvaluationRules(deps, catalogue, asOf)
    const results = await evaluateRecords(
      {...law, deps},
      ruleSubject,
      listDeadlineRules(catalogue, ruleSubject),
      records,
    )
    return results.filter(
      ({urgency, late, dueOn}) => openUrgencyRanks.includes(urgency) || (late && (dueOn ?? '') >= asOf),
    )
  },
)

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
  const fresh = await evaluateOpenResults(db, deps, currentRuleCatalogue(deps), ruleSubject, asOf, [...ids].sort())
  const storedIds = new Map(stored.map((result) => [formatResultKey(result), result.id]))
  return [
    ...stored.filter(({subjectId}) => !ids.has(subjectId)),
    ...fresh.map((result) => ({...result, asOf, id: storedIds.get(formatResultKey(result)) ?? null})),
  ]
}

/** Whether a duty of several steps, one of which was done late, has another step that is not done. */
export const hasStepLeft = (rule: Rule, result: EvaluatedResult & {asOf: Day}): boolean =>
  breachState(rule, rebuildEvaluationFromResult(result), {facts: {}, asOf: endOfTime}) === 'open'

const listCachedDeadlines = cached(async (db, deps: Deps, catalogue: Catalogue, today: Day, ruleIds: string[]) => {
  const [stored, marks, off] = await Promise.all([
    listOpenDatedResults(db, today),
    listRecheckMarks(db, {}),
    deps.modulesOff(db),
  ])
  const ofSubjects = listRuleSubjects(deps.modules.filter(({name}) => !off.includes(name))).map((ruleSubject) => {
    const isOwn = ({subject}: {subject: string}) => subject === ruleSubject.subject.name
    const isWanted = listDeadlineRules(catalogue, ruleSubject).some(({id}) => ruleIds.includes(id))
    return isWanted ? updatePendingResults(db, deps, ruleSubject, stored.filter(isOwn), marks.filter(isOwn)) : []
  })
  const results = (await Promise.all(ofSubjects)).flat().filter(({ruleId}) => ruleIds.includes(ruleId))
  const breached = results.filter(({outcome}) => outcome === 'breached')
  const followUpOf = await loadFollowUpStatusLookup(db, breached, today)
  const deadlines = results.flatMap((result): RuleDeadline[] => {
    const {id, subject, subjectId, ruleId, occurrence, unitId, recordUnitId, label, dueOn} = result
    const rule = catalogue.rules.get(ruleId)
    if (!rule || dueOn === null || followUpOf(result).exceptedUntil) return []
    if (result.late && !hasStepLeft(rule, result)) return []
    const fact = findFirstFailingFact(rule, rebuildEvaluationFromResult(result))
    return [{id, subject, subjectId, ruleId, occurrence, unitId, recordUnitId, label, dueOn, fact}]
  })
  const order = (deadline: RuleDeadline) => `${deadline.dueOn} ${formatResultKey(deadline)}`
  return deadlines.sort((one, other) => (order(one) < order(other) ? -1 : 1))
})

/**
 * Lists the open deadlines of these rules for the whole office, earliest first, without checking permissions. A breach
 * with an approved exception is left out.
 */
export const listRuleDeadlines = (deps: Deps, ruleIds: readonly string[]): Promise<readonly RuleDeadline[]> =>
  listCachedDeadlines(deps.db, deps, currentRuleCatalogue(deps), deps.clock.today(), [...ruleIds])
