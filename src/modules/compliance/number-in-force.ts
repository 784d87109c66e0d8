import type {Deps, Reader} from '#core'
import {type Facts, formatResultSentence, type Rule, type RuleParametersAndEvaluator} from '#core/rules'
import {
  evaluateCompiledRule,
  findPeriodsInForce,
  getCompiledConditions,
  listRulePeriods,
  listUnconfirmedRuleParameters,
  type OfficeDefinedParameterValue,
  parseSubjectFacts,
  type RulePeriod,
  requireCatalogueRule,
  resolveConditionalRuleDate,
} from '#core/rules/engine'
import {holidayCalendar} from '#services/settings'
import {addDays, buildHolidayCalendar, type Day} from '#thai'
import {compliancePaths} from './addresses.ts'
import {currentRuleCatalogue, type RuleCatalogueDeps} from './catalogue.ts'
import {loadOfficeParameters} from './office-parameter.store.ts'
import {findRuleSetting, isSettingLockedOnDate} from './office-parameter.ts'

type ParameterRef = {rule: string; name: string}

function createParameterLookup(deps: RuleCatalogueDeps, own: readonly OfficeDefinedParameterValue[]) {
  const known = new Map<string, RulePeriod[]>()
  return ({rule: id, name}: ParameterRef, day: Day): number => {
    const periods = known.getOrInsertComputed(id, () =>
      listRulePeriods(requireCatalogueRule(currentRuleCatalogue(deps), id), own),
    )
    const value = (periods.findLast(({from}) => from <= day) ?? periods[0])?.parameters[name]
    if (typeof value !== 'number') throw new Error(`the rule ${id} has no number ${name}`)
    return value
  }
}

/**
 * Returns a function that describes a rule parameter's source: its certainty, whether the office may set it, and the
 * page that explains it.
 */
export async function createParameterSourceLookup(deps: RuleCatalogueDeps) {
  return ({rule: id, name}: ParameterRef) => {
    const rule = requireCatalogueRule(currentRuleCatalogue(deps), id)
    const setting = findRuleSetting(rule, name)
    const isSetting = setting !== null && !isSettingLockedOnDate(setting, deps.officeLaw.today)
    const isOwn = listUnconfirmedRuleParameters(rule, rule.versions.at(-1)!).includes(name)
    return {
      certainty: isOwn ? 'practice' : rule.citation.certainty,
      isSetting,
      /**
       * Whether any version of the rule file gives the parameter this value. If none does, the value must be one that
       * the office configured.
       */
      isOfRule: (value: number) => rule.file.versions.some(({parameters}) => parameters[name] === value),
      href: isSetting ? compliancePaths.parameter(id, name) : compliancePaths.rule(id),
    }
  }
}

export type RuleDeadlineCalculator<Deadline extends string, Name extends string = never> = {
  /**
   * Returns a deadline's due date. It is null if there is no date to count from, or if a fact or a year's holidays are
   * not recorded.
   */
  dueOn(deadline: Deadline, facts: Facts): Day | null
  /**
   * Returns a parameter's value on a date, which is the office-defined value if there is one.
   * @throws Error when the rule has no such parameter
   */
  number(name: Name, day: Day): number
}

/**
 * Loads a calculator for the due dates that rules define. `ids` maps the caller's own deadline names to rule IDs, and
 * `numbers` names any rule parameters that the caller needs. It does not check whether a rule applies.
 */
export async function loadRuleDeadlines<Deadline extends string, Name extends string = never>(
  deps: Pick<Deps, 'modules' | 'clock' | 'officeLaw'>,
  db: Reader,
  ids: Record<Deadline, string>,
  numbers = {} as Record<Name, ParameterRef>,
): Promise<RuleDeadlineCalculator<Deadline, Name>> {
  const rules = Object.values<string>(ids).map((id) => requireCatalogueRule(currentRuleCatalogue(deps), id))
  const numbered = Object.values<ParameterRef>(numbers).flatMap(
    ({rule}) => currentRuleCatalogue(deps).rules.get(rule) ?? [],
  )
  const own = [...rules, ...numbered].some(hasSettings) ? await loadOfficeParameters(db) : []
  const dueOn = await createDueDateCalculator(deps, db, rules, own)
  const numberOf = createParameterLookup(deps, own)
  return {dueOn: (name, facts) => dueOn(ids[name], facts), number: (name, day) => numberOf(numbers[name], day)}
}

async function createDueDateCalculator(
  {clock}: Pick<Deps, 'clock'>,
  db: Reader,
  rules: Rule[],
  own: readonly OfficeDefinedParameterValue[],
) {
  const calendar = rules.some(needsHolidays) ? await holidayCalendar(db) : buildHolidayCalendar([], [])
  const periods = new Map(rules.map((rule) => [rule.id, withoutGaps(listRulePeriods(rule, own))]))
  const asOf = clock.today()
  return (id: string, facts: Facts): Day | null => {
    const days = findPeriodsInForce(periods.get(id) ?? [], {asOf, calendar, facts}).map(({period: {version}, around}) =>
      resolveConditionalRuleDate(version.dueOn, version, getCompiledConditions(version), around),
    )
    // A date on the record decides which version of the rule applies. If that date is missing, several versions are
    // possible, and a due date is returned only if they all give the same one.
    return new Set(days).size === 1 ? (days[0] ?? null) : null
  }
}

/** Whether a rule allows office-defined values. If not, the query for those values can be skipped. */
const hasSettings = ({versions}: Rule): boolean =>
  versions.some(({settings, fixedFrom}) => settings.length > 0 || fixedFrom)

/** Whether a rule's deadline depends on working days. Few do, so the query for holidays can usually be skipped. */
const needsHolidays = ({versions}: Rule): boolean =>
  versions.some(({dueOn}) => /"(workingDays|firstWorkingDay)"/.test(JSON.stringify(dueOn)))

/**
 * Extends a rule's periods to cover all dates, because old records need a due date too. A date in a gap uses the
 * preceding period, or else the first.
 */
const withoutGaps = (periods: readonly RulePeriod[]): RulePeriod[] =>
  periods.map((period, place) => {
    const next = periods[place + 1]
    return {...period, from: place === 0 ? '0001-01-01' : period.from, to: next ? addDays(next.from, -1) : null}
  })

/**
 * Loads a rule's parameters over time with functions to evaluate it, for modules that do not use the rule engine
 * directly.
 * @throws Error when there is no such rule
 */
export async function loadRuleParametersAndEvaluator(
  deps: Pick<Deps, 'modules' | 'clock' | 'officeLaw'> & {db: Reader},
  id: string,
): Promise<RuleParametersAndEvaluator> {
  const rule = requireCatalogueRule(currentRuleCatalogue(deps), id)
  const {instrument, certainty} = rule.citation
  const own = await loadOfficeParameters(deps.db, id)
  const dueOn = await createDueDateCalculator(deps, deps.db, [rule], own)
  const periods = listRulePeriods(rule, own)
  const calendar = buildHolidayCalendar([], [])
  function evaluate(facts: Facts, asOf: Day) {
    const read = parseSubjectFacts(rule.subject, facts, asOf)
    return evaluateCompiledRule(rule, periods, {asOf, calendar, facts: read.ok ? read.facts : facts})
  }
  return {
    periods,
    evaluate,
    dueOn: (facts) => dueOn(id, facts),
    judge(facts, lang) {
      const result = evaluate(facts, deps.clock.today())
      return {outcome: result.outcome, sentence: formatResultSentence(rule, result, lang)}
    },
    severity: rule.severity,
    instrument,
    certainty,
    href: compliancePaths.rule(id),
  }
}
