// Finds which version of a rule, and which office-defined parameter values, apply to a subject.

import type {ConditionalRuleDate, Rule, RuleParameters, RuleVersion} from '#core/rules'
import {addDays, type Day} from '#thai'
import {type ConditionEvaluator, type EvaluationContext, getCompiledConditions} from './closures.ts'
import {computeJsonFingerprint} from './fingerprint.ts'

/**
 * A parameter value that the office set for a period, in place of the value supplied with Mukda. `to` is null if the
 * period has no end.
 */
export type OfficeDefinedParameterValue = {
  rule: string
  name: string
  value: number
  from: Day
  to: Day | null
  who: string
  why: string
}

/** A period during which one rule version and one set of parameter values apply. */
export type RulePeriod = {
  version: RuleVersion
  from: Day
  to: Day | null
  parameters: RuleParameters
  fingerprint: string
}
export type CandidateRulePeriod = {period: RulePeriod; around: EvaluationContext}
/** The check date, calendar and facts of an evaluation, before a rule version and its parameters are chosen. */
export type RuleEvaluationInput = Omit<EvaluationContext, 'parameters'>

/**
 * Lists a rule's periods in date order: its versions, split wherever an office-defined value begins or ends. Only
 * parameters that the version declares as settings count. Where two values overlap, the one that began later applies.
 */
export function listRulePeriods(rule: Rule, officeParameters: readonly OfficeDefinedParameterValue[]): RulePeriod[] {
  const own = officeParameters
    .filter((parameter) => parameter.rule === rule.id)
    .sort((left, right) => (left.from < right.from ? -1 : 1))
  return rule.versions.flatMap((version) => splitIntoPeriods(version, limitToSettings(version, own)))
}

const limitToSettings = (
  {settings, fixedFrom}: RuleVersion,
  own: OfficeDefinedParameterValue[],
): OfficeDefinedParameterValue[] =>
  own.flatMap((each) => {
    if (settings.includes(each.name)) return each
    const fixed = fixedFrom?.[each.name]
    if (!fixed || fixed <= each.from) return []
    return each.to !== null && each.to < fixed ? each : {...each, to: addDays(fixed, -1)}
  })

function splitIntoPeriods(version: RuleVersion, own: OfficeDefinedParameterValue[]): RulePeriod[] {
  const edges = own.flatMap(({from, to}) => (to === null ? [from] : [from, addDays(to, 1)]))
  const inside = edges.filter((day) => day > version.from && (version.to === null || day <= version.to))
  const starts = [...new Set([version.from, ...inside])].sort()
  return starts.map((from, place) => {
    const next = starts[place + 1]
    const set = own.filter((parameter) => parameter.from <= from && (parameter.to === null || parameter.to >= from))
    return buildPeriod(version, from, next === undefined ? version.to : addDays(next, -1), set)
  })
}

function buildPeriod(version: RuleVersion, from: Day, to: Day | null, set: OfficeDefinedParameterValue[]): RulePeriod {
  if (set.length === 0) return {version, from, to, parameters: version.parameters, fingerprint: version.fingerprint}
  const parameters = {...version.parameters, ...Object.fromEntries(set.map(({name, value}) => [name, value]))}
  return {
    version,
    from,
    to,
    parameters,
    fingerprint: computeJsonFingerprint({version: version.fingerprint, parameters}),
  }
}

/**
 * Finds which period of a rule applies to a record. A period is one version of the rule with its parameter values. It
 * is chosen by the record's date that the version names in `onDay`, or else by the deadline, or else by the date of the
 * check. If nobody recorded the date that is needed, any period could apply. All are then returned, provided that the
 * earliest has begun.
 */
export function findPeriodsInForce(
  periods: readonly RulePeriod[],
  situation: RuleEvaluationInput,
): readonly CandidateRulePeriod[] {
  const [only] = periods
  if (only && periods.length === 1) return keepIfInForce(buildCandidate(only, situation))
  const candidates = periods.map((one) => buildCandidate(one, situation))
  const days = candidates.map(findGoverningDate)
  if (days.includes(undefined)) return candidates.some(hasBegun) ? candidates : []
  const found =
    candidates.find(({period}, place) => contains(period, days[place]!)) ??
    findVersionBeforeGap(candidates, days as Day[])
  return found ? [found] : []
}

function keepIfInForce(candidate: CandidateRulePeriod): readonly CandidateRulePeriod[] {
  const day = findGoverningDate(candidate)
  return (day === undefined ? hasBegun(candidate) : contains(candidate.period, day)) ? [candidate] : []
}

const hasBegun = ({period, around}: CandidateRulePeriod): boolean => period.from <= around.asOf

const buildCandidate = (period: RulePeriod, {asOf, calendar, facts}: RuleEvaluationInput): CandidateRulePeriod => ({
  period,
  around: {asOf, calendar, facts, parameters: period.parameters},
})

const contains = ({from, to}: RulePeriod, day: Day): boolean => from <= day && (to === null || day <= to)

function findGoverningDate({period: {version}, around}: CandidateRulePeriod): Day | undefined {
  const event = version.onDay === null ? null : (around.facts[version.onDay] as Day | null | undefined)
  if (event !== null) return event
  const due = resolveConditionalRuleDate(version.dueOn, version, getCompiledConditions(version), around)
  return due === null ? around.asOf : due
}

/**
 * Falls back to the older rule version when neither version covers a record. This can happen when a new version
 * shortens a deadline. For example, the new version starts on 1 March. The old version gives 10 March, when it is no
 * longer in force, and the new version gives 20 February, when it was not yet in force.
 */
const findVersionBeforeGap = (candidates: CandidateRulePeriod[], days: Day[]): CandidateRulePeriod | undefined =>
  candidates.find(({period: {to}}, place) => {
    const next = candidates[place + 1]
    return (
      next &&
      to !== null &&
      next.period.from === addDays(to, 1) &&
      days[place]! > to &&
      days[place + 1]! < next.period.from
    )
  })

/**
 * Calculates a rule's date, such as its deadline, from a list of alternatives. The first alternative whose `when`
 * condition holds is used. Returns null if none applies, and undefined if a fact that is needed is not recorded.
 */
export function resolveConditionalRuleDate(
  steps: readonly ConditionalRuleDate[],
  version: RuleVersion,
  trial: ConditionEvaluator,
  around: EvaluationContext,
): Day | null | undefined {
  for (const {when, day} of steps) {
    const applies = when ? trial.holds(when, around) : true
    if (applies === undefined) return undefined
    if (applies) return getCompiledConditions(version).value(day, around) as Day | null | undefined
  }
  return null
}
