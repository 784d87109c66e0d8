// Converts a round's results to the figures and remarks printed in its orders.

import {translator} from '#core'
import type {SalaryIncreaseFigures} from '#modules/personnel'
import {addDays, type Day} from '#thai'
import type {SalaryIncrease} from '../increase.ts'
import type {SalaryLineWithNames} from '../line/line.store.ts'
import {mergeSalaryEligibilityData, parseEligibilityReasons, parseSalaryFactsFromPersonnelFile} from '../line/line.ts'
import {salaryRoundDates} from '../round/round.ts'
import type {SalaryLineTable, SalaryRoundTable} from '../tables.ts'
import {isAnnualRetirementDate, type SalaryHistoryRow, type SalaryTimeline} from './pay-plan.ts'

/** Official papers are in Thai for every reader. */
const t = translator('th')

export type SalaryResult = SalaryTimeline & {
  line: SalaryLineWithNames
  increase: SalaryIncrease
  rows: readonly SalaryHistoryRow[]
}

/**
 * Explains why an official is left out of the province's salary increase order, for example because they have left
 * service. Returns one message key, or an empty list if the official is not left out.
 */
export function listExclusionReasonMessageKeys(line: SalaryLineTable): string[] {
  if (line.verdict === 'left') return ['salaryLine.leftBefore']
  if (line.verdict !== 'elsewhere') return []
  return [
    parseSalaryFactsFromPersonnelFile(line).servedElsewhere
      ? 'salaryLine.servedElsewhere'
      : 'salaryLine.verdict.elsewhere',
  ]
}

export const formatLineRemark = (line: SalaryLineTable): string =>
  [
    ...(line.verdict === 'not-eligible'
      ? parseEligibilityReasons(line).map((reason) => t(`salaryLine.fails.${reason}`))
      : []),
    ...listExclusionReasonMessageKeys(line).map((key) => t(key)),
    ...(line.remark === null ? [] : [line.remark]),
  ].join(' ')

/**
 * Describes how a salary increase affects the later entries in the official's salary history. Set `isSigned` if the
 * text is for a signed document. The amount of a later, lower salary is then left out, because it may reveal a
 * confidential penalty.
 */
export function describeEffectOnLaterSalaries({line, increase, steps}: SalaryResult, isSigned = false): string[] {
  const salary = (line.salary ?? 0) + increase.raised
  return steps.flatMap(({validFrom: day, filed: paid, due, other}, at) => {
    if (other !== 'decides')
      return (at > 0 || other) && paid !== due ? t('salaryLine.later.restated', {day, paid, due}) : []
    if (due === salary) return []
    if (isSigned && due < salary) return t('salaryLine.later.other', {day})
    return t(due < salary ? 'salaryLine.later.lower' : 'salaryLine.later.stays', {day, due})
  })
}

export function buildIncreaseFiguresFromResult(round: SalaryRoundTable, result: SalaryResult): SalaryIncreaseFigures {
  const {line, increase, steps, nextOn} = result
  const salary = (line.salary ?? 0) + increase.raised
  const restated = steps
    .filter(({filed, paid, due}, at) => (at === 0 ? due !== salary : due !== filed || due !== paid))
    .map(({validFrom, due}) => ({validFrom, salary: due}))
  const none = line.verdict === 'eligible' && increase.percent === 0 && !line.remark && t('salaryLine.noPercent')
  const ends = nextOn && !isAnnualRetirementDate(nextOn) && t('salaryLine.later.ends', {day: addDays(nextOn, -1)})
  return {
    ceiling: line.ceiling,
    base: line.base,
    score: mergeSalaryEligibilityData(line, round).score,
    grade: line.grade,
    ...increase,
    remark: [
      none,
      formatLineRemark(line),
      ...describeEffectOnLaterSalaries(result, true),
      ends,
      line.retires && increase.raised > 0 && t('salaryLine.forPension'),
    ]
      .filter(Boolean)
      .join(' '),
    ...(restated.length > 0 && {restated}),
  }
}

/**
 * Returns the date on which an official's salary increase takes effect, normally the round's effective date. An
 * official who retires on 30 September gets it on that day instead, so that it counts towards the pension (SR-14).
 */
export const increaseEffectiveDate = (round: SalaryRoundTable, {retires}: SalaryLineTable): Day =>
  retires ? salaryRoundDates(round).to : round.effectiveOn

export const formatSalaryScreeningOpinion = ({screenedOn, screening}: SalaryRoundTable): string =>
  t('salaryRound.paper.screened', {day: screenedOn ?? '', opinion: (screening ?? '').replace(/\s+/g, ' ')})

export const belongsInProvincialSalaryOrder = ({verdict}: Pick<SalaryLineTable, 'verdict'>): boolean =>
  verdict === 'eligible' || verdict === 'not-eligible'

export const isSalaryOrderIssued = ({state}: {state: string}): boolean => state === 'in-force' || state === 'applied'

export const isOrderAbandoned = ({state}: {state: string}): boolean =>
  ['discarded', 'rejected', 'cancelled'].includes(state)
