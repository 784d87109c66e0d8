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
 * An office sets one date from which its records in Mukda are complete, and can override it for individual areas. This
 * maps the name of a checked record type, or of its module, to the setting that holds the override.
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

/**
 * Loads, for each record type that compliance rules check, the date from which the office has kept those records in
 * Mukda. Types without a configured date are omitted.
 */
export async function loadRecordKeepingStartDates(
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
 * Changes a breach to 'undecided' if the duty may have been performed before the office began keeping records in Mukda.
 * Returns null if the breach stands. The returned `endsOn` is the date on which the doubt ends: by then the duty is
 * overdue again, even if it was performed the day before the records began.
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
 * Returns a rule's input as if the recurring duty was last done on the day before the office began keeping records in
 * Mukda. Only missing or older dates are replaced. The office then has one full period before the duty counts as
 * breached.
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
 * Detects a required action that may have been done on paper before the office began using Mukda (`beginsOn`). Returns
 * true if the action's date is missing and all recorded dates are before `beginsOn`. Used for rules that have no date
 * of their own to compare.
 */
function lacksEarlierStep({subject}: Rule, reasons: readonly EvaluationReason[], beginsOn: Day): boolean {
  const steps = reasons.filter(({fact}) => subject.facts[fact]?.type === 'date')
  return (
    steps.some(({actual, holds}) => actual === null && holds === false) &&
    steps.every(({actual}) => actual === null || actual < beginsOn)
  )
}
