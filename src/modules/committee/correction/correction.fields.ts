// The fields by which the record of a meeting and a vote are corrected.

import {field, type Input, type Versioned} from '#web'
import {choices, problemAt, ticked} from '#web/fields'
import {itemFields} from '../agenda/agenda-item.fields.ts'
import {meetingFields} from '../meeting/meeting.fields.ts'
import {hour} from '../meeting/meeting.ts'
import {grounds} from '../meeting/procedure.ts'
import {countFields, insteadField, textField} from '../resolution/resolution.fields.ts'

const reason = field.textarea(2000, {label: 'correction.reason'})
const hourField = (label: string) => field.custom({kind: 'text', label, width: 'short', max: 20}, hour)

export const recordFields = {
  opened: hourField('correction.record.opened'),
  ended: hourField('correction.record.ended'),
  came: field.custom({kind: 'checkboxes', label: 'correction.record.came'}, ticked()),
  stayed: field.custom({kind: 'checkboxes', label: 'correction.record.stayed', optional: true}, ticked().catch([])),
  presiderId: field.reference({label: 'correction.record.presider', optional: true}),
  reason,
}
export type RecordInput = Input<typeof recordFields>

export const numberFields = {number: field.integer(1, 999, {label: 'meeting.field.number'}), reason}
export type NumberInput = Input<typeof numberFields>

export const controlsFields = {controls: meetingFields.controls, reason}
export type ControlsInput = Input<typeof controlsFields>

export const voteCorrectionFields = {...countFields, text: textField, instead: insteadField, reason}
export type VoteCorrection = Versioned<typeof voteCorrectionFields>

/** Builds the checkboxes for selecting recusals that were recorded by mistake. */
export const wrongRecusals = (ids: readonly string[]) =>
  field.custom({kind: 'checkboxes', label: 'correction.item.recusals', optional: true}, choices(ids))

const {title, background, proposal, parties} = itemFields

export const itemCorrectionFields = {
  title,
  background,
  proposal,
  parties: field.custom({...parties.widget, help: 'correction.item.partiesHelp'}, parties.schema),
  recusedId: field.reference({label: 'correction.item.recused', optional: true}),
  ground: field.select(grounds, 'meeting.ground', {label: 'correction.item.ground', optional: true}),
  recusalIds: wrongRecusals([]),
  reason,
}
export type ItemCorrection = Versioned<typeof itemCorrectionFields>

export const checkLateRecusal = ({recusedId, ground}: Partial<ItemCorrection>) => [
  ...(ground && recusedId === null ? [problemAt('recusedId', 'form.choiceRequired')] : []),
  ...(recusedId && ground === null ? [problemAt('ground', 'form.choiceRequired')] : []),
]
