import type {Rule} from '#core/rules'
import type {OfficeDefinedParameterValue} from '#core/rules/engine'
import {addDays, type Day, endOfTime} from '#thai'
import type {OfficeParameterTable} from './tables.ts'

/** A rule parameter that the office may set, with its shipped default value. */
export type RuleSetting = {rule: Rule; name: string; shipped: number}

/**
 * Finds a settable parameter by name, in the rule's version on a date or else its latest version. Returns null if only
 * the law may change the parameter.
 */
export function findRuleSetting(rule: Rule, name: string, day: Day = endOfTime): RuleSetting | null {
  const {versions} = rule.file
  const version = versions.findLast(({from, settings}) => from <= day && settings.includes(name)) ?? versions.at(-1)
  const shipped = version?.parameters[name]
  return version?.settings.includes(name) && typeof shipped === 'number' ? {rule, name, shipped} : null
}

/**
 * Whether an approved rule change prescribes this parameter's value on `day`, so that the office can no longer adjust
 * it as a setting.
 */
export function isSettingLockedOnDate({rule, name}: RuleSetting, day: Day): boolean {
  const fixedFrom = rule.versions.findLast(({from}) => from <= day)?.fixedFrom?.[name]
  return fixedFrom !== undefined && fixedFrom <= day
}

/** An office-defined value as it is stored, or as a form is about to store it. */
export type ParameterValueRow = Pick<OfficeParameterTable, 'ruleId' | 'name' | 'value' | 'fromDay' | 'toDay'> &
  Partial<Pick<OfficeParameterTable, 'setByName' | 'reason'>>

/**
 * Resolves the history of office-defined values into periods that do not overlap. `rows` must be in the order in which
 * they were set.
 */
export function resolveParameterPeriods(rows: readonly ParameterValueRow[]): OfficeDefinedParameterValue[] {
  const payload = Map.groupBy(rows, ({ruleId, name}) => `${ruleId} ${name}`)
  return [...payload.values()].flatMap(splitIntoPeriods)
}

function splitIntoPeriods(rows: readonly ParameterValueRow[]): OfficeDefinedParameterValue[] {
  const edges = rows.flatMap(({fromDay, toDay}) => (toDay === null ? [fromDay] : [fromDay, addDays(toDay, 1)]))
  const starts = [...new Set(edges)].sort()
  return starts.flatMap((from, place) => {
    const row = rows.findLast((each) => each.fromDay <= from && (each.toDay === null || each.toDay >= from))
    if (!row || row.value === null) return []
    const next = starts[place + 1]
    const to = next === undefined ? null : addDays(next, -1)
    const {ruleId: rule, name, setByName: who = '', reason: why = ''} = row
    return {rule, name, value: Number(row.value), from, to, who, why}
  })
}

/** Returns the office-defined value that applies on a date, if there is one. */
export const findOfficeParameterOnDate = (
  numbers: readonly OfficeDefinedParameterValue[],
  setting: RuleSetting,
  day: Day,
): OfficeDefinedParameterValue | undefined =>
  isSettingLockedOnDate(setting, day)
    ? undefined
    : numbers.find((each) => each.rule === setting.rule.id && each.name === setting.name && isWithin(each, day))

/** Returns a parameter's value on a date: the office-defined value, or else the shipped default. */
export const getRuleSettingOnDate = (
  numbers: readonly OfficeDefinedParameterValue[],
  setting: RuleSetting,
  day: Day,
): number => findOfficeParameterOnDate(numbers, setting, day)?.value ?? setting.shipped

const isWithin = ({from, to}: OfficeDefinedParameterValue, day: Day): boolean =>
  from <= day && (to === null || day <= to)
