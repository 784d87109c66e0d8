// How an indicator is measured in each period: the targets that hold then, and the fraction that gives its result.
import type {Translate} from '#core'
import {readJson} from '#lib'
import {formatValue, oneUnit, roundedOver, timesOver} from '../decimal.ts'
import type {IndicatorResultTable, IndicatorTable} from '../tables.ts'

/** The period of a whole year, in months. */
export const wholeYear = 12

/** `own`: targets by the months of a period. `prorated`: the other periods get their share of the year's targets. */
export type PeriodTargets = {prorated: boolean; own: Record<string, number[]>}

export const multipliers = ['100', '1', '1000', '100000'] as const

/** The names of what is counted. The result is numerator / denominator * multiplier. */
export type Fraction = {numerator: string; denominator: string; multiplier: number}

export type Targeted = Pick<IndicatorTable, 'direction' | 'targets' | 'periodTargets'>

export const targetsOf = ({targets}: Pick<IndicatorTable, 'targets'>): number[] => readJson(targets)

export const periodTargetsOf = ({direction, periodTargets}: Targeted): PeriodTargets =>
  periodTargets === null || direction === 'yes-no' ? {prorated: false, own: {}} : readJson<PeriodTargets>(periodTargets)

export const storedPeriodTargets = ({prorated, own}: PeriodTargets): string | null =>
  prorated || Object.keys(own).length > 0 ? JSON.stringify({prorated, own}) : null

export const fractionOf = ({direction, fraction}: Pick<IndicatorTable, 'direction' | 'fraction'>): Fraction | null =>
  fraction === null || direction === 'yes-no' ? null : readJson<Fraction>(fraction)

/** Editions and sent reports keep indicators as JSON, and older ones lack these columns. */
export const withMeasurement = (row: IndicatorTable): IndicatorTable => ({
  ...row,
  previousId: row.previousId ?? null,
  periodTargets: row.periodTargets ?? null,
  fraction: row.fraction ?? null,
  rollUp: row.rollUp ?? null,
})

/** The targets that the result of a period is scored against. Without any of its own they are the year's. */
export function targetsIn(row: Targeted, period: number): number[] {
  const {prorated, own} = periodTargetsOf(row)
  return own[period] ?? targetsOf(row).map((target) => (prorated ? timesOver(target, period, wholeYear) : target))
}

/** Whether a part of the year is scored against the targets of the whole. */
export function usesYearTargets(row: Targeted, period: number): boolean {
  const {prorated, own} = periodTargetsOf(row)
  return row.direction !== 'yes-no' && period < wholeYear && !prorated && !own[period]
}

/** a / b as a value with two decimals, so that what is shown is what is scored; with four if the targets have more. */
export function calculatedValue(row: Targeted, a: bigint, b: bigint): number {
  const hundredth = oneUnit / 100
  const targets = [...targetsOf(row), ...Object.values(periodTargetsOf(row).own).flat()]
  const step = targets.every((target) => target % hundredth === 0) ? hundredth : 1
  return roundedOver(a, b * BigInt(step)) * step
}

export const fractionValue = (row: Targeted, {multiplier}: Fraction, numerator: number, denominator: number): number =>
  calculatedValue(row, BigInt(numerator) * BigInt(multiplier * oneUnit), BigInt(denominator))

const listed = (targets: readonly number[]): string => targets.map(formatValue).join(' / ')

/** The targets of one period, which say so if they are those of the whole year. */
export function targetsInText(row: Targeted, period: number, t: Translate): string {
  if (row.direction === 'yes-no') return t('agreement.direction.yes-no')
  const targets = listed(targetsIn(row, period))
  return usesYearTargets(row, period) ? t('agreement.measurement.ofYear', {targets}) : targets
}

/** Empty if every period has the year's targets. */
export function periodTargetsText(row: Targeted, t: Translate): string {
  const {prorated, own} = periodTargetsOf(row)
  return [
    ...Object.entries(own).map(([months, targets]) =>
      t('agreement.measurement.ofPeriod', {months, targets: listed(targets)}),
    ),
    ...(prorated ? [t('agreement.measurement.byMonths')] : []),
  ].join('; ')
}

/** Empty if the result is not a fraction. */
export function fractionText(row: Pick<IndicatorTable, 'direction' | 'fraction'>, t: Translate): string {
  const fraction = fractionOf(row)
  return fraction ? t('agreement.measurement.formula', fraction) : ''
}

/** Empty if the result is not taken from lower agreements. */
export const rollUpText = ({direction, rollUp}: IndicatorTable, t: Translate): string =>
  rollUp === null || direction === 'yes-no' ? '' : t(`agreement.rolledUp.${rollUp}`)

/** Empty unless a figure was typed although a way of combining is signed. */
export const typedText = (row: IndicatorTable, result: IndicatorResultTable | undefined, t: Translate): string =>
  rollUpText(row, t) && result?.value != null && !result.rollUp ? t('agreement.measurement.typed') : ''

/** What was agreed beyond the year's targets, a line each. */
export const measurementLines = (row: IndicatorTable, t: Translate): string[] =>
  [periodTargetsText(row, t), fractionText(row, t), rollUpText(row, t)].filter(Boolean)
