// Evaluates many subjects against all rules for their type, without blocking the event loop.
import {setImmediate} from 'node:timers/promises'
import type {Evaluation, EvaluationReason, Facts, Rule, Subject} from '#core/rules'
import {invalid, type Problem} from '#lib'
import type {Calendar, Day} from '#thai'
import type {Catalogue} from './catalogue.ts'
import {getCompiledConditions} from './closures.ts'
import {evaluateWithJsonRulesEngine} from './evaluate.ts'
import {collectVerdictReasons, decideVerdict, noMissingRuleData, type RuleVerdict} from './judge.ts'
import {
  type CandidateRulePeriod,
  findPeriodsInForce,
  listRulePeriods,
  type OfficeDefinedParameterValue,
  type RuleEvaluationInput,
  type RulePeriod,
} from './periods.ts'
import {parseSubjectFacts, validateAsOfDate} from './read-facts.ts'

export type SubjectFacts = {id: string; facts: unknown}

/** An evaluation of the subject `id`. It will be stored, so its reasons hide confidential values (`actual` is null). */
export type SubjectEvaluation = Evaluation & {id: string}

export type BulkEvaluationOptions = {
  asOf: Day
  calendar: Calendar
  officeParameters?: readonly OfficeDefinedParameterValue[]
  /** Only these rules; by default all rules for the subject. */
  rules?: readonly string[]
  onProgress?(done: number, of: number): void
}

/**
 * The result of a bulk evaluation. `evaluations` has one entry per subject and rule, ordered by subject. `refused`
 * lists the subjects whose facts are invalid.
 */
export type BulkEvaluationResult = {evaluations: SubjectEvaluation[]; refused: {id: string; problems: Problem[]}[]}

type RuleWithPeriods = {rule: Rule; periods: RulePeriod[]}

/** Milliseconds of work before the event loop gets a turn. */
const timeSliceMs = 20

/**
 * Evaluates many subjects of one type against its rules. Compiled conditions settle the 'met' and 'not-applicable'
 * results, and json-rules-engine produces all others.
 */
export async function evaluateSubjects(
  catalogue: Catalogue,
  subjectName: string,
  subjects: readonly SubjectFacts[],
  checking: BulkEvaluationOptions,
): Promise<BulkEvaluationResult> {
  const wrongDay = validateAsOfDate(checking.asOf)
  if (wrongDay) throw invalid([wrongDay])
  const subject = catalogue.subjects.get(subjectName)
  if (!subject) throw new Error(`No such subject: ${subjectName}`)
  const judgings = selectRules(catalogue, subject, checking)
  const checked: BulkEvaluationResult = {evaluations: [], refused: []}
  let since = performance.now()
  for (const [place, {id, facts}] of subjects.entries()) {
    const read = parseSubjectFacts(subject, facts, checking.asOf)
    if (read.ok) await evaluateSubject(id, read.facts, judgings, checking, checked.evaluations)
    else checked.refused.push({id, problems: read.problems})
    if (performance.now() - since < timeSliceMs) continue
    checking.onProgress?.(place + 1, subjects.length)
    await setImmediate()
    since = performance.now()
  }
  checking.onProgress?.(subjects.length, subjects.length)
  return checked
}

function selectRules(
  catalogue: Catalogue,
  subject: Subject,
  {rules, officeParameters = []}: BulkEvaluationOptions,
): RuleWithPeriods[] {
  return [...catalogue.rules.values()]
    .filter((rule) => rule.subject === subject && (rules?.includes(rule.id) ?? true))
    .map((rule) => ({rule, periods: listRulePeriods(rule, officeParameters)}))
}

async function evaluateSubject(
  id: string,
  facts: Facts,
  judgings: RuleWithPeriods[],
  {asOf, calendar}: BulkEvaluationOptions,
  into: SubjectEvaluation[],
) {
  const situation = {asOf, calendar, facts}
  for (const {rule, periods} of judgings) {
    const plain = tryFastEvaluation(id, rule, periods, situation)
    into.push(plain ?? toSubjectEvaluation(id, rule, await evaluateWithJsonRulesEngine(rule, periods, situation)))
  }
}

/**
 * Evaluates a rule with its compiled conditions. Returns the result if it is 'met' or 'not-applicable', and otherwise
 * null.
 */
function tryFastEvaluation(
  id: string,
  rule: Rule,
  periods: RulePeriod[],
  situation: RuleEvaluationInput,
): SubjectEvaluation | null {
  const candidates = findPeriodsInForce(periods, situation)
  const [candidate] = candidates
  if (!candidate || candidates.length > 1) return null
  const verdict = decideVerdict(candidate, getCompiledConditions(candidate.period.version))
  if (verdict.outcome !== 'met' && verdict.outcome !== 'not-applicable') return null
  return new LazyEvaluation(id, rule, candidate, verdict)
}

/**
 * A 'met' or 'not-applicable' result, which most results are. It is a class so that `reasons` can be computed on demand
 * without a closure per result.
 */
class LazyEvaluation implements SubjectEvaluation {
  readonly id: string
  readonly rule: string
  readonly version: Day
  readonly fingerprint: string
  readonly outcome: Evaluation['outcome']
  readonly dueOn: Day | null
  readonly nextOn: Day | null
  readonly parameters: Evaluation['parameters']
  readonly missing = noMissingRuleData
  readonly #rule: Rule
  readonly #candidate: CandidateRulePeriod

  constructor(id: string, rule: Rule, candidate: CandidateRulePeriod, {outcome, dueOn, nextOn}: RuleVerdict) {
    const {version, fingerprint, parameters} = candidate.period
    this.id = id
    this.rule = rule.id
    this.version = version.from
    this.fingerprint = fingerprint
    this.outcome = outcome
    this.dueOn = dueOn
    this.nextOn = nextOn
    this.parameters = parameters
    this.#rule = rule
    this.#candidate = candidate
  }

  get reasons(): readonly EvaluationReason[] {
    const {version} = this.#candidate.period
    return redactReasons(this.#rule, collectVerdictReasons(this.#candidate, getCompiledConditions(version)))
  }

  /** `reasons` is a getter and not an own property, so JSON would leave it out. */
  toJSON(): SubjectEvaluation {
    return {...this, reasons: this.reasons}
  }
}

const toSubjectEvaluation = (id: string, rule: Rule, evaluation: Evaluation): SubjectEvaluation => ({
  id,
  ...evaluation,
  reasons: redactReasons(rule, evaluation.reasons),
})

const redactReasons = (rule: Rule, reasons: readonly EvaluationReason[]): readonly EvaluationReason[] =>
  reasons.map((reason) => (rule.subject.facts[reason.fact]?.confidential ? {...reason, actual: null} : reason))
