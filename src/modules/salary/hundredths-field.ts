import {optionalDecimal} from '#modules/performance'
import {field} from '#web'

/** A number with two decimals, in hundredths; null when it is left empty. */
export const hundredths = (max: number, widget: Partial<field.Widget> = {}) =>
  field.custom({kind: 'number', width: 'short', optional: true, ...widget}, optionalDecimal({places: 2, min: 0, max}))
