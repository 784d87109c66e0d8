// The fields by which the record of a meeting and its items are corrected.

import {field, type Input, type VersionedInput} from '#web'
import {buildFieldError, multipleChoiceSchema, requiredCheckboxIdsSchema} from '#web/fields'
import {agendaItemFields} from '../agenda/agenda-item.fields.ts'
import {meetingFields} from '../meeting/meeting.fields.ts'
import {clockTimeSchema, electronicMeetingSafeguards} from '../meeting/meeting.ts'
import {recusalGrounds} from '../meeting/procedure.ts'

const reason = field.textarea(2000, {label: 'correction.reason'})
const hourField = (label: string) => field.custom({kind: 'text', label, width: 'short', max: 20}, clockTimeSchema)

export const meetingRecordFields = {
  opened: hourField('correction.record.opened'),
  ended: hourField('correction.record.ended'),
  came: field.custom({kind: 'checkboxes', label: 'correction.record.came'}, requiredCheckboxIdsSchema()),
  stayed: field.custom(
    {kind: 'checkboxes', label: 'correction.record.stayed', optional: true},
    requiredCheckboxIdsSchema().catch([]),
  ),
  presiderId: field.reference({label: 'correction.record.presider', optional: true}),
  reason,
}
export type MeetingRecordInput = Input<typeof meetingRecordFields>

/** Refuses an attendee who has no seat at the meeting. The correction would otherwise drop that attendee silently. */
export const validateAttendees = (input: Partial<MeetingRecordInput>, seatIds: readonly string[]) =>
  (['came', 'stayed'] as const)
    .filter((name) => input[name]?.some((id) => !seatIds.includes(id)))
    .map((name) => buildFieldError(name, 'form.choiceUnknown'))

export const meetingNumberFields = {number: field.integer(1, 999, {label: 'meeting.field.number'}), reason}
export type MeetingNumberInput = Input<typeof meetingNumberFields>

export const meetingSafeguardsCorrectionFields = {
  controls: meetingFields.controls,
  missingControls: field.checkboxes(electronicMeetingSafeguards, 'meeting.control', {optional: true}),
  reason,
}
export type MeetingSafeguardsCorrectionInput = Input<typeof meetingSafeguardsCorrectionFields>

export const validateMeetingSafeguards = ({
  controls = [],
  missingControls = [],
}: Partial<MeetingSafeguardsCorrectionInput>) =>
  missingControls.some((each) => controls.includes(each))
    ? [buildFieldError('missingControls', 'correction.controls.both')]
    : []

/** Builds the checkboxes for selecting recusals that were recorded by mistake. */
export const buildMistakenRecusalsField = (ids: readonly string[]) =>
  field.custom({kind: 'checkboxes', label: 'correction.item.recusals', optional: true}, multipleChoiceSchema(ids))

const {title, background, proposal, parties} = agendaItemFields

export const itemCorrectionFields = {
  title,
  background,
  proposal,
  parties: field.custom({...parties.widget, help: 'correction.item.partiesHelp'}, parties.schema),
  recusedId: field.reference({label: 'correction.item.recused', optional: true}),
  ground: field.select(recusalGrounds, 'meeting.ground', {label: 'correction.item.ground', optional: true}),
  recusalIds: buildMistakenRecusalsField([]),
  reason,
}
export type ItemCorrection = VersionedInput<typeof itemCorrectionFields>

export const validateRetroactiveRecusal = ({recusedId, ground}: Partial<ItemCorrection>) => [
  ...(ground && recusedId === null ? [buildFieldError('recusedId', 'form.choiceRequired')] : []),
  ...(recusedId && ground === null ? [buildFieldError('ground', 'form.choiceRequired')] : []),
]
