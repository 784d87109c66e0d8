// Handles duties that fell due before the office began keeping its records in Mukda. Such a duty may have been
// performed on paper, so a missing entry gives the result 'undecided' instead of a breach.
import type {Module, Reader} from '#core'
import {type EvaluationReason, listReferencedFacts, type Rule, type RuleVersion} from '#core/rules'
import {
  evaluateCompiledRule,
  type RuleEvaluationInput,
  type RulePeriod,
  type SubjectEvaluation,
} from '#core/rules/engine'
import {readSettings, type SettingKey, settingKeys} from '#services/settings'
import {addDays, type Day, isDay} from '#thai'
import {findComparisonsWithCheckDate} from './grounds.ts'

/**
 * The settings that override the office-wide start date of records, keyed by the name of a rule subject or of its
 * module.
 */
const startDateSettings: Record<string, SettingKey & `records.${string}`> = {
  personnel: 'records.personnel',
  audit: 'records.audit',
  quality: 'records.audit',
  committee: 'records.committee',
  integrity: 'records.complaints',
  'gift-report': 'records.gifts',
  damrongtham: 'records.centre',
  privacy: 'records.privacy',
}

/** The day on which the records of each subject begin, where the office has named one. */
export async function loadRecordsBeginDates(
  db: Reader,
  modules: readonly Module[],
  today: Day,
): Promise<Map<string, Day>> {
  const setting = await readSettings(db, settingKeys, today)
  const days = new Map<string, Day>()
  for (const {name, ruleSubjects = []} of modules)
    for (const {subject} of ruleSubjects) {
      const day =
        setting(startDateSettings[subject.name] ?? startDateSettings[name] ?? 'records.office') ||
        setting('records.office')
      if (day) days.set(subject.name, day)
    }
  return days
}

/**
 * Turns a breach into an undecided result if the duty may have been performed before the office began keeping records
 * in Mukda. Returns null if it is a real breach. `endsOn` is the date from which the duty will be overdue even if it
 * was performed just before the records began.
 */
export function downgradeBreachPredatingRecordKeeping(
  rule: Rule,
  periods: readonly RulePeriod[],
  evaluation: SubjectEvaluation,
  standing: RuleEvaluationInput,
  beginsOn: Day,
): {evaluation: SubjectEvaluation; endsOn: Day | null} | null {
  const version = rule.versions.find(({from}) => from === evaluation.version)
  if (evaluation.outcome !== 'breached' || !version) return null
  const failed = evaluation.reasons.filter(({holds}) => holds === false)
  const facts = failed.flatMap(({fact, actual}) => (!actual && fact in rule.subject.facts ? fact : []))
  const missing = {facts: [...new Set(facts)], holidayYears: [], recordsBeginOn: beginsOn}
  const undecided = {...evaluation, outcome: 'undecided' as const, missing}
  if (version.nextOn.length > 0) {
    const {outcome, nextOn} = evaluateCompiledRule(rule, periods, assumeDoneBeforeRecords(version, standing, beginsOn))
    return outcome === 'met' ? {evaluation: undecided, endsOn: nextOn && addDays(nextOn, 1)} : null
  }
  if (failed.some((reason) => isComparisonOfRecordedDates(rule, reason))) return null
  const day = evaluation.dueOn ?? (version.onDay && standing.facts[version.onDay])
  const isBefore = typeof day === 'string' ? day < beginsOn : lacksEarlierStep(rule, evaluation.reasons, beginsOn)
  return isBefore ? {evaluation: undecided, endsOn: null} : null
}

/**
 * Returns the facts as if a recurring duty was last done on the day before the records begin, so that it is breached
 * only one period later.
 */
function assumeDoneBeforeRecords(
  {nextOn, terms}: RuleVersion,
  standing: RuleEvaluationInput,
  beginsOn: Day,
): RuleEvaluationInput {
  const dayBeforeRecords = [addDays(beginsOn, -1), standing.asOf].sort()[0]
  const facts = {...standing.facts}
  for (const name of nextOn.flatMap(({day}) => listReferencedFacts(day, terms))) {
    const last = facts[name]
    if (last === null || (typeof last === 'string' && isDay(last) && last < beginsOn)) facts[name] = dayBeforeRecords
  }
  return {...standing, facts}
}

/**
 * Whether a rule's comparison is between two dates that were both recorded, such as a deadline and a completion date.
 * If it fails, the duty was provably late, even if that was before the office began keeping records in Mukda.
 */
export const isComparisonOfRecordedDates = (
  rule: Rule,
  {fact, operator, expected, actual}: EvaluationReason,
): boolean =>
  fact !== 'asOf' &&
  !findComparisonsWithCheckDate(rule).has(`${fact} ${operator}`) &&
  [expected, actual].every((value) => typeof value === 'string' && isDay(value))

/**
 * Whether the date of a required action is missing, while all the dates that are recorded lie before the office began
 * keeping records in Mukda. For a rule without a date of its own, this indicates that the action may have been taken on
 * paper.
 */
function lacksEarlierStep({subject}: Rule, reasons: readonly EvaluationReason[], beginsOn: Day): boolean {
  const steps = reasons.filter(({fact}) => subject.facts[fact]?.type === 'date')
  return (
    steps.some(({actual, holds}) => actual === null && holds === false) &&
    steps.every(({actual}) => actual === null || actual < beginsOn)
  )
}
