import type {Deps} from '#core'
import {loadBuiltInRuleCatalogue, loadRuleParametersAndEvaluator, runComplianceCheck} from '#modules/compliance'
import {splitByOccurrence} from '#modules/compliance/occurrences.ts'
import {listRuleSubjects} from '#modules/compliance/rule-subject.ts'
import type {Client} from '../../app.ts'

/** Evaluates a rule against the current records as of each date, and returns the outcomes. */
export async function evaluateRuleOnDays(deps: Deps, rule: string, ...days: string[]): Promise<string[]> {
  const loaded = loadBuiltInRuleCatalogue(deps).rules.get(rule)!
  const {name} = loaded.subject
  const all = listRuleSubjects(deps.modules)
  const ruleSubject = all.find(({duty}) => duty?.rule === rule) ?? all.find(({subject}) => subject.name === name)!
  const {evaluate} = await loadRuleParametersAndEvaluator(deps, rule)
  const outcomes = []
  for (const day of days)
    for (const record of await ruleSubject.facts(deps, {after: null, limit: 10}, day))
      for (const {facts} of splitByOccurrence(loaded, record)) outcomes.push(evaluate(facts, day).outcome)
  return outcomes
}

/**
 * Runs the compliance check and returns the rule's only stored result. `mend` is the link to the form that resolves it.
 */
export async function readStoredRuleResult(deps: Deps, reader: Client, rule: string) {
  await runComplianceCheck(deps)
  const {id, outcome} = await deps.db
    .selectFrom('ruleResult')
    .selectAll()
    .where('ruleId', '=', rule)
    .executeTakeFirstOrThrow()
  const page = await reader.getJson(`/compliance/results/${id}`)
  return {outcome, status: page.status, mend: page.json().mend?.href as string}
}
