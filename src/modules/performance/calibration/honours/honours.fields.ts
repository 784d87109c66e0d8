import {field, type Versioned} from '#web'
import {weightPlaces, wholeWeight} from '../../decimal.ts'
import {decimal, optionalDecimal} from '../../decimal-field.ts'
import {rowKeys} from '../../forms.ts'
import type {Band} from '../../round/scheme.ts'
import {publishedGrades} from './honours.ts'

const limits = {places: weightPlaces, min: 0, max: wholeWeight}

/** The rise for each band, in their order. Only the grades whose names are published need one. */
export const percentRows = (bands: readonly Band[]) =>
  field.rows({
    keys: rowKeys(bands.length),
    nameOf: (_, key) => `percent${key}`,
    fieldsOf(key) {
      const optional = !publishedGrades.some((grade) => grade === bands[Number(key)]?.grade)
      return {
        percent: field.custom({kind: 'text', optional, max: 8}, optional ? optionalDecimal(limits) : decimal(limits)),
      }
    },
  })

export const honoursFields = {publishedOn: field.actDay(), number: field.text(120), percents: percentRows([])}
export type HonoursInput = Versioned<typeof honoursFields>
