// The fields for proposing the amendment or withdrawal of an issued finding.

import {field, type VersionedInput} from '#web'
import {
  amountField,
  findingTitleField,
  ownConditionField,
  repeatedFindingField,
  severityField,
} from '../finding.fields.ts'
import {buildFieldsByName, findingTextParts} from '../finding.ts'
import {amendableAmounts} from './edition.ts'

export const editionReasonField = field.prose(4000, {label: 'edition.reason', help: 'edition.form.reasonHelp'})

/**
 * The fields for amending a finding. Unlike in a draft, the main parts are required, because an issued finding must
 * stay complete.
 */
export const amendmentFields = {
  reason: editionReasonField,
  title: findingTitleField,
  severity: severityField,
  repeatOf: repeatedFindingField,
  ...buildFieldsByName(findingTextParts, () => field.prose(8000)),
  ownCondition: ownConditionField,
  owner: field.text(240),
  dueOn: field.plannedDay(),
  ...buildFieldsByName(amendableAmounts, amountField),
  answerDays: field.integer(1, 90, {label: 'edition.answerDays', help: 'edition.form.answerDaysHelp'}),
}
export type FindingAmendmentInput = VersionedInput<typeof amendmentFields>
