import {
  type FactReference,
  type Facts,
  type FactValue,
  isFactReference,
  isParameterReference,
  listRuleComparisons,
  listRuleDateCalculations,
  listVersionConditions,
  type Operand,
  type RuleFunctionArgument,
  type RuleVersion,
  type Subject,
} from '#core/rules'
import {getCompiledConditions, parseSubjectFacts, type RuleEvaluationInput, type RulePeriod} from '#core/rules/engine'
import {addDays, bangkokDay, type Calendar, type Day, isDay} from '#thai'

/** The sentinel recheck date of a result that must be recalculated every day. */
export const dailyRecheckSentinelDate: Day = '0001-01-01'

/**
 * Describes when a rule's result can change just because time passes. `days` lists the dates, such as deadlines, with
 * which the rule compares the date of the check. `always` is true if they cannot be determined, so the result could
 * change on any day.
 */
type DateDependencies = {days: readonly Operand[]; always: boolean}

const asOfName = 'asOf'
const dateDependencyCache = new WeakMap<RuleVersion, DateDependencies>()

/**
 * The data that the rules check for one record on a date. `given` is the data as recorded, which may include later
 * events. `facts` is that data as it stood on the date.
 */
export type FactsSnapshot = RuleEvaluationInput & {given: Facts}

/** Returns a record's facts as of a date, or null if the facts are invalid. */
export function snapshotFacts(subject: Subject, input: Facts, asOf: Day, calendar: Calendar): FactsSnapshot | null {
  const read = parseSubjectFacts(subject, input, asOf)
  return read.ok ? {asOf, calendar, given: input, facts: read.facts} : null
}

/**
 * Returns the earliest date in a record's data that is after the date being checked (`asOf`), or null if there is none.
 * Planned dates are ignored. On the returned date, the data that the rules see will change.
 */
export function findNextFactChangeDate(subject: Subject, {given: input, asOf}: FactsSnapshot): Day | null {
  let first: Day | null = null
  for (const [name, fact] of Object.entries(subject.facts)) {
    const value = input[name]
    if (fact.type === 'date' && !fact.plan) first = earliestFutureDate(first, value, asOf)
    if (fact.type === 'instant' && typeof value === 'string') first = earliestFutureDate(first, bangkokDay(value), asOf)
  }
  return first
}

/**
 * Returns the first date on which the result could change with the passing of time alone, given the same facts,
 * parameters and holidays. Returns null if it never can, and `dailyRecheckSentinelDate` if the date cannot be determined.
 */
export function nextRecheckDate(
  periods: readonly RulePeriod[],
  snapshot: FactsSnapshot,
  event: Day | null,
): Day | null {
  let first = event
  for (const {version, parameters, from, to} of periods) {
    const {days, always} = cachedDateDependencies(version)
    if (always) return dailyRecheckSentinelDate
    first = earliestFutureDate(first, from, snapshot.asOf)
    if (to !== null) first = earliestFutureDate(first, addDays(to, 1), snapshot.asOf)
    for (const operand of days) {
      const day = operandValue(operand, version, {...snapshot, parameters})
      if (typeof day !== 'string' || !isDay(day)) continue
      first = earliestFutureDate(earliestFutureDate(first, day, snapshot.asOf), addDays(day, 1), snapshot.asOf)
    }
  }
  return first
}

function earliestFutureDate(first: Day | null, day: FactValue, asOf: Day): Day | null {
  if (typeof day !== 'string' || day <= asOf) return first
  return first === null || day < first ? day : first
}

function operandValue(
  operand: Operand,
  version: RuleVersion,
  around: RuleEvaluationInput & Pick<RulePeriod, 'parameters'>,
): FactValue {
  if (isFactReference(operand)) return getCompiledConditions(version).value(operand, around)
  return isParameterReference(operand) ? around.parameters[operand.parameter] : operand
}

function cachedDateDependencies(version: RuleVersion): DateDependencies {
  const known = dateDependencyCache.get(version)
  if (known) return known
  const made = findDateDependencies(version)
  dateDependencyCache.set(version, made)
  return made
}

function findDateDependencies(version: RuleVersion): DateDependencies {
  const days: Operand[] = listRuleDateCalculations(version).map(({day}) => day)
  let always = days.some(dependsOnCheckDate)
  for (const {value, operator: _, ...left} of listVersionConditions(version).flatMap(listRuleComparisons)) {
    if (!dependsOnCheckDate(left) && !dependsOnCheckDate(value)) continue
    if (isDayOfCheck(left) && !dependsOnCheckDate(value)) days.push(value)
    else if (isDayOfCheck(value) && !dependsOnCheckDate(left)) days.push(left)
    else always = true
  }
  return {days, always}
}

const isDayOfCheck = (operand: Operand): boolean => isFactReference(operand) && operand.fact === asOfName

/** Whether an operand is the check date, or a term calculated from the check date. */
const dependsOnCheckDate = (operand: Operand): boolean =>
  isFactReference(operand) &&
  (operand.fact === asOfName || Object.values(operand.params ?? {}).some(argumentDependsOnCheckDate))

function argumentDependsOnCheckDate(argument: RuleFunctionArgument): boolean {
  if (typeof argument === 'string') return argument === asOfName
  return Array.isArray(argument) ? argument.includes(asOfName) : dependsOnCheckDate(argument as FactReference)
}
