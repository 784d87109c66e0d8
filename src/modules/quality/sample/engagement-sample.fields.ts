import {field, type Versioned} from '#web'
import {optionalText} from '#web/fields'
import {strataKinds} from './engagement-sample.ts'

const mostSampled = 200

export const drawFields = {
  fromDay: field.date(),
  toDay: field.date(),
  strata: field.radios(strataKinds, 'assessor.sample.strata'),
  size: field.integer(1, mostSampled),
  seed: field.text(60, {help: 'assessor.sample.seedHelp', optional: true, autocomplete: 'off'}),
  // Shown, and then required by the action, only when the sample is drawn again.
  reason: field.parsedBy(field.textarea(2000, {help: 'assessor.sample.againHelp', rows: 3}), optionalText(2000)),
}
export type SampleParams = Versioned<typeof drawFields>
