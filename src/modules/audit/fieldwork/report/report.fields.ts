// The fields of a report, of the orders it proposes, and of its distribution.

import {field, type Input, type VersionedInput} from '#web'
import {optionalCheckboxValuesSchema, optionalText} from '#web/fields'
import {distributionChannels} from './distribution.ts'

export const engagementReportFields = {
  summary: field.prose(12_000, {label: 'report.summary', help: 'report.summaryHelp', rows: 12}),
  rating: field.custom({kind: 'select', label: 'report.rating', optional: true}, optionalText(60)),
}
export type EngagementReportInput = VersionedInput<typeof engagementReportFields>

export const reportOrderFields = {
  agencyId: field.reference({label: 'audit.agency'}),
  what: field.prose(4000, {label: 'report.order.what'}),
  byWhen: field.plannedDay({label: 'report.order.byWhen', help: 'report.order.byWhenHelp', optional: true}),
  findings: field.custom(
    {kind: 'checkboxes', label: 'report.order.findings', optional: true},
    optionalCheckboxValuesSchema(),
  ),
}
export type OrderOnReportInput = Input<typeof reportOrderFields>

export const governorDueDateFields = {
  writtenDay: field.plannedDay({label: 'report.writtenDay.day', help: 'report.writtenDay.help', optional: true}),
  reason: field.textarea(4000, {label: 'report.writtenDay.reason', rows: 2}),
}
export type GovernorDueDateInput = Input<typeof governorDueDateFields>

/** The fields for recording that a document was sent. `others` lists additional recipients, one per line. */
export const distributionFields = {
  recipients: field.custom(
    {kind: 'checkboxes', label: 'distribution.form.recipients', help: 'distribution.form.usualHelp', optional: true},
    optionalCheckboxValuesSchema(),
  ),
  others: field.textarea(4000, {
    label: 'distribution.form.others',
    help: 'distribution.form.othersHelp',
    optional: true,
    rows: 3,
  }),
  letter: field.text(120, {label: 'distribution.letter', help: 'finding.urgent.letterHelp'}),
  sentOn: field.actDay({label: 'distribution.sentOn'}),
  way: field.select(distributionChannels, 'distribution.way', {label: 'distribution.wayLabel'}),
}
export type ReportDistributionInput = Input<typeof distributionFields>

export const reportSubmittedOnField = field.actDay({
  label: 'report.submittedOn',
  help: 'report.submittedOnHelp',
  optional: true,
})
