// The fields of a report, of the orders it proposes, and of its distribution.

import {field, type Input, type Versioned} from '#web'
import {anyTicked, optionalText} from '#web/fields'
import {channels} from './distribution.ts'

export const reportFields = {
  summary: field.prose(12_000, {label: 'report.summary', help: 'report.summaryHelp', rows: 12}),
  rating: field.custom({kind: 'select', label: 'report.rating', optional: true}, optionalText(60)),
}
export type ReportText = Versioned<typeof reportFields>

export const orderFields = {
  agencyId: field.reference({label: 'audit.agency'}),
  what: field.prose(4000, {label: 'report.order.what'}),
  byWhen: field.plannedDay({label: 'report.order.byWhen', help: 'report.order.byWhenHelp', optional: true}),
  findings: field.custom({kind: 'checkboxes', label: 'report.order.findings', optional: true}, anyTicked()),
}
export type ReportOrder = Input<typeof orderFields>

export const writtenDayFields = {
  writtenDay: field.plannedDay({label: 'report.writtenDay.day', help: 'report.writtenDay.help', optional: true}),
  reason: field.textarea(4000, {label: 'report.writtenDay.reason', rows: 2}),
}
export type WrittenDay = Input<typeof writtenDayFields>

/** The fields for recording that a document was sent. `others` lists additional recipients, one per line. */
export const distributionFields = {
  recipients: field.custom(
    {kind: 'checkboxes', label: 'distribution.form.recipients', help: 'distribution.form.usualHelp', optional: true},
    anyTicked(),
  ),
  others: field.textarea(4000, {
    label: 'distribution.form.others',
    help: 'distribution.form.othersHelp',
    optional: true,
    rows: 3,
  }),
  letter: field.text(120, {label: 'distribution.letter', help: 'finding.urgent.letterHelp'}),
  sentOn: field.actDay({label: 'distribution.sentOn'}),
  way: field.select(channels, 'distribution.way', {label: 'distribution.wayLabel'}),
}
export type NewDistribution = Input<typeof distributionFields>

export const submittedOn = field.actDay({label: 'report.submittedOn', help: 'report.submittedOnHelp', optional: true})
