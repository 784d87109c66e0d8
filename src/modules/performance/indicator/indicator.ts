// An indicator (ตัวชี้วัด): what is measured, its weight, and a target for each level of the agreement's scale.

import type {Problem} from '#lib'
import {formatIndicatorNumber, formatWeight, hundredPercentWeight} from '../decimal.ts'
import type {AgreementScale} from '../framework/framework.ts'
import type {IndicatorDirection, IndicatorTable} from '../tables.ts'
import {isPercentageIndicator} from './figures.ts'
import {parsePeriodTargets, parseYearlyTargets} from './measurement.ts'
import {levelPointsByScale} from './score.ts'

export const indicatorDirections = ['rising', 'falling', 'yes-no'] as const satisfies IndicatorDirection[]

export const targetFieldNames = ['target1', 'target2', 'target3', 'target4', 'target5'] as const

type Targets = Partial<{direction: IndicatorDirection} & Record<(typeof targetFieldNames)[number], number | null>>

/** Converts a list of targets to an object keyed by the form's field names. */
const namedTargets = (targets: readonly number[]): Targets =>
  Object.fromEntries(targets.map((target, level) => [targetFieldNames[level], target]))

/**
 * Returns true if a later version of the agreement dropped the indicator, which then has a weight of zero but keeps its
 * results.
 */
export const isIndicatorDropped = ({weight}: Pick<IndicatorTable, 'weight'>): boolean => weight === 0

/** Whether the indicator has everything it needs to be scored. */
export const hasTargets = (row: Pick<IndicatorTable, 'direction' | 'targets'>, scale: AgreementScale): boolean =>
  row.direction === 'yes-no' || parseYearlyTargets(row).length === levelPointsByScale[scale].length

const buildProblem = (field: string, key: string, values?: Record<string, string | number>): Problem => ({
  field,
  message: values ? {key: `agreement.problem.${key}`, values} : {key: `agreement.problem.${key}`},
})

/**
 * Validates an indicator's targets. Either every level has a target or none does, and each target must be more
 * demanding than the previous one.
 */
export function validateIndicatorTargets(input: Targets, scale: AgreementScale): Problem[] {
  if (!input.direction) return []
  const levels = levelPointsByScale[scale].length
  const typed = targetFieldNames.map((name) => input[name] ?? null)
  const some = typed.some((each) => each !== null)
  return targetFieldNames.flatMap((name, place): Problem[] => {
    const value = typed[place] ?? null
    if (value !== null && input.direction === 'yes-no') return [buildProblem(name, 'yesNoHasNone')]
    if (value !== null && place >= levels) return [buildProblem(name, 'beyondScale', {scale, levels})]
    if (value === null)
      return some && place < levels && input.direction !== 'yes-no' ? [buildProblem(name, 'targetMissing')] : []
    const before = typed[place - 1] ?? null
    if (before === null) return []
    const further = input.direction === 'falling' ? value < before : value > before
    return further
      ? []
      : [
          buildProblem(name, input.direction === 'falling' ? 'notFalling' : 'notRising', {
            before: formatIndicatorNumber(before),
          }),
        ]
  })
}

export const sumIndicatorWeights = (rows: readonly Pick<IndicatorTable, 'weight'>[]): number =>
  rows.reduce((sum, {weight}) => sum + weight, 0)

export const validateWholeWeight = (total: number): Problem[] =>
  total === hundredPercentWeight ? [] : [buildProblem('', 'notWhole', {total: formatWeight(total)})]

/**
 * Returns true if an indicator's period targets are still valid. Changing its direction afterwards can invalidate them.
 */
const periodTargetsFit = (row: IndicatorTable, scale: AgreementScale): boolean =>
  Object.values(parsePeriodTargets(row).own).every(
    (targets) => validateIndicatorTargets({direction: row.direction, ...namedTargets(targets)}, scale).length === 0,
  )

/**
 * Percentages cannot simply be added. So if a percentage indicator sums the results of subordinate agreements, this
 * checks that it defines a numerator and a denominator.
 */
export const validateSummedPercentageIndicator = (row: IndicatorTable, field: string): Problem[] =>
  row.rollUp === 'sum' && row.direction !== 'yes-no' && isPercentageIndicator(row) && row.fraction === null
    ? [buildProblem(field, 'noSum', {number: row.number})]
    : []

/**
 * Lists the indicator errors that prevent an agreement from being signed. `id` is the indicator concerned, or null for
 * a general error.
 */
export function validateIndicatorsForSigning(
  rows: readonly IndicatorTable[],
  scale: AgreementScale,
): (Problem & {id: string | null})[] {
  const counted = rows.filter((row) => !isIndicatorDropped(row))
  if (counted.length === 0) return [{...buildProblem('', 'noIndicators'), id: null}]
  return [
    ...validateWholeWeight(sumIndicatorWeights(counted)).map((problem) => ({...problem, id: null})),
    ...counted
      .filter((row) => !hasTargets(row, scale))
      .map(({id, number}) => ({...buildProblem('', 'noTargets', {number, scale}), id})),
    ...counted
      .filter((row) => !periodTargetsFit(row, scale))
      .map(({id, number}) => ({...buildProblem('', 'periodTargets', {number}), id})),
    ...counted.flatMap((row) =>
      validateSummedPercentageIndicator(row, '').map((problem) => ({...problem, id: row.id})),
    ),
  ]
}
