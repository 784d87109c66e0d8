// The form fields for drafting a performance agreement and setting its terms.
import {field, type Input, type VersionedInput} from '#web'
import {optionalText, requiredChoice} from '#web/fields'
import {requiredMultipleChoiceSchema} from '../forms.ts'
import {reportingPeriodMonths, scoringScales} from '../framework/framework.ts'
import {agreementKinds} from './agreement.ts'

export const newAgreementFields = {
  kind: field.custom(
    {kind: 'radios', label: 'agreement.field.framework'},
    requiredChoice(agreementKinds.map(({value}) => value)),
  ),
  fiscalYear: field.integer(2546, 2600),
  unitId: field.custom({kind: 'select', label: 'agreement.field.unit'}, optionalText(26)),
  official: field.text(255, {help: 'agreement.field.officialHelp', optional: true}),
}
export type NewAgreement = Input<typeof newAgreementFields>

/**
 * The form fields for an agreement's parties, scale and periods. The form for a mid-period change omits the parties,
 * which stay the same.
 */
export const agreementTermsFields = {
  makerName: field.asRemovableField(field.text(255)),
  makerPost: field.asRemovableField(field.text(255)),
  receiverName: field.withSchema(field.text(255), optionalText(255)),
  receiverPost: field.asRemovableField(field.text(255)),
  scale: field.radios(scoringScales, 'agreement.scale', {help: 'agreement.field.scaleHelp'}),
  periods: field.custom(
    {
      kind: 'checkboxes',
      help: 'agreement.field.periodsHelp',
      options: (t) =>
        reportingPeriodMonths.map((months) => ({value: String(months), label: t('agreement.months', {months})})),
    },
    requiredMultipleChoiceSchema(reportingPeriodMonths.map(String)),
  ),
}
export type AgreementTerms = VersionedInput<typeof agreementTermsFields>
