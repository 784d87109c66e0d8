import {hash} from 'node:crypto'
import {breachState, type Evaluation, type Facts, type Outcome, type Rule} from '#core/rules'
import {
  noMissingRuleData,
  type RuleEvaluationInput,
  type SubjectEvaluation,
  toDisplayedOutcome,
} from '#core/rules/engine'
import {type Day, isDay} from '#thai'
import {serialiseRuleResultGrounds} from './grounds.ts'
import {maxLabelLength, occurrenceKey, type RecordToEvaluate} from './occurrences.ts'
import {requiredRuleFacts} from './rule-facts.ts'
import type {RuleResultTable} from './tables.ts'

const daysAmong = (values: unknown[]) =>
  values.filter((value): value is Day => typeof value === 'string' && isDay(value))

const versionOf = ({versions}: Rule, {version}: Evaluation) => versions.find(({from}) => from === version)

function isEvent({subject}: Rule, name: string): boolean {
  const fact = subject.facts[name]
  return fact?.type === 'date' && !fact.plan
}

/**
 * Returns the date that decides which fiscal year a compliance result belongs to. For a duty that was met, this is the
 * date on which it was performed, and for any other outcome its due date. For an action without a deadline, it is the
 * date of the action. Returns null if the rule involves no date, such as the rule that a national ID must be valid.
 */
function findCountingDate(rule: Rule, evaluation: Evaluation, facts: Facts): Day | null {
  const {outcome, dueOn, nextOn, reasons} = evaluation
  if (outcome === 'not-applicable') return null
  const [ownDay] = daysAmong([facts[versionOf(rule, evaluation)?.onDay ?? '']])
  if (outcome !== 'met') {
    const lapsed = reasons.filter(({fact, holds}) => fact === 'asOf' && holds === false)
    return dueOn ?? daysAmong(lapsed.map(({expected}) => expected))[0] ?? ownDay ?? null
  }
  if (ownDay && dueOn === null && nextOn === null) return ownDay
  const events = daysAmong(requiredRuleFacts(rule).map((name) => isEvent(rule, name) && facts[name]))
  const inTime = events.filter((day) => dueOn === null || day <= dueOn)
  return inTime.sort().at(-1) ?? ownDay ?? dueOn
}

/** The outcomes, from most to least urgent. */
export const outcomesByUrgency: readonly Outcome[] = ['breached', 'undecided', 'due', 'met', 'not-applicable']

/**
 * The urgency of a breach that can still be remedied. Any other result's urgency is its outcome's index in
 * `outcomesByUrgency`.
 */
export const remediableBreachUrgencyRank = -1

/** The urgencies of the results whose duty can still be done, in time or late. */
export const openUrgencyRanks = [remediableBreachUrgencyRank, outcomesByUrgency.indexOf('due')]

export const listUrgencyRanksForOutcome = (outcome: Outcome): number[] => [
  ...(outcome === 'breached' ? [remediableBreachUrgencyRank] : []),
  outcomesByUrgency.indexOf(outcome),
]

/** Whether a breach is over: the duty was done late or wrongly, or can no longer be done. */
export const isPastBreach = ({outcome, urgency}: {outcome: Outcome; urgency: number | null}): boolean =>
  outcome === 'breached' && urgency === 0

/**
 * Whether a compliance result should appear on users' to-do lists. A duty that was performed late, or can no longer be
 * performed, remains a breach but leaves nothing to do. By contrast, a mistake under a rule without a deadline stays on
 * the lists until it is corrected.
 */
export const resultNeedsAction = (result: {outcome: Outcome; urgency: number | null; dueOn: Day | null}): boolean =>
  actionableOutcomes.includes(result.outcome) && !(isPastBreach(result) && result.dueOn !== null)

/** The SQL condition for the breaches that need no more action, for which `resultNeedsAction` is false. */
export const breachNeedsNoActionSql = '(rule_result.urgency = 0 and rule_result.due_on is not null)'

/**
 * For the results of a repeating duty: the SQL condition for the missed rounds that totals leave out. The round that
 * counts is the record's first open round, or else its first.
 */
export const repeatedRoundSql = `(rule_result.outcome = 'breached' and exists (select 1 from rule_result as other
  where other.subject = rule_result.subject and other.subject_id = rule_result.subject_id
  and other.rule_id = rule_result.rule_id and other.outcome = 'breached'
  and coalesce(other.missed, 0) = coalesce(rule_result.missed, 0)
  and (other.urgency < rule_result.urgency or (other.urgency = rule_result.urgency and other.id < rule_result.id))))`

/** A number of breaches of one rule. If they are rounds of a repeating duty, `repeatedId` is the ID of their record. */
export type BreachCount = {ruleId: string; repeatedId: string | null; count: number | string}

/** Adds up breaches, counting a repeating duty once for each record. */
export function sumBreachesOnce(counts: readonly BreachCount[]): number {
  const duties = new Set(counts.flatMap(({ruleId, repeatedId}) => (repeatedId ? `${ruleId} ${repeatedId}` : [])))
  return counts.reduce((sum, {repeatedId, count}) => sum + (repeatedId ? 0 : Number(count)), duties.size)
}

/** The value of the filter `unit` that selects the results without a unit. */
export const noUnitFilterValue = 'none'

/**
 * Selects results by outcomes that ask for action. `progress` narrows them to the breaches that need no more action, or
 * to the other results. `undated` selects those of the other results that have no deadline.
 */
export type UrgentResults = {outcomes: readonly Outcome[]; progress?: 'open' | 'undated' | 'finished'}

export function buildUrgentResultsSql({outcomes, progress}: UrgentResults): string {
  const byUrgency = `rule_result.urgency in (${outcomes.flatMap(listUrgencyRanksForOutcome)})`
  if (progress === 'undated') return `${byUrgency} and rule_result.due_on is null`
  return progress ? `${byUrgency} and ${progress === 'open' ? 'not ' : ''}${breachNeedsNoActionSql}` : byUrgency
}

/** Returns the unit against which permissions on a result's record are checked. */
export const resultRecordUnitId = (row: {unitId: string | null; recordUnitId?: string | null}) =>
  row.recordUnitId ?? row.unitId

/** Outcomes that ask somebody to do something. */
export const actionableOutcomes: readonly Outcome[] = ['breached', 'undecided', 'due']

/** A freshly evaluated result: its stored columns, without the ID and the dates of the check. */
export type EvaluatedResult = Omit<RuleResultTable, 'id' | 'since' | 'asOf' | 'judgedAt'>

/** Converts a record's evaluation to a result for storing. For `againOn`, see `nextRecheckDate`. */
export function toEvaluatedResult(
  rule: Rule,
  record: RecordToEvaluate,
  evaluation: SubjectEvaluation,
  againOn: Day | null,
  missed: boolean,
  standing: RuleEvaluationInput | null = null,
): EvaluatedResult {
  const other =
    record.occurrence?.owedBy ?? (record.owedBy?.rules?.includes(rule.id) === false ? null : (record.owedBy ?? null))
  const state = standing && breachState(rule, evaluation, standing)
  const isOpen = state === 'open' && !record.occurrence?.hasLapsed
  const beganOn = state && record.occurrence?.beganOn
  const found = {
    subject: rule.subject.name,
    subjectId: record.id,
    ruleId: evaluation.rule,
    occurrence: occurrenceKey(record),
    unitId: (other ?? record).unitId,
    recordUnitId: other && record.unitId,
    label: record.label.slice(0, maxLabelLength).trimEnd(),
    outcome: evaluation.outcome,
    missed: missed ? 1 : null,
    late: state === 'late' ? 1 : null,
    urgency: isOpen ? remediableBreachUrgencyRank : outcomesByUrgency.indexOf(evaluation.outcome),
    countsOn: beganOn ?? (standing && findCountingDate(rule, evaluation, standing.facts)),
    versionFrom: evaluation.version,
    fingerprint: evaluation.fingerprint,
    // A breach such as an auditor holding a finance duty has no deadline. But `resultNeedsAction` removes a past breach
    // from the to-do lists only if it has a due date. So once such a breach has ended, store its start date as `dueOn`.
    dueOn: evaluation.dueOn ?? (beganOn && !isOpen ? beganOn : null),
    nextOn: evaluation.nextOn,
    grounds: serialiseRuleResultGrounds(rule, evaluation),
    againOn,
  }
  return {...found, digest: digestOf(found)}
}

/** A digest that changes when any part of the result does. */
const digestOf = ({
  unitId,
  label,
  outcome,
  missed,
  versionFrom,
  fingerprint,
  dueOn,
  nextOn,
  againOn,
  grounds,
  ...more
}: Omit<EvaluatedResult, 'digest'>) =>
  hash(
    'sha1',
    `${unitId}|${toDisplayedOutcome(outcome, missed)}|${versionFrom}|${fingerprint}|${dueOn}|${nextOn}|${againOn}|${more.recordUnitId}|${more.urgency}|${more.late}|${more.countsOn}|${label}|${grounds}`,
    'base64url',
  )

/**
 * Used when a record cannot be checked because some of its values (`facts`) are invalid. Returns an 'undecided'
 * evaluation for each rule, which reports those values as missing.
 */
export const buildUndecidedEvaluations = (
  id: string,
  rules: readonly Rule[],
  facts: readonly string[],
): SubjectEvaluation[] =>
  rules.map((rule) => ({
    id,
    rule: rule.id,
    version: null,
    fingerprint: null,
    outcome: 'undecided',
    dueOn: null,
    nextOn: null,
    parameters: {},
    reasons: [],
    missing: {...noMissingRuleData, facts},
  }))

/**
 * The columns of a stored compliance result that are needed to tell whether a newly calculated result differs from it.
 */
export type StoredResult = Pick<RuleResultTable, 'id' | 'subjectId' | 'ruleId' | 'occurrence' | 'digest'> & {
  dueOn?: Day | null
}

/**
 * The difference between new and stored results: `added` results, `differing` results keyed by row ID, and the IDs of
 * rows that are `gone`.
 */
export type ResultDifference = {
  added: EvaluatedResult[]
  differing: Map<string, EvaluatedResult>
  gone: string[]
  /**
   * The results in `differing` that reuse a stored row with a different `occurrence` key, which identifies one
   * repetition of a duty. `formerKey` is the key that the row had before.
   */
  rekeyed?: {result: EvaluatedResult; formerKey: string}[]
}

/** Compares new results with the stored results of the same records and rules. */
export function diffResults(stored: readonly StoredResult[], found: readonly EvaluatedResult[]): ResultDifference {
  const before = new Map(stored.map((row) => [keyOf(row), row]))
  const difference: ResultDifference = {added: [], differing: new Map(), gone: []}
  for (const each of found) {
    const key = keyOf(each)
    const row = before.get(key)
    before.delete(key)
    if (!row) difference.added.push(each)
    else if (row.digest !== each.digest) difference.differing.set(row.id, each)
  }
  if (before.size === 0) return difference
  const rekeyed = []
  const unmatched = Map.groupBy(difference.added, recordAndRule)
  for (const row of before.values()) {
    const successor = successorOf(row, unmatched.get(recordAndRule(row)) ?? [])
    if (successor) {
      difference.differing.set(row.id, successor)
      rekeyed.push({result: successor, formerKey: row.occurrence})
      unmatched.delete(recordAndRule(row))
    } else difference.gone.push(row.id)
  }
  const matched = new Set(difference.differing.values())
  return {...difference, rekeyed, added: difference.added.filter((each) => !matched.has(each))}
}

/**
 * Picks the newly calculated compliance result that should reuse a stored row, so that the row's URL, assignment and
 * exception survive. This is needed when a rule switches between one result per record and one result per repetition of
 * a duty, for example after an upgrade.
 */
function successorOf(row: StoredResult, candidates: readonly EvaluatedResult[]): EvaluatedResult | undefined {
  if (row.occurrence !== '') return candidates.find(({occurrence}) => occurrence === '')
  return (
    candidates.find(({dueOn}) => dueOn === row.dueOn) ??
    candidates.find(({urgency}) => urgency === remediableBreachUrgencyRank) ??
    candidates.at(-1)
  )
}

const recordAndRule = ({subjectId, ruleId}: Pick<EvaluatedResult, 'subjectId' | 'ruleId'>) => `${subjectId} ${ruleId}`

const keyOf = (result: Pick<EvaluatedResult, 'subjectId' | 'ruleId' | 'occurrence'>) =>
  `${recordAndRule(result)} ${result.occurrence}`

/**
 * Whether a new evaluation matches the stored compliance result. Differences in the record's name, its unit or the
 * recheck date are ignored.
 */
export const isSameResult = (row: RuleResultTable, found: EvaluatedResult): boolean =>
  row.outcome === found.outcome &&
  row.missed === found.missed &&
  row.fingerprint === found.fingerprint &&
  row.versionFrom === found.versionFrom &&
  row.dueOn === found.dueOn &&
  row.nextOn === found.nextOn &&
  row.grounds === found.grounds

/** The number of compliance results with the same rule, unit and outcome, among the results that the user may see. */
export type ResultCount = {
  subject: string
  ruleId: string
  unitId: string | null
  outcome: Outcome
  missed: number | null
  count: number
}
