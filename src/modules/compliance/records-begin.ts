// Handles duties that could be done before the office began keeping its records in Mukda. Such a duty may have been
// done on paper, so a missing entry is a breach only if the office says that the duty was not done.
import type {Module, Reader} from '#core'
import {
  type EvaluationReason,
  listDecisiveFailures,
  listReferencedFacts,
  listRuleComparisons,
  type Rule,
  type RuleVersion,
} from '#core/rules'
import {
  evaluateCompiledRule,
  type RuleEvaluationInput,
  type RulePeriod,
  type SubjectEvaluation,
} from '#core/rules/engine'
import {readSettings, type SettingKey, settingKeys} from '#services/settings'
import {addDays, bangkokDay, type Day, isDay, isInstant} from '#thai'
import {findComparisonsWithCheckDate} from './grounds.ts'
import {occurrenceKey, type RecordToEvaluate} from './occurrences.ts'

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

type Judged = {rule: Rule; periods: readonly RulePeriod[]; record: RecordToEvaluate; standing: RuleEvaluationInput}

/**
 * Adjusts the evaluation of a duty that may have been done before the office's records begin. Until the office says
 * that the duty was not done, a breach is 'undecided'. If the office says that it was done, the rule is met. Returns null
 * if the records decide the result. `endsOn` is the date on which a recurring duty is overdue again, even if it was
 * done on the day before the records began.
 */
export function allowForTimeBeforeRecords(
  judged: Judged,
  found: SubjectEvaluation,
  beginsOn: Day,
): {evaluation: SubjectEvaluation; endsOn: Day | null} | null {
  const {rule, record} = judged
  const evaluation = assumeYearlyActMissing(judged, found, beginsOn)
  const doubt = ['breached', 'due'].includes(evaluation.outcome) && findDoubt(judged, evaluation, beginsOn)
  if (!doubt) return null
  // An answer is about one deadline. The next step of a duty has another deadline, and is asked about again.
  const stored = record.answers?.find(
    ({ruleId, occurrence}) => ruleId === rule.id && occurrence === occurrenceKey(record),
  )
  const answer = stored?.answeredDueOn === evaluation.dueOn ? stored.doneBeforeRecords : undefined
  // A later step is asked about only after a 'yes' for this step, and its answer replaces that one.
  const isStepDone = answer === 'yes' || (stored?.answeredDueOn ?? '') > (evaluation.dueOn ?? '')
  const nextStep = isStepDone && evaluateNextStep(judged, evaluation, beginsOn)
  if (nextStep) return nextStep
  const isOpenQuestion = evaluation.outcome === 'breached' && answer !== 'no'
  const outcome = answer === 'yes' ? 'met' : isOpenQuestion ? 'undecided' : evaluation.outcome
  const lacking = evaluation.reasons.filter(
    ({fact, actual, holds}) => holds === false && !actual && fact in rule.subject.facts,
  )
  const missing = {
    facts: outcome === 'undecided' ? [...new Set(lacking.map(({fact}) => fact))] : [],
    holidayYears: [],
    recordsBeginOn: beginsOn,
    ...(answer && {doneBeforeRecords: answer}),
  }
  return {evaluation: {...evaluation, outcome, missing}, endsOn: doubt.endsOn}
}

/**
 * Evaluates the next step of a duty whose present step was done before the records begin. Returns null if the duty has no
 * further step that is still open.
 */
function evaluateNextStep(
  judged: Judged,
  {id, version, dueOn, reasons}: SubjectEvaluation,
  beginsOn: Day,
): ReturnType<typeof allowForTimeBeforeRecords> {
  const {rule, periods, standing} = judged
  const deadlines = rule.versions.find(({from}) => from === version)?.dueOn ?? []
  const step = reasons.find(
    ({fact, actual, holds}) => holds === false && actual === null && rule.subject.facts[fact]?.type === 'date',
  )?.fact
  if (!step || !dueOn || deadlines.length < 2 || standing.facts[step] !== null) return null
  const latestDay = [dueOn, addDays(beginsOn, -1)].sort()[0]
  const assumed = {...standing, facts: {...standing.facts, [step]: latestDay}}
  const next = {...evaluateCompiledRule(rule, periods, assumed), id}
  if (!['breached', 'due'].includes(next.outcome) || !next.dueOn || next.dueOn <= dueOn) return null
  // Until its deadline, the next step is simply due. Only then is the office asked about it.
  const isOverdue = next.outcome === 'breached'
  const evaluation =
    (isOverdue && allowForTimeBeforeRecords({...judged, standing: assumed}, next, beginsOn)?.evaluation) || next
  // The assumed date is not a fact, so the result must not show it.
  const shown = evaluation.reasons.map((reason) => (reason.fact === step ? {...reason, actual: null} : reason))
  return {evaluation: {...evaluation, reasons: shown}, endsOn: isOverdue ? null : addDays(next.dueOn, 1)}
}

const getStatedOpeningDay = (record: RecordToEvaluate) => record.occurrence?.opensOn ?? record.opensOn

/**
 * A yearly duty leaves `doneOn` out in the year in which the records begin. Evaluates that year as not done, so that the
 * office's answer can decide it.
 */
function assumeYearlyActMissing(
  {rule, periods, record, standing}: Judged,
  evaluation: SubjectEvaluation,
  beginsOn: Day,
): SubjectEvaluation {
  if (evaluation.missing.facts.join() !== 'doneOn' || (getStatedOpeningDay(record) ?? beginsOn) >= beginsOn)
    return evaluation
  const facts = {...standing.facts, doneOn: null}
  return {...evaluateCompiledRule(rule, periods, {...standing, facts}), id: evaluation.id}
}

/** Decides whether an unmet duty may have been done before the records begin. Returns null if it cannot have been. */
function findDoubt(judged: Judged, evaluation: SubjectEvaluation, beginsOn: Day): {endsOn: Day | null} | null {
  const {rule, periods, record, standing} = judged
  const version = rule.versions.find(({from}) => from === evaluation.version)
  if (!version) return null
  const failed = listDecisiveFailures(version, evaluation.reasons)
  const isLate = failed.some((reason) => isComparisonOfRecordedDates(rule, reason))
  const day = evaluation.dueOn ?? (version.onDay && standing.facts[version.onDay])
  const isBefore = typeof day === 'string' ? day < beginsOn : lacksEarlierStep(rule, evaluation.reasons, beginsOn)
  if (version.nextOn.length > 0 && !(version.onDay && isBefore && !isLate)) {
    if (evaluation.outcome !== 'breached') return null
    const {outcome, nextOn} = evaluateCompiledRule(rule, periods, assumeDoneBeforeRecords(version, standing, beginsOn))
    return outcome === 'met' ? {endsOn: nextOn && addDays(nextOn, 1)} : null
  }
  if (!lacksOnlyEntries(judged, version, evaluation)) return null
  // Work that was recorded since the start, and lacks no date, is judged as it was recorded.
  const isAct = ({fact}: EvaluationReason) =>
    rule.subject.facts[fact]?.type === 'date' && !rule.subject.facts[fact].plan
  const isRecordedSince =
    evaluation.reasons.some((reason) => isAct(reason) && String(reason.actual ?? '') >= beginsOn) &&
    failed.every(({actual}) => actual !== null)
  const opensOn =
    getStatedOpeningDay(record) ?? (isRecordedSince ? null : findOpeningDay(version, evaluation, standing))
  return !isLate && (isBefore || (opensOn ?? beginsOn) < beginsOn) ? {endsOn: null} : null
}

/**
 * Whether entering what is missing could meet a rule. If not, the breach rests on something that was stated, such as a
 * signer or the answer 'no'.
 */
function lacksOnlyEntries({rule, standing}: Judged, version: RuleVersion, {reasons}: SubjectEvaluation): boolean {
  function isMissing({fact, actual, expected}: EvaluationReason): boolean {
    if (expected === null) return true
    const declared = rule.subject.facts[fact]
    if (declared) return declared.ofEntries === true || standing.facts[fact] === null
    const inputs = listRuleComparisons(version.requires)
      .filter((comparison) => comparison.fact === fact)
      .flatMap((comparison) => listReferencedFacts(comparison, version.terms))
    return actual === null || (inputs.length > 0 && inputs.every((name) => rule.subject.facts[name]?.ofEntries))
  }
  const ifEntered = reasons.map((reason) => (isMissing(reason) ? {...reason, holds: true} : reason))
  return listDecisiveFailures(version, ifEntered).length === 0
}

/** Finds the first day on which a duty could be done: the latest of the dates from which its deadline counts. */
function findOpeningDay(
  {dueOn: deadlines, onDay, terms}: RuleVersion,
  {dueOn}: SubjectEvaluation,
  {facts}: RuleEvaluationInput,
): Day | undefined {
  const days = [onDay ?? '', ...deadlines.flatMap(({day}) => listReferencedFacts(day, terms))].flatMap((name) => {
    const value = facts[name]
    const day = typeof value === 'string' && isInstant(value) ? bangkokDay(value) : value
    if (typeof day !== 'string' || !isDay(day) || dueOn === null || day >= dueOn) return []
    // `countsFrom` is the last day of the previous round.
    return name === 'countsFrom' ? addDays(day, 1) : day
  })
  return days.sort().at(-1)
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
