import type {Deps} from '#core'
import type {Outcome, Rule, RuleSubject} from '#core/rules'
import {
  type Catalogue,
  computeRuleOutcome,
  evaluateCompiledRule,
  evaluateSubjects,
  isBreachWithoutLegalViolation,
  listRulePeriods,
  type OfficeDefinedParameterValue,
  type RuleEvaluationInput,
  type RulePeriod,
  type SubjectEvaluation,
} from '#core/rules/engine'
import {hasExpiredToday} from '#services/tasks'
import {type Calendar, type Day, isDay} from '#thai'
import {type RecordToEvaluate, splitByOccurrence} from './occurrences.ts'
import {findNextFactChangeDate, nextRecheckDate, snapshotFacts} from './recheck-date.ts'
import {allowForTimeBeforeRecords} from './records-begin.ts'
import {buildUndecidedEvaluations, type EvaluatedResult, toEvaluatedResult} from './result.ts'

/** Everything needed to evaluate records on a date: the rules, holidays and office-defined values. */
export type EvaluationRules = {
  asOf: Day
  catalogue: Catalogue
  calendar: Calendar
  numbers: readonly OfficeDefinedParameterValue[]
  periods: ReadonlyMap<string, readonly RulePeriod[]>
  /** The date on which each subject's records begin, keyed by subject name, if the office has set one. */
  recordsBegin: ReadonlyMap<string, Day>
}

type EvaluationContext = EvaluationRules & {deps: Pick<Deps, 'log' | 'clock'>}

/** Evaluates records against the given rules of their subject. Each occurrence of a duty gets its own result. */
export async function evaluateRecords(
  check: EvaluationContext,
  ruleSubject: RuleSubject,
  rules: readonly Rule[],
  records: readonly RecordToEvaluate[],
): Promise<EvaluatedResult[]> {
  const recurring = rules.filter(({id}) => records.some(({occurrences}) => occurrences?.[id]))
  const single = rules.filter((rule) => !recurring.includes(rule))
  const whole = records.filter(({onlyOccurrences}) => !onlyOccurrences)
  const found = single.length > 0 ? [await evaluateIsolatingErrors(check, ruleSubject, single, whole)] : []
  for (const rule of recurring) {
    const occurrences = records.flatMap((record) => splitByOccurrence(rule, record))
    found.push(await evaluateIsolatingErrors(check, ruleSubject, [rule], occurrences))
  }
  return found.flat()
}

/**
 * Evaluates a batch, and retries each rule and record separately after an error, so that only the failing result
 * becomes undecided.
 */
async function evaluateIsolatingErrors(
  check: EvaluationContext,
  ruleSubject: RuleSubject,
  rules: readonly Rule[],
  records: readonly RecordToEvaluate[],
): Promise<EvaluatedResult[]> {
  try {
    return await evaluateBatch(check, ruleSubject, rules, records)
  } catch (err) {
    check.deps.log.error({err, subject: ruleSubject.subject.name}, 'a rule failed')
  }
  const found: EvaluatedResult[] = []
  for (const rule of rules)
    for (const record of records) {
      const undecided = () =>
        buildUndecidedEvaluations(record.id, [rule], []).map((evaluation) => ({
          ...toEvaluatedResult(rule, record, evaluation, null, false),
          subject: ruleSubject.subject.name,
        }))
      found.push(...(await evaluateBatch(check, ruleSubject, [rule], [record]).catch(undecided)))
    }
  return found
}

/**
 * Returns only a rule's outcome, as a fast filter for the results worth a full `evaluateRecords`. Returns `undecided`
 * if the rule throws.
 */
export function evaluateOutcomeOnly({periods}: EvaluationRules, rule: Rule, standing: RuleEvaluationInput): Outcome {
  try {
    return computeRuleOutcome(rule, periods.get(rule.id) ?? [], standing)
  } catch {
    return 'undecided'
  }
}

async function evaluateBatch(
  check: EvaluationContext,
  {subject}: RuleSubject,
  rules: readonly Rule[],
  records: readonly RecordToEvaluate[],
): Promise<EvaluatedResult[]> {
  const {catalogue, asOf, calendar, numbers: officeParameters} = check
  const params = {asOf, calendar, officeParameters, rules: rules.map(({id}) => id)}
  const subjects = records.map((record) => ({id: evaluationId(record), facts: record.facts}))
  const {evaluations, refused} = await evaluateSubjects(
    catalogue,
    (rules[0]?.subject ?? subject).name,
    subjects,
    params,
  )
  for (const {id, problems} of refused) {
    const facts = problems.map(({field}) => field)
    check.deps.log.error({subject: subject.name, id, facts}, 'facts that cannot be')
    evaluations.push(...buildUndecidedEvaluations(id, rules, facts))
  }
  const found = toResults(check, subject, evaluations, records)
  const wrong = found.find(
    ({dueOn, nextOn, againOn}) => isInvalidDate(dueOn) || isInvalidDate(nextOn) || isInvalidDate(againOn),
  )
  if (wrong) throw new Error(`${wrong.ruleId} gives a day outside the calendar`)
  return found
}

const evaluationId = ({id, occurrence}: RecordToEvaluate): string => (occurrence ? `${id} ${occurrence.key}` : id)

const isInvalidDate = (day: string | null) => day !== null && !isDay(day)

function toResults(
  {asOf, calendar, periods, catalogue, recordsBegin, deps: {clock}}: EvaluationContext,
  subject: RuleSubject['subject'],
  evaluations: readonly SubjectEvaluation[],
  records: readonly RecordToEvaluate[],
): EvaluatedResult[] {
  const known = new Map(
    records.map((record) => {
      const standing = snapshotFacts(subject, record.facts, asOf, calendar)
      return [evaluationId(record), {record, standing, event: standing && findNextFactChangeDate(subject, standing)}]
    }),
  )
  return evaluations.flatMap((found) => {
    const of = known.get(found.id)
    const rule = catalogue.rules.get(found.rule)
    if (!of || !rule) return []
    const {record, standing} = of
    const own = periods.get(rule.id) ?? []
    const beginsOn = recordsBegin.get(subject.name)
    const adjusted =
      beginsOn && standing ? allowForTimeBeforeRecords({rule, periods: own, record, standing}, found, beginsOn) : null
    const byDate = adjusted?.evaluation ?? found
    const endsToday = record.dueAt !== undefined && byDate.outcome === 'due' && byDate.dueOn === asOf
    const hasExpired = endsToday && hasExpiredToday({dueOn: asOf, dueAt: record.dueAt}, clock)
    const evaluation = hasExpired ? {...byDate, outcome: 'breached' as const} : byDate
    // Every check of the last day evaluates a deadline in hours again, until it has expired.
    const next = endsToday && !hasExpired ? asOf : standing && nextRecheckDate(own, standing, of.event)
    const again = adjusted?.endsOn && (next === null || adjusted.endsOn < next) ? adjusted.endsOn : next
    const missed =
      isBreachWithoutLegalViolation(rule, evaluation) || breachesOnlyOfficeValue(rule, evaluation, standing)
    return [{...toEvaluatedResult(rule, record, evaluation, again, missed, standing), subject: subject.name}]
  })
}

/** Whether a breach is caused only by an office-defined value, and would not be a breach under the shipped values. */
function breachesOnlyOfficeValue(
  rule: Rule,
  {outcome, fingerprint}: SubjectEvaluation,
  standing: RuleEvaluationInput | null,
): boolean {
  if (outcome !== 'breached' || standing === null) return false
  if (rule.versions.some((version) => version.fingerprint === fingerprint)) return false
  const shipped = evaluateCompiledRule(rule, listRulePeriods(rule, []), standing)
  return shipped.outcome !== 'breached' || isBreachWithoutLegalViolation(rule, shipped)
}
