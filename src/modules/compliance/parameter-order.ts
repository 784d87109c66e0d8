// The parameters of a rule that must be in order, such as a lower and an upper bound, or a period and its total.
import type {Violation} from '#core'
import {type Catalogue, listRulePeriods, type RulePeriod} from '#core/rules/engine'
import {type Day, daysBetween, endOfTime} from '#thai'
import {applyRuleChanges} from './change/apply.ts'
import type {AppliedRuleChange} from './change/office-law.ts'
import {type ParameterValueRow, resolveParameterPeriods} from './office-parameter.ts'

/** For each rule, the lists of parameters in which no value may exceed the next one. */
export const ascendingParameters: Readonly<Record<string, readonly (readonly string[])[]>> = {
  'civil-service/appraisal-weights': [
    ['leastResults', 'total'],
    ['probationResults', 'total'],
  ],
  'civil-service/employee-vacation-days': [['days', 'mostDays']],
  'civil-service/inquiry-committee': [['leastPresent', 'leastMembers']],
  'civil-service/inquiry-committee-composition': [['leastQualified', 'leastMembers']],
  'civil-service/probation-evaluated': [['months', 'monthsExtended', 'monthsInAll']],
  'civil-service/salary-cut-arithmetic': [
    ['lowCutPercent', 'highCutPercent'],
    ['leastCutMonths', 'mostCutMonths'],
    ['lowReductionPercent', 'highReductionPercent'],
  ],
  'civil-service/subcommittee-composition': [
    ['leastExperts', 'mostExperts'],
    ['leastOfficials', 'mostOfficials'],
  ],
  'comptroller-general/risk-plan-yearly': [['planDays', 'months']],
  'comptroller-general/serious-finding-reported-at-once': [['workingDays', 'breachDays']],
  'data-protection/breach-in-72-hours': [['noticeHours', 'days']],
  'interior/leave-approver': [
    ['districtSickDays', 'headSickDays', 'governorSickDays'],
    ['districtPersonalDays', 'headPersonalDays', 'governorPersonalDays'],
  ],
  'prime-minister/paternity-leave': [['paidWithinDays', 'withinDays']],
  'prime-minister/personal-leave-paid': [['entryYearDays', 'personalDays']],
  'prime-minister/vacation-days': [['days', 'mostDays', 'mostDaysLong']],
}

/** What decides the parameters of the rule `id`. `changes` includes the change that still awaits approval, if any. */
export type ParameterSources = {
  id: string
  shipped: Catalogue
  changes: readonly (AppliedRuleChange & {state: string})[]
  values: readonly ParameterValueRow[]
}

/** Makes periods in different units comparable, by converting them to hours. A month counts with its greatest length. */
const unitSize = (name: string): number => (/months/i.test(name) ? 31 * 24 : /days/i.test(name) ? 24 : 1)

type DayCounter = (period: RulePeriod) => number

/** Finds the first period in which `lower` exceeds `upper`, and the excess summed over all days. */
function measureExcess(periods: readonly RulePeriod[], lower: string, upper: string, countDays: DayCounter) {
  const found = periods.flatMap((period) => {
    const {parameters} = period
    const excess = Number(parameters[lower]) * unitSize(lower) - Number(parameters[upper]) * unitSize(upper)
    const size = excess * countDays(period)
    return size > 0 ? {period, size} : []
  })
  return {first: found[0]?.period, size: found.reduce((sum, {size}) => sum + size, 0)}
}

/**
 * Checks a rule's parameters on every day. A change that awaits approval may be approved or withdrawn, so the values
 * must be in order both with and without it. Past days only raise a question, because an office cannot set a value for
 * them, and so could never finish a task about them.
 */
export function listParameterOrderViolations({id, shipped, changes, values}: ParameterSources, today: Day) {
  const outcomes = [changes.filter(({state}) => state === 'approved'), changes].map((applied) => {
    const rule = applyRuleChanges(shipped, applied, today).rules.get(id)
    return rule ? listRulePeriods(rule, resolveParameterPeriods(values)) : []
  })
  const countPast: DayCounter = ({from, to}) =>
    from >= today ? 0 : to !== null && to < today ? daysBetween(from, to) + 1 : daysBetween(from, today)
  const countComing: DayCounter = (period) => daysBetween(period.from, period.to ?? endOfTime) + 1 - countPast(period)
  const pairs = (ascendingParameters[id] ?? []).flatMap((names) =>
    names.slice(1).map((upper, at) => ({lower: names[at] ?? '', upper})),
  )
  return pairs.flatMap(({lower, upper}) =>
    [countComing, countPast].flatMap((countDays): Violation[] => {
      const [worst] = outcomes
        .map((each) => measureExcess(each, lower, upper, countDays))
        .sort((a, b) => b.size - a.size)
      if (!worst?.first) return []
      const {from, parameters} = worst.first
      const isPast = countDays === countPast
      const day = isPast || from > today ? from : today
      const values = {lower, upper, day, low: Number(parameters[lower]), high: Number(parameters[upper])}
      return [
        {
          field: [`number-${upper}`, 'value', 'files'],
          message: {key: 'compliance.parameterPage.outOfOrder', values},
          key: `${lower} ${isPast}`,
          size: worst.size,
          ...(isPast && {asks: true}),
        },
      ]
    }),
  )
}
