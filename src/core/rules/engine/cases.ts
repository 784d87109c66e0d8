// Runs the test cases in each rule's `.cases.json` file, which the rule's author wrote as examples of the law.

import type {Rule, RuleTestCase} from '#core/rules'
import {Refusal} from '#lib'
import {buildDefaultHolidayCalendar} from '#thai'
import type {Catalogue} from './catalogue.ts'
import {evaluateRule} from './evaluate.ts'
import {isBreachWithoutLegalViolation, toDisplayedOutcome} from './missed.ts'

/**
 * A failed test case. `actual` is the outcome found, or `dueOn` or `nextOn` if only that date differs. `problems` says
 * why the case could not run.
 */
type FailedCase = {
  rule: string
  case: string
  expected: string
  actual: string | null
  problems?: Refusal['problems']
}
export type RuleCasesResult = {cases: number; failed: FailedCase[]}

/** Runs the test cases of all rules, with the holidays and parameter values supplied with Mukda. */
export async function runRuleCases(catalogue: Catalogue): Promise<RuleCasesResult> {
  const failed: FailedCase[] = []
  let cases = 0
  for (const rule of catalogue.rules.values())
    for (const one of rule.cases) {
      cases += 1
      const failure = await findCaseFailure(catalogue, rule, one)
      if (failure) failed.push(failure)
    }
  return {cases, failed}
}

async function findCaseFailure(catalogue: Catalogue, rule: Rule, one: RuleTestCase): Promise<FailedCase | null> {
  const identity = {rule: rule.id, case: one.name}
  try {
    const found = await evaluateRule(catalogue, rule.id, {
      asOf: one.asOf,
      facts: one.facts,
      calendar: buildDefaultHolidayCalendar(),
    })
    if (found.outcome !== one.expect) return {...identity, expected: one.expect, actual: found.outcome}
    const missed = isBreachWithoutLegalViolation(rule, found)
    if (one.missed !== undefined && one.missed !== missed)
      return {
        ...identity,
        expected: toDisplayedOutcome(one.expect, one.missed),
        actual: toDisplayedOutcome(found.outcome, missed),
      }
    const day = (['dueOn', 'nextOn'] as const).find((name) => one[name] !== undefined && one[name] !== found[name])
    return day ? {...identity, expected: `${day} ${one[day]}`, actual: `${day} ${found[day]}`} : null
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    return {...identity, expected: one.expect, actual: null, problems: error.problems}
  }
}
