// The fields of an indicator, and those of its result for a period.
import {field, type VersionedInput} from '#web'
import {optionalYesNo, requiredChoice} from '#web/fields'
import {
  hundredPercentWeight,
  indicatorValueDecimalPlaces,
  indicatorValueScale,
  weightDecimalPlaces,
} from '../decimal.ts'
import {optionalScaledDecimalSchema, requiredScaledDecimalSchema} from '../decimal-field.ts'
import type {IndicatorTable} from '../tables.ts'
import type {ResultCalculationBasis} from './figures.ts'
import {indicatorDirections} from './indicator.ts'
import type {IndicatorFraction} from './measurement.ts'

export const weightSchema = requiredScaledDecimalSchema({
  places: weightDecimalPlaces,
  min: 1,
  max: hundredPercentWeight,
})

const valueSchema = optionalScaledDecimalSchema({places: indicatorValueDecimalPlaces})

/** The field for one level's target. Its label is set by the form, because it depends on the agreement's scale. */
const target = field.custom({kind: 'text', optional: true, width: 'figure'}, valueSchema)

export const indicatorFields = {
  name: field.textarea(2000, {rows: 2}),
  weight: field.custom({kind: 'text', width: 'short', help: 'agreement.field.weightHelp', max: 10}, weightSchema),
  measure: field.text(255, {width: 'medium', help: 'agreement.field.measureHelp'}),
  direction: field.custom(
    {
      kind: 'radios',
      help: 'agreement.field.targetsHelp',
      options: (t) =>
        indicatorDirections.map((value) => ({
          value,
          label: t(`agreement.direction.${value}`),
          help: t(`agreement.directionHelp.${value}`),
        })),
    },
    requiredChoice(indicatorDirections),
  ),
  target1: target,
  target2: target,
  target3: target,
  target4: target,
  target5: target,
  dataSource: field.text(2000, {optional: true}),
  evidence: field.textarea(2000, {optional: true, rows: 2}),
  owner: field.text(255, {optional: true, help: 'agreement.field.ownerHelp'}),
}
export type IndicatorInput = VersionedInput<typeof indicatorFields>

const yesNoValueField = field.withSchema(
  field.radios(['yes', 'no'], 'layout', {optional: true}),
  optionalYesNo().transform((yes) => (yes === null ? null : yes ? indicatorValueScale : 0)),
)

const numericValueField = (measure: string) =>
  field.custom(
    {kind: 'text', label: 'agreement.field.valueIn', values: {measure}, optional: true, width: 'medium', max: 40},
    valueSchema,
  )

const fractionPartField = (name: string, values: Record<string, string>, min: number) =>
  field.custom(
    {kind: 'text', label: `agreement.field.${name}Of`, values, optional: true, width: 'medium', max: 40},
    optionalScaledDecimalSchema({places: indicatorValueDecimalPlaces, min}),
  )

export const numeratorDenominatorFields = ({
  numerator,
  denominator,
}: Pick<IndicatorFraction, 'numerator' | 'denominator'>) => ({
  numerator: fractionPartField('numerator', {name: numerator}, 0),
  denominator: fractionPartField('denominator', {name: denominator}, 1),
})

/**
 * Builds the form fields for a result's value and note. The value is numeric unless the given indicator is of the
 * yes-or-no type.
 */
export const indicatorResultFields = (indicator?: IndicatorTable) => ({
  value: indicator?.direction === 'yes-no' ? yesNoValueField : numericValueField(indicator?.measure ?? ''),
  note: field.textarea(8000, {
    label: 'agreement.field.resultNote',
    help: 'agreement.field.resultNoteHelp',
    optional: true,
  }),
})

export const resultNotYetDueField: field.Field<boolean | null> = field.checkbox({help: 'agreement.field.notDueHelp'})

export type IndicatorResultInput = VersionedInput<ReturnType<typeof indicatorResultFields>> &
  Partial<ResultCalculationBasis> & {notDue?: boolean | null}
