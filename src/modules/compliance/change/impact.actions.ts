// Calculates which results a rule change would alter. It evaluates the current facts as of the change's start date, or
// today if that is later.

import {type Deps, insertMany, type Tx, transact} from '#core'
import type {RuleRecord, RuleSubject} from '#core/rules'
import {toDisplayedOutcome} from '#core/rules/engine'
import {newId} from '#lib'
import {currentRuleCatalogue, listRulesOfSubject} from '../catalogue.ts'
import {buildSystemCaller, loadCheckContext, prepareComplianceCheck} from '../check.ts'
import {
  advanceCheckProgress,
  type CheckContext,
  type CheckOptions,
  isCheckAborted,
  loadFactsForCheck,
  resultsPerTransaction,
  withSeparateCountersIfSecret,
} from '../check-steps.ts'
import {evaluateOutcomeOnly, evaluateRecords} from '../evaluate-records.ts'
import {buildValidityPeriodsByRule} from '../law.ts'
import {maxLabelLength, occurrenceKey, type RecordToEvaluate, splitByOccurrence} from '../occurrences.ts'
import {snapshotFacts} from '../recheck-date.ts'
import {actionableOutcomes} from '../result.ts'
import {secretRuleSubjectNames} from '../rule-subject.ts'
import {deleteChangeImpact, listApprovedRuleChanges, ruleChangeById, ruleChanges} from './change.store.ts'
import {withTrialRuleChange} from './office-law.ts'
import type {RuleChangeTable, RuleImpactTable} from './tables.ts'

export async function calculateDraftImpact(deps: Deps, id: string, options: CheckOptions = {}): Promise<void> {
  const change = await ruleChangeById(deps.db, id)
  if (change?.state !== 'draft' || change.impactOn !== null) return
  const check = await prepareComplianceCheck(deps, options)
  await transact(deps, check.caller, ({db}) => deleteChangeImpact(db, id))
  for await (const rows of streamImpactRows(check, change))
    await transact(deps, check.caller, ({db}) => insertMany(db, 'ruleImpact', rows))
  const impactOn = withTrialRuleChange(deps, change).officeLaw.today
  if (isCheckAborted(check)) return
  await transact(deps, check.caller, async (tx) => {
    const locked = await ruleChanges.locked(tx, id, null)
    if (locked.state === 'draft') await ruleChanges.change(tx, locked, {impactOn}, 'impact-found')
  })
}

/**
 * Recalculates and stores a change's impact within a transaction, because records and dates may have changed since the
 * draft was evaluated.
 */
export async function recalculateChangeImpact({db}: Tx, deps: Deps, change: RuleChangeTable) {
  const {rows, ...impact} = await calculateCurrentImpact({...deps, db}, change)
  await deleteChangeImpact(db, change.id)
  await insertMany(db, 'ruleImpact', rows)
  return impact
}

export async function calculateCurrentImpact(deps: Deps, change: RuleChangeTable) {
  const now = {...deps, officeLaw: {changes: await listApprovedRuleChanges(deps.db), today: deps.clock.today()}}
  const rows = (
    await Array.fromAsync(streamImpactRows(await loadCheckContext(now, await buildSystemCaller(deps)), change))
  ).flat()
  const secret = secretRuleSubjectNames(deps.modules)
  const removed = rows.filter(
    ({subject, outcomeBefore: before, outcomeAfter: after}) =>
      (before === 'breached' || before === 'missed') && after !== 'breached' && !secret.includes(subject),
  )
  return {impactOn: withTrialRuleChange(now, change).officeLaw.today, removed, rows}
}

async function* streamImpactRows(check: CheckContext, change: RuleChangeTable): AsyncGenerator<RuleImpactTable[]> {
  const {deps} = check
  const trial = withTrialRuleChange(deps, change)
  const catalogue = currentRuleCatalogue(trial)
  const before = {...check, asOf: trial.officeLaw.today}
  const after = {
    ...before,
    catalogue,
    periods: buildValidityPeriodsByRule([...catalogue.rules.values()], check.numbers),
  }
  for (const ruleSubject of check.subjects) {
    if (
      ![before, after].some((law) =>
        listRulesOfSubject(law.catalogue, ruleSubject).some((rule) => rule.id === change.ruleId),
      )
    )
      continue
    for (let last: string | null = null; !isCheckAborted(check);) {
      const records: RuleRecord[] = await loadFactsForCheck(check, deps, ruleSubject, {
        after: last,
        limit: resultsPerTransaction,
      })
      const rows = (await findResultDifferences([before, after], ruleSubject, change.ruleId, records)).map((row) => ({
        id: newId(),
        changeId: change.id,
        ...row,
      }))
      if (rows.length > 0) yield rows
      await advanceCheckProgress(withSeparateCountersIfSecret(check, ruleSubject), records.length)
      if (records.length < resultsPerTransaction) break
      last = records.at(-1)?.id ?? null
    }
  }
}

/**
 * Compares compliance results before and after a rule change, and returns one difference for each affected record. A
 * rule can apply to a record several times. Each such occurrence is ignored if both versions of the rule find it met or
 * not applicable.
 */
async function findResultDifferences(
  laws: [CheckContext, CheckContext],
  ruleSubject: RuleSubject,
  ruleId: string,
  records: RuleRecord[],
) {
  const [{asOf, calendar}] = laws
  const rules = laws.map(({catalogue}) => catalogue.rules.get(ruleId))
  const eitherRule = rules[0] ?? rules[1]
  const occurrences = records.flatMap((record) => (eitherRule ? splitByOccurrence(eitherRule, record) : []))
  const concerned = occurrences.filter(({facts}) => {
    const snapshot = snapshotFacts(ruleSubject.subject, facts, asOf, calendar)
    return laws.some((law, index) => {
      const rule = rules[index]
      return rule && snapshot && actionableOutcomes.includes(evaluateOutcomeOnly(law, rule, snapshot))
    })
  })
  async function resultsBy(law: CheckContext) {
    const rule = law.catalogue.rules.get(ruleId)
    const results = rule ? await evaluateRecords(law, ruleSubject, [rule], concerned) : []
    const found = new Map(results.map((each) => [`${each.subjectId} ${each.occurrence}`, each]))
    return (record: RecordToEvaluate) => {
      const {
        outcome = 'not-applicable',
        missed,
        dueOn = null,
      } = found.get(`${record.id} ${occurrenceKey(record)}`) ?? {}
      return {outcome: toDisplayedOutcome(outcome, missed), dueOn: outcome === 'due' ? dueOn : null}
    }
  }
  const before = await resultsBy(laws[0])
  const after = await resultsBy(laws[1])
  const changed = concerned.flatMap((judged) => {
    const {id, unitId, label} = judged
    const {outcome: outcomeBefore, dueOn: dueBefore} = before(judged)
    const {outcome: outcomeAfter, dueOn: dueAfter} = after(judged)
    if (outcomeBefore === outcomeAfter && dueBefore === dueAfter) return []
    const record = {
      subject: ruleSubject.subject.name,
      subjectId: id,
      ruleId,
      unitId,
      label: label.slice(0, maxLabelLength),
    }
    return {...record, outcomeBefore, outcomeAfter, dueBefore, dueAfter}
  })
  // Report only one changed result per record. Prefer one that was a breach before the rule change, because the
  // approver must know if the change removes a breach.
  return [...Map.groupBy(changed, ({subjectId}) => subjectId).values()].flatMap(
    (own) =>
      own.find(({outcomeBefore}) => outcomeBefore === 'breached' || outcomeBefore === 'missed') ?? own.slice(0, 1),
  )
}
