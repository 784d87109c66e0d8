import {optionalScaledDecimalSchema} from '#modules/performance'
import {field} from '#web'

/** A form field for a number with two decimals. It is parsed to hundredths, or to null when left empty. */
export const twoDecimalNumberField = (max: number, widget: Partial<field.Widget> = {}) =>
  field.custom(
    {kind: 'number', width: 'short', optional: true, ...widget},
    optionalScaledDecimalSchema({places: 2, min: 0, max}),
  )
