// Explains the calculation of one official's increase step by step, for the result page and the letter.

import type {Translate} from '#core'
import {formatBaht} from '#thai'
import {factOrDash} from '#web'
import {formatHundredthsAsDecimal, type SalaryIncrease} from '../increase.ts'
import {isEmployeeRound} from '../round/round.ts'
import type {SalaryLineTable, SalaryRoundTable} from '../tables.ts'
import {mergeSalaryEligibilityData, parseEligibilityReasons} from './line.ts'

const tones = {eligible: 'good', 'not-eligible': 'neutral', unanswered: 'attention', elsewhere: 'info', left: 'neutral'}

export const eligibilityVerdictBadge = ({verdict}: Pick<SalaryLineTable, 'verdict'>, t: Translate) => ({
  tone: tones[verdict],
  label: t(`salaryLine.verdict.${verdict}`),
})

export const describeEligibilityReasons = (line: SalaryLineTable, t: Translate): string[] =>
  parseEligibilityReasons(line).map((reason) =>
    t(`salaryLine.${line.verdict === 'unanswered' ? 'asks' : 'fails'}.${reason}`),
  )

export function describeIncreaseCalculation(
  line: SalaryLineTable,
  round: SalaryRoundTable,
  increase: SalaryIncrease,
  t: Translate,
) {
  const {salary, base, ceiling, grade} = line
  const {percent, calculated, raised, specialPay} = increase
  const {score} = mergeSalaryEligibilityData(line, round)
  const step = (name: string, value: string | null, note: string | null = null) =>
    factOrDash(t(`salaryLine.column.${name}`), value, {note})
  const baht = (satang: number | null) => (satang === null ? null : t('salaryLine.baht', {amount: formatBaht(satang)}))
  const isCapped = salary !== null && salary + raised === ceiling
  const arithmetic = [
    step('base', baht(base), t(isEmployeeRound(round) ? 'salaryLine.how.ownWage' : 'salaryLine.how.base')),
    step('percent', formatHundredthsAsDecimal(percent)),
    step(
      'calculated',
      baht(calculated),
      t('salaryLine.how.calculated', {base: base ?? 0, percent: formatHundredthsAsDecimal(percent)}),
    ),
    step(
      'raised',
      baht(raised),
      t(isCapped ? 'salaryLine.how.capped' : 'salaryLine.how.rounded', {ceiling: ceiling ?? 0}),
    ),
    ...(specialPay > 0 ? [step('specialPay', baht(specialPay), t('salaryLine.how.specialPay'))] : []),
  ]
  return [
    step('score', score === null ? null : `${formatHundredthsAsDecimal(score)} ${grade ?? ''}`.trim()),
    step('salary', baht(salary)),
    ...(line.verdict === 'eligible' ? arithmetic : []),
    ...(line.verdict === 'not-eligible'
      ? [step('raised', t('salaryLine.notRaised'), describeEligibilityReasons(line, t).join(' · '))]
      : []),
    ...(line.verdict === 'eligible' || line.verdict === 'not-eligible'
      ? [step('salaryAfter', baht(salary === null ? null : salary + raised))]
      : []),
  ]
}
