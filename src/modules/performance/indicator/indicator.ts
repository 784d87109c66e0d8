// An indicator (ตัวชี้วัด): what is measured, its weight, and a target for each level of the agreement's scale.

import type {Problem} from '#lib'
import {formatValue, formatWeight, wholeWeight} from '../decimal.ts'
import type {Scale} from '../framework/framework.ts'
import type {Direction, IndicatorTable} from '../tables.ts'
import {isPercentage} from './figures.ts'
import {periodTargetsOf, targetsOf} from './measurement.ts'
import {levelPoints} from './score.ts'

export const directions = ['rising', 'falling', 'yes-no'] as const satisfies Direction[]

export const targetNames = ['target1', 'target2', 'target3', 'target4', 'target5'] as const

type Targets = Partial<{direction: Direction} & Record<(typeof targetNames)[number], number | null>>

/** Converts a list of targets to an object keyed by the form's field names. */
const namedTargets = (targets: readonly number[]): Targets =>
  Object.fromEntries(targets.map((target, level) => [targetNames[level], target]))

/**
 * Returns true if a later version of the agreement dropped the indicator, which then has a weight of zero but keeps its
 * results.
 */
export const isDropped = ({weight}: Pick<IndicatorTable, 'weight'>): boolean => weight === 0

/** Whether the indicator has everything it needs to be scored. */
export const hasTargets = (row: Pick<IndicatorTable, 'direction' | 'targets'>, scale: Scale): boolean =>
  row.direction === 'yes-no' || targetsOf(row).length === levelPoints[scale].length

const at = (field: string, key: string, values?: Record<string, string | number>): Problem => ({
  field,
  message: values ? {key: `agreement.problem.${key}`, values} : {key: `agreement.problem.${key}`},
})

/**
 * Validates an indicator's targets. Either every level has a target or none does, and each target must be more
 * demanding than the previous one.
 */
export function targetProblems(input: Targets, scale: Scale): Problem[] {
  if (!input.direction) return []
  const levels = levelPoints[scale].length
  const typed = targetNames.map((name) => input[name] ?? null)
  const some = typed.some((each) => each !== null)
  return targetNames.flatMap((name, place): Problem[] => {
    const value = typed[place] ?? null
    if (value !== null && input.direction === 'yes-no') return [at(name, 'yesNoHasNone')]
    if (value !== null && place >= levels) return [at(name, 'beyondScale', {scale, levels})]
    if (value === null) return some && place < levels && input.direction !== 'yes-no' ? [at(name, 'targetMissing')] : []
    const before = typed[place - 1] ?? null
    if (before === null) return []
    const further = input.direction === 'falling' ? value < before : value > before
    return further
      ? []
      : [at(name, input.direction === 'falling' ? 'notFalling' : 'notRising', {before: formatValue(before)})]
  })
}

export const weightsTotal = (rows: readonly Pick<IndicatorTable, 'weight'>[]): number =>
  rows.reduce((sum, {weight}) => sum + weight, 0)

/** Validates that the total weight of an agreement's indicators does not exceed 100%. */
export function overWhole(total: number, field: string): Problem[] {
  if (total <= wholeWeight) return []
  return [at(field, 'overWhole', {total: formatWeight(total), over: formatWeight(total - wholeWeight)})]
}

/**
 * Returns true if an indicator's period targets are still valid. Changing its direction afterwards can invalidate them.
 */
const periodTargetsFit = (row: IndicatorTable, scale: Scale): boolean =>
  Object.values(periodTargetsOf(row).own).every(
    (targets) => targetProblems({direction: row.direction, ...namedTargets(targets)}, scale).length === 0,
  )

/**
 * Validates that a percentage indicator that is rolled up by sum has a numerator and a denominator, without which
 * percentages cannot be added.
 */
export const sumProblems = (row: IndicatorTable, field: string): Problem[] =>
  row.rollUp === 'sum' && row.direction !== 'yes-no' && isPercentage(row) && row.fraction === null
    ? [at(field, 'noSum', {number: row.number})]
    : []

/**
 * Lists the indicator errors that prevent an agreement from being signed. `id` is the indicator concerned, or null for
 * a general error.
 */
export function lacksOf(rows: readonly IndicatorTable[], scale: Scale): (Problem & {id: string | null})[] {
  const counted = rows.filter((row) => !isDropped(row))
  if (counted.length === 0) return [{...at('', 'noIndicators'), id: null}]
  const total = weightsTotal(counted)
  return [
    ...(total === wholeWeight ? [] : [{...at('', 'notWhole', {total: formatWeight(total)}), id: null}]),
    ...counted
      .filter((row) => !hasTargets(row, scale))
      .map(({id, number}) => ({...at('', 'noTargets', {number, scale}), id})),
    ...counted
      .filter((row) => !periodTargetsFit(row, scale))
      .map(({id, number}) => ({...at('', 'periodTargets', {number}), id})),
    ...counted.flatMap((row) => sumProblems(row, '').map((problem) => ({...problem, id: row.id}))),
  ]
}
