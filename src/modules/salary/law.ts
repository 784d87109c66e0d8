// Reads a salary round's legal parameters and eligibility conditions from the rules.
import type {Deps, Reader} from '#core'
import type {Evaluation, Facts, LawNumbers} from '#core/rules'
import {deadlines, lawNumbers} from '#modules/compliance'
import {isOfEmployees, type RoundKey} from './round/round.ts'

type With = Pick<Deps, 'modules' | 'clock' | 'officeLaw'>

const of = (rule: string, name: string) => ({rule: `civil-service/${rule}`, name})

const ofOfficials = {
  budget: of('pay-rise-budget', 'budgetPercent'),
  most: of('pay-rise-limit', 'mostPercent'),
  step: of('pay-rise-arithmetic', 'stepBaht'),
  specialPayCounts: of('pay-rise-budget', 'specialPayCounts'),
}

const ofEmployees = {
  ...ofOfficials,
  budget: of('employee-rise-budget', 'budgetPercent'),
  most: of('employee-rise', 'mostPercent'),
  step: of('employee-rise', 'stepBaht'),
}

export const lawNumbersOf = (round: RoundKey) => (isOfEmployees(round) ? ofEmployees : ofOfficials)

/**
 * The legal parameters of a salary round. `budget` and `most` (the maximum increase) are in hundredths of a percent;
 * the rounding `step` is in satang.
 */
export type Law = {budget: number; most: number; step: number; hasSpecialPay: boolean; specialPayCounts: boolean}

export async function lawOf(deps: With, db: Reader, round: RoundKey): Promise<Law> {
  const {number} = await deadlines(deps, db, {}, lawNumbersOf(round))
  const hundredths = (name: keyof typeof ofOfficials) => Math.round(number(name, round.effectiveOn) * 100)
  return {
    budget: hundredths('budget'),
    most: hundredths('most'),
    step: Math.max(1, hundredths('step')),
    hasSpecialPay: !isOfEmployees(round),
    specialPayCounts: hundredths('specialPayCounts') > 0,
  }
}

const conditions = ['pay-rise-eligibility', 'pay-rise-times-absent', 'pay-rise-suspension-and-sentence']

export async function conditionsOf(deps: With, db: Reader, round: RoundKey) {
  const rules: LawNumbers[] = []
  for (const name of isOfEmployees(round) ? ['employee-rise'] : conditions)
    rules.push(await lawNumbers({...deps, db}, `civil-service/${name}`))
  // Evaluations are cached, because many officials have the same score and no leave.
  const cache = new Map<string, Evaluation[]>()
  return (facts: Facts) =>
    cache.getOrInsertComputed(Object.entries(facts).join(), () =>
      rules.map((rule) => rule.evaluate(facts, round.effectiveOn)),
    )
}

export async function grievanceDays(deps: With, db: Reader): Promise<number> {
  const {number} = await deadlines(deps, db, {}, {days: of('grievance-in-30-days', 'days')})
  return number('days', deps.clock.today())
}
