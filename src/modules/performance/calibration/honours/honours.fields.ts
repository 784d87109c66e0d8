import {field, type Versioned} from '#web'
import {weightPlaces, wholeWeight} from '../../decimal.ts'
import {optionalDecimal} from '../../decimal-field.ts'
import {rowKeys} from '../../forms.ts'
import type {Band} from '../../round/scheme.ts'

const limits = {places: weightPlaces, min: 0, max: wholeWeight}

/** The rise for each band, in their order. */
export const percentRows = (bands: readonly Band[]) =>
  field.rows({
    keys: rowKeys(bands.length),
    nameOf: (_, key) => `percent${key}`,
    fieldsOf: () => ({percent: field.custom({kind: 'text', optional: true, max: 8}, optionalDecimal(limits))}),
  })

export const honoursFields = {publishedOn: field.actDay(), number: field.text(120), percents: percentRows([])}
export type HonoursInput = Versioned<typeof honoursFields>
