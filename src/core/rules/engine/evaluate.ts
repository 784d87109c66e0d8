// Evaluates one subject against one rule on a given date.

import {type Evaluation, nearest, type Outcome, type Rule} from '#core/rules'
import {invalid, type Message, Refusal} from '#lib'
import type {Calendar, Day} from '#thai'
import type {Catalogue} from './catalogue.ts'
import {closuresOf, type Trial} from './closures.ts'
import {agree, conclude, judge, withoutVersion} from './judge.ts'
import {type Candidate, inForce, type OfficeParameter, type Period, periodsOf, type Standing} from './periods.ts'
import {readAsOf, readFacts} from './read-facts.ts'

export type Asking = {
  asOf: Day
  facts: unknown
  calendar: Calendar
  /** The parameter values that the office has set. If omitted, the values supplied with Mukda apply. */
  officeParameters?: readonly OfficeParameter[]
}

/**
 * Evaluates a subject's facts against a rule.
 * @throws Refusal for an unknown rule, or for invalid facts with all problems listed
 */
export async function evaluate(catalogue: Catalogue, ruleId: string, asking: Asking): Promise<Evaluation> {
  const rule = ruleOf(catalogue, ruleId)
  const {asOf, calendar, officeParameters = []} = asking
  const wrongDay = readAsOf(asOf)
  if (wrongDay) throw invalid([wrongDay])
  const read = readFacts(rule.subject, asking.facts, asOf)
  if (!read.ok) throw invalid(read.problems)
  return evaluateByEngine(rule, periodsOf(rule, officeParameters), {asOf, calendar, facts: read.facts})
}

/**
 * Returns the rule with this ID.
 * @throws Refusal not-found, which suggests a similar ID if there is one
 */
export function ruleOf(catalogue: Catalogue, id: string): Rule {
  const rule = catalogue.rules.get(id)
  if (rule) return rule
  const meant = nearest(id, [...catalogue.rules.keys()])
  const message: Message = meant
    ? {key: 'rules.input.unknownRuleNear', values: {rule: id, meant}}
    : {key: 'rules.input.unknownRule', values: {rule: id}}
  throw new Refusal('not-found', message, [{field: 'rule', message}])
}

let engine: Promise<typeof import('./engine.ts')> | undefined

/**
 * Evaluates a rule with json-rules-engine, which is imported on the first call. The facts must already be validated.
 */
export const evaluateByEngine = async (
  rule: Rule,
  periods: readonly Period[],
  around: Standing,
): Promise<Evaluation> => {
  engine ??= import('./engine.ts')
  const {engineTrial} = await engine
  const candidates = inForce(periods, around)
  const trials = await Promise.all(candidates.map(({period, around}) => engineTrial(period.version, around)))
  return settle(rule, candidates, trials)
}

/**
 * Evaluates a rule with its compiled conditions. This is faster than `evaluateByEngine`, and a test checks that both
 * give the same result.
 */
export function evaluateByClosures(rule: Rule, periods: readonly Period[], standing: Standing): Evaluation {
  const candidates = inForce(periods, standing)
  return settle(
    rule,
    candidates,
    candidates.map(({period}) => closuresOf(period.version)),
  )
}

/** Returns only a rule's outcome. It skips the reasons, which take longer to collect than the outcome itself. */
export function outcomeByClosures(rule: Rule, periods: readonly Period[], standing: Standing): Outcome {
  const [only, other] = inForce(periods, standing)
  return (only && !other ? judge(only, closuresOf(only.period.version)) : evaluateByClosures(rule, periods, standing))
    .outcome
}

function settle(rule: Rule, candidates: readonly Candidate[], trials: readonly Trial[]): Evaluation {
  if (candidates.length === 0) return withoutVersion(rule)
  const evaluations = candidates.map((candidate, place) => conclude(rule, candidate, trials[place]!))
  return evaluations.length === 1 ? evaluations[0]! : agree(candidates, evaluations, trials)
}
