// The fields of the forms that follow up a finding.

import {buildAcceptAttribute} from '#lib/file-kinds'
import {recurringDutyRoundField} from '#modules/compliance'
import type {Day} from '#thai'
import {field, type VersionedInput} from '#web'
import {calculateFindingBalance, type FindingRepayment} from '../balance.ts'

export const followUpTextField = (form: string, max = 4000) => field.prose(max, {label: `followUp.form.${form}.words`})

const onDay = field.actDay({label: 'followUp.form.onDay'})

/** The money that was repaid since the last entry. Its date is that of the step, unless `receiptOn` is given. */
export const stepReceiptFields = {
  returned: field.money(
    {zero: true},
    {label: 'followUp.form.returned', help: 'followUp.form.returnedHelp', optional: true},
  ),
  receiptOn: field.actDay({label: 'receipt.field.receivedOn', help: 'followUp.form.receiptOnHelp', optional: true}),
}

export type StepReceipt = {returned: number | null; receiptOn?: Day | null}

/** The total repaid on the step's date. Only the API's operation asks for it. */
const repaidTotal = field.asRemovableField(field.money({zero: true}, {label: 'finding.field.returned', optional: true}))

export const followUpFields = {
  onDay,
  roundCountsFrom: recurringDutyRoundField,
  words: followUpTextField('follow-ups', 8000),
  ...stepReceiptFields,
  repaidTotal,
}
export type FollowUpInput = Omit<
  VersionedInput<typeof followUpFields>,
  'roundCountsFrom' | 'receiptOn' | 'repaidTotal'
> &
  StepReceipt & {
    repaidTotal?: number | null
    roundCountsFrom?: Day | null
  }

export const extensionFields = {
  outcome: field.radios(['grant', 'refuse'], 'followUp.outcome', {label: 'followUp.form.extension.outcome'}),
  newDueOn: field.plannedDay({
    label: 'followUp.form.extension.newDueOn',
    help: 'followUp.form.extension.newDueOnHelp',
    neededWhen: 'stage.needed.extension',
    optional: true,
    shownIf: {field: 'outcome', is: ['grant']},
  }),
  words: followUpTextField('extension'),
}
export type ExtensionDecision = VersionedInput<typeof extensionFields>

export const verificationFields = {
  outcome: field.radios(['verified', 'not-verified'], 'followUp.outcome', {
    label: 'followUp.form.verification.outcome',
  }),
  onDay: field.actDay({label: 'followUp.form.onDay', help: 'followUp.form.verification.onDayHelp'}),
  words: followUpTextField('verification', 8000),
  ...stepReceiptFields,
  files: field.files({
    label: 'auditee.progressForm.files',
    help: 'auditee.delivery.filesHelp',
    accept: buildAcceptAttribute(),
  }),
}
export type Verification = Omit<VersionedInput<typeof verificationFields>, 'files' | 'receiptOn'> & StepReceipt

export const unpaidClosureReasonField = field.textarea(2000, {
  label: 'finding.field.unreturnedReason',
  help: 'followUp.unreturned.help',
  neededWhen: 'followUp.unreturned.needed',
  optional: true,
  rows: 2,
})

/**
 * Returns the widget options for the reason to close with money outstanding, or null to hide the field if nothing is
 * owed. `values` are extra values for its label.
 */
export function buildUnpaidClosureReasonWidget(finding: FindingRepayment, values = {}) {
  const amount = calculateFindingBalance(finding).outstanding
  return amount ? {values: {...values, amount}} : null
}
