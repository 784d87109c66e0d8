// Calculates an indicator's targets for each reporting period, and its result from a numerator and a denominator.
import type {Translate} from '#core'
import {readJson} from '#lib'
import {divideBigIntRounded, formatIndicatorNumber, indicatorValueScale, multiplyDivideRounded} from '../decimal.ts'
import type {IndicatorResultTable, IndicatorTable} from '../tables.ts'

/** The period of a whole year, in months. */
export const fullYearPeriod = 12

/**
 * An indicator's targets for interim periods. `own` holds explicit targets, keyed by the period's length in months. If
 * `prorated` is true, other periods get a proportional share of the yearly targets.
 */
export type PeriodTargets = {prorated: boolean; own: Record<string, number[]>}

export const fractionMultipliers = ['100', '1', '1000', '100000'] as const

/**
 * An indicator's formula, with the labels of its numerator and denominator. The result is numerator / denominator *
 * multiplier.
 */
export type IndicatorFraction = {numerator: string; denominator: string; multiplier: number}

export type IndicatorTargetColumns = Pick<IndicatorTable, 'direction' | 'targets' | 'periodTargets'>

export const parseYearlyTargets = ({targets}: Pick<IndicatorTable, 'targets'>): number[] => readJson(targets)

export const parsePeriodTargets = ({direction, periodTargets}: IndicatorTargetColumns): PeriodTargets =>
  periodTargets === null || direction === 'yes-no' ? {prorated: false, own: {}} : readJson<PeriodTargets>(periodTargets)

export const serialisePeriodTargets = ({prorated, own}: PeriodTargets): string | null =>
  prorated || Object.keys(own).length > 0 ? JSON.stringify({prorated, own}) : null

export const parseIndicatorFraction = ({
  direction,
  fraction,
}: Pick<IndicatorTable, 'direction' | 'fraction'>): IndicatorFraction | null =>
  fraction === null || direction === 'yes-no' ? null : readJson<IndicatorFraction>(fraction)

/**
 * Fills missing measurement columns with null. Agreement versions and submitted reports store indicators as JSON, and
 * older JSON lacks these columns.
 */
export const withMeasurementDefaults = (row: IndicatorTable): IndicatorTable => ({
  ...row,
  previousId: row.previousId ?? null,
  periodTargets: row.periodTargets ?? null,
  fraction: row.fraction ?? null,
  rollUp: row.rollUp ?? null,
})

/**
 * Returns the targets against which a period's result is scored: the period's own targets, or else the yearly targets,
 * prorated if so agreed.
 */
export function getTargetsForPeriod(row: IndicatorTargetColumns, period: number): number[] {
  const {prorated, own} = parsePeriodTargets(row)
  return (
    own[period] ??
    parseYearlyTargets(row).map((target) => (prorated ? multiplyDivideRounded(target, period, fullYearPeriod) : target))
  )
}

/** Returns true if an interim period is scored against the full-year targets. */
export function isScoredAgainstAnnualTargets(row: IndicatorTargetColumns, period: number): boolean {
  const {prorated, own} = parsePeriodTargets(row)
  return row.direction !== 'yes-no' && period < fullYearPeriod && !prorated && !own[period]
}

/**
 * Divides `a` by `b` and rounds to two decimals, so that the displayed value is the scored value. It keeps four
 * decimals if any target has more than two.
 */
export function divideToTargetPrecision(row: IndicatorTargetColumns, a: bigint, b: bigint): number {
  const hundredth = indicatorValueScale / 100
  const targets = [...parseYearlyTargets(row), ...Object.values(parsePeriodTargets(row).own).flat()]
  const step = targets.every((target) => target % hundredth === 0) ? hundredth : 1
  return divideBigIntRounded(a, b * BigInt(step)) * step
}

export const calculateFractionValue = (
  row: IndicatorTargetColumns,
  {multiplier}: IndicatorFraction,
  numerator: number,
  denominator: number,
): number =>
  divideToTargetPrecision(row, BigInt(numerator) * BigInt(multiplier * indicatorValueScale), BigInt(denominator))

const joinTargets = (targets: readonly number[]): string => targets.map(formatIndicatorNumber).join(' / ')

/** Formats a period's targets, with a note if they are the full-year targets. */
export function formatTargetsForPeriod(row: IndicatorTargetColumns, period: number, t: Translate): string {
  if (row.direction === 'yes-no') return t('agreement.direction.yes-no')
  const targets = joinTargets(getTargetsForPeriod(row, period))
  return isScoredAgainstAnnualTargets(row, period) ? t('agreement.measurement.ofYear', {targets}) : targets
}

/** Describes an indicator's period targets. Returns an empty string if every period uses the yearly targets. */
export function describePeriodTargets(row: IndicatorTargetColumns, t: Translate): string {
  const {prorated, own} = parsePeriodTargets(row)
  return [
    ...Object.entries(own).map(([months, targets]) =>
      t('agreement.measurement.ofPeriod', {months, targets: joinTargets(targets)}),
    ),
    ...(prorated ? [t('agreement.measurement.byMonths')] : []),
  ].join('; ')
}

/** Describes an indicator's formula. Returns an empty string if the result is not a fraction. */
export function describeIndicatorFormula(row: Pick<IndicatorTable, 'direction' | 'fraction'>, t: Translate): string {
  const fraction = parseIndicatorFraction(row)
  return fraction ? t('agreement.measurement.formula', fraction) : ''
}

/**
 * Describes how an indicator's result is calculated from the results in lower-level performance agreements. Returns an
 * empty string if the result is not calculated that way.
 */
export const describeRollUpMethod = ({direction, rollUp}: IndicatorTable, t: Translate): string =>
  rollUp === null || direction === 'yes-no' ? '' : t(`agreement.rolledUp.${rollUp}`)

/**
 * An agreement can say that an indicator's result is calculated from subordinate agreements. Returns a note if such a
 * result was typed in instead, and otherwise an empty string.
 */
export const formatManualEntryNote = (
  row: IndicatorTable,
  result: IndicatorResultTable | undefined,
  t: Translate,
): string =>
  describeRollUpMethod(row, t) && result?.value != null && !result.rollUp ? t('agreement.measurement.typed') : ''

/** Describes an indicator's period targets, formula and roll-up method, with one line for each that is set. */
export const describeIndicatorMeasurement = (row: IndicatorTable, t: Translate): string[] =>
  [describePeriodTargets(row, t), describeIndicatorFormula(row, t), describeRollUpMethod(row, t)].filter(Boolean)
