// The fields for proposing the amendment or withdrawal of an issued finding.
import {field, type Versioned} from '#web'
import {amountField, repeatField, severityField, titleField} from '../finding.fields.ts'
import {each, longParts} from '../finding.ts'
import {amounts} from './edition.ts'

export const reasonField = field.prose(4000, {label: 'edition.reason', help: 'edition.form.reasonHelp'})

/**
 * The fields for amending a finding. Unlike in a draft, the main parts are required, because an issued finding must
 * stay complete.
 */
export const amendmentFields = {
  reason: reasonField,
  title: titleField,
  severity: severityField,
  repeatOf: repeatField,
  ...each(longParts, () => field.prose(8000)),
  owner: field.text(240),
  dueOn: field.plannedDay(),
  ...each(amounts, amountField),
  answerDays: field.integer(1, 90, {label: 'edition.answerDays', help: 'edition.form.answerDaysHelp'}),
}
export type Amendment = Versioned<typeof amendmentFields>
