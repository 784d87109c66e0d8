// Before the office's records begin, what is not in them may well have been done on paper. That is no breach.
import type {Module, Reader} from '#core'
import {factsOf, type Reason, type Rule, type Version} from '#core/rules'
import {evaluateByClosures, type Period, type Standing, type SubjectEvaluation} from '#core/rules/engine'
import {readSettings, type SettingKey, settingKeys} from '#services/settings'
import {addDays, type Day, isDay} from '#thai'
import {comparisonsWithDay} from './grounds.ts'

/** The days that take the place of the office's, by the name of a rule subject or else of its module. */
const ownDays: Record<string, SettingKey & `records.${string}`> = {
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
export async function recordsBeginOf(db: Reader, modules: readonly Module[], today: Day): Promise<Map<string, Day>> {
  const setting = await readSettings(db, settingKeys, today)
  const days = new Map<string, Day>()
  for (const {name, ruleSubjects = []} of modules)
    for (const {subject} of ruleSubjects) {
      const day = setting(ownDays[subject.name] ?? ownDays[name] ?? 'records.office') || setting('records.office')
      if (day) days.set(subject.name, day)
    }
  return days
}

/**
 * The undecided result that replaces a breach from before the records begin, or null where the breach stands.
 * `endsOn`: the day from which the records themselves will show a breach.
 */
export function asUnrecorded(
  rule: Rule,
  periods: readonly Period[],
  evaluation: SubjectEvaluation,
  standing: Standing,
  beginsOn: Day,
): {evaluation: SubjectEvaluation; endsOn: Day | null} | null {
  const version = rule.versions.find(({from}) => from === evaluation.version)
  if (evaluation.outcome !== 'breached' || !version) return null
  const failed = evaluation.reasons.filter(({holds}) => holds === false)
  const facts = failed.flatMap(({fact, actual}) => (!actual && fact in rule.subject.facts ? fact : []))
  const missing = {facts: [...new Set(facts)], holidayYears: [], recordsBeginOn: beginsOn}
  const undecided = {...evaluation, outcome: 'undecided' as const, missing}
  if (version.nextOn.length > 0) {
    const {outcome, nextOn} = evaluateByClosures(rule, periods, doneJustBefore(version, standing, beginsOn))
    return outcome === 'met' ? {evaluation: undecided, endsOn: nextOn && addDays(nextOn, 1)} : null
  }
  if (failed.some((reason) => isShownByDays(rule, reason))) return null
  const day = evaluation.dueOn ?? (version.onDay && standing.facts[version.onDay])
  const isBefore = typeof day === 'string' ? day < beginsOn : lacksEarlierStep(rule, evaluation.reasons, beginsOn)
  return isBefore ? {evaluation: undecided, endsOn: null} : null
}

/** A duty that comes back may last have been done on the eve of the records, so it is breached only a period later. */
function doneJustBefore({nextOn, terms}: Version, standing: Standing, beginsOn: Day): Standing {
  const eve = [addDays(beginsOn, -1), standing.asOf].sort()[0]
  const facts = {...standing.facts}
  for (const name of nextOn.flatMap(({day}) => factsOf(day, terms))) {
    const last = facts[name]
    if (last === null || (typeof last === 'string' && isDay(last) && last < beginsOn)) facts[name] = eve
  }
  return {...standing, facts}
}

/** Two recorded days that are in the wrong order show lateness, however long ago. */
export const isShownByDays = (rule: Rule, {fact, operator, expected, actual}: Reason): boolean =>
  fact !== 'asOf' &&
  !comparisonsWithDay(rule).has(`${fact} ${operator}`) &&
  [expected, actual].every((value) => typeof value === 'string' && isDay(value))

/** For a rule without any day of its own: a step has no day, and none of the others was taken since the records begin. */
function lacksEarlierStep({subject}: Rule, reasons: readonly Reason[], beginsOn: Day): boolean {
  const steps = reasons.filter(({fact}) => subject.facts[fact]?.type === 'date')
  return (
    steps.some(({actual, holds}) => actual === null && holds === false) &&
    steps.every(({actual}) => actual === null || actual < beginsOn)
  )
}
