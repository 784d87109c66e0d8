// The fields that say how an indicator is measured: the targets of each period, and its numerator and denominator.

import type {Problem} from '#lib'
import {field, type VersionedInput} from '#web'
import {rollUpMethods} from '../cascade/roll-up.ts'
import {formatIndicatorNumber} from '../decimal.ts'
import type {AgreementScale} from '../framework/framework.ts'
import type {IndicatorTable} from '../tables.ts'
import {indicatorFields} from './indicator.fields.ts'
import {targetFieldNames, validateIndicatorTargets} from './indicator.ts'
import {fractionMultipliers, parseIndicatorFraction, parsePeriodTargets, serialisePeriodTargets} from './measurement.ts'
import {levelPointsByScale} from './score.ts'

/**
 * Builds the form key of one target from the period's length in months and the zero-based score level. For example,
 * `6-1` is the first level of the six-month period.
 */
const buildRowKey = (period: number | string, level: number): string => `${period}-${level + 1}`

export const getPeriodTargetFieldName = (period: number | string, level: number): string =>
  `target-${buildRowKey(period, level)}`

export const buildPeriodTargetFields = (periods: readonly number[], scale: AgreementScale) =>
  field.rows({
    keys: periods.flatMap((period) => levelPointsByScale[scale].map((_, level) => buildRowKey(period, level))),
    nameOf: (_, key) => `target-${key}`,
    fieldsOf(key) {
      const [months = '', level = ''] = key.split('-')
      const {widget, schema} = indicatorFields.target1
      return {target: field.custom({...widget, label: 'agreement.measurement.level', values: {months, level}}, schema)}
    },
  })

export const measurementFields = {
  prorated: field.checkbox({help: 'agreement.field.proratedHelp'}),
  targets: buildPeriodTargetFields([], '1-5'),
  numeratorName: field.text(255, {optional: true, help: 'agreement.field.numeratorNameHelp'}),
  denominatorName: field.text(255, {optional: true, help: 'agreement.field.denominatorNameHelp'}),
  multiplier: field.radios(fractionMultipliers, 'agreement.multiplier', {optional: true}),
  rollUp: field.select(rollUpMethods, 'agreement.rolledUp', {
    optional: true,
    label: 'agreement.field.combining',
    help: 'agreement.field.combiningHelp',
    blank: 'agreement.measurement.ownFigure',
  }),
}
export type MeasurementInput = VersionedInput<typeof measurementFields>

const byPeriod = (rows: MeasurementInput['targets']) => [...Map.groupBy(rows, ({key}) => key.split('-')[0] ?? '')]

export function validateMeasurement(
  input: Partial<MeasurementInput>,
  row: IndicatorTable,
  scale: AgreementScale,
): Problem[] {
  const inTargets = byPeriod(input.targets ?? []).flatMap(([period, levels]) => {
    const typed = Object.fromEntries(levels.map(({target}, level) => [targetFieldNames[level], target]))
    return validateIndicatorTargets({direction: row.direction, ...typed}, scale).map(({field: name, message}) => ({
      field: getPeriodTargetFieldName(period, targetFieldNames.indexOf(name as never)),
      message,
    }))
  })
  const ratioFields = ['numeratorName', 'denominatorName', 'multiplier'] as const
  const missing = input.numeratorName || input.denominatorName ? ratioFields.filter((name) => input[name] === null) : []
  return [...inTargets, ...missing.map((name) => ({field: name, message: {key: 'agreement.problem.wholeFraction'}}))]
}

/** Converts the measurement form's validated input to indicator columns. */
export function buildMeasurementColumns(
  input: MeasurementInput,
): Pick<IndicatorTable, 'periodTargets' | 'fraction' | 'rollUp'> {
  const {prorated, numeratorName: numerator, denominatorName: denominator} = input
  const own = byPeriod(input.targets)
    .map(([period, levels]) => [period, levels.flatMap(({target}) => target ?? [])] as const)
    .filter(([, targets]) => targets.length > 0)
  return {
    periodTargets: serialisePeriodTargets({prorated, own: Object.fromEntries(own)}),
    rollUp: input.rollUp,
    fraction: numerator && JSON.stringify({numerator, denominator, multiplier: Number(input.multiplier)}),
  }
}

export function buildMeasurementFormValues(row: IndicatorTable) {
  const {prorated, own} = parsePeriodTargets(row)
  const {numerator, denominator, multiplier = 100} = parseIndicatorFraction(row) ?? {}
  const targets = Object.entries(own).flatMap(([period, levels]) =>
    levels.map((target, level) => [getPeriodTargetFieldName(period, level), formatIndicatorNumber(target)]),
  )
  const formula = {numeratorName: numerator, denominatorName: denominator, multiplier}
  return {prorated, ...Object.fromEntries(targets), ...formula, rollUp: row.rollUp}
}
