// Reads a salary round's legal parameters and eligibility conditions from the rules.
import type {Deps, Reader} from '#core'
import type {Evaluation, Facts, RuleParametersAndEvaluator} from '#core/rules'
import {loadRuleDeadlines, loadRuleParametersAndEvaluator} from '#modules/compliance'
import {isEmployeeRound, type RoundKey} from './round/round.ts'

type LawDeps = Pick<Deps, 'modules' | 'clock' | 'officeLaw'>

const ruleParameter = (rule: string, name: string) => ({rule: `civil-service/${rule}`, name})

const civilServantParameters = {
  budget: ruleParameter('pay-rise-budget', 'budgetPercent'),
  most: ruleParameter('pay-rise-limit', 'mostPercent'),
  step: ruleParameter('pay-rise-arithmetic', 'stepBaht'),
  specialPayCounts: ruleParameter('pay-rise-budget', 'specialPayCounts'),
}

const employeeParameters = {
  ...civilServantParameters,
  budget: ruleParameter('employee-rise-budget', 'budgetPercent'),
  most: ruleParameter('employee-rise', 'mostPercent'),
  step: ruleParameter('employee-rise', 'stepBaht'),
}

export const salaryRuleParameters = (round: RoundKey) =>
  isEmployeeRound(round) ? employeeParameters : civilServantParameters

/**
 * The legal parameters of a salary round. `budget` and `most` (the maximum increase) are in hundredths of a percent;
 * the rounding `step` is in satang.
 */
export type SalaryLaw = {budget: number; most: number; step: number; hasSpecialPay: boolean; specialPayCounts: boolean}

export async function loadSalaryLaw(deps: LawDeps, db: Reader, round: RoundKey): Promise<SalaryLaw> {
  const {number} = await loadRuleDeadlines(deps, db, {}, salaryRuleParameters(round))
  const hundredths = (name: keyof typeof civilServantParameters) => Math.round(number(name, round.effectiveOn) * 100)
  return {
    budget: hundredths('budget'),
    most: hundredths('most'),
    step: Math.max(1, hundredths('step')),
    hasSpecialPay: !isEmployeeRound(round),
    specialPayCounts: hundredths('specialPayCounts') > 0,
  }
}

const eligibilityRules = ['pay-rise-eligibility', 'pay-rise-times-absent', 'pay-rise-suspension-and-sentence']

export async function loadEligibilityEvaluator(deps: LawDeps, db: Reader, round: RoundKey) {
  const rules: RuleParametersAndEvaluator[] = []
  for (const name of isEmployeeRound(round) ? ['employee-rise'] : eligibilityRules)
    rules.push(await loadRuleParametersAndEvaluator({...deps, db}, `civil-service/${name}`))
  // Evaluations are cached, because many officials have the same score and no leave.
  const cache = new Map<string, Evaluation[]>()
  return (facts: Facts) =>
    cache.getOrInsertComputed(Object.entries(facts).join(), () =>
      rules.map((rule) => rule.evaluate(facts, round.effectiveOn)),
    )
}

export async function loadGrievanceTimeLimitDays(deps: LawDeps, db: Reader): Promise<number> {
  const {number} = await loadRuleDeadlines(deps, db, {}, {days: ruleParameter('grievance-in-30-days', 'days')})
  return number('days', deps.clock.today())
}
