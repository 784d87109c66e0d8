// The fields of an agenda item's forms.

import {correctionReason, field, type Input, type Versioned} from '#web'
import {choice, optionalText, ticked} from '#web/fields'
import {itemKinds, parts, secrecies} from './agenda-item.ts'

export const partField = field.custom(
  {
    kind: 'radios',
    label: 'agenda.field.part',
    options: (t) => parts.map((value) => ({value, label: `${value} ${t(`agenda.part.${value}`)}`})),
  },
  choice(parts),
)

export const itemFields = {
  part: partField,
  kind: field.select(itemKinds, 'agenda.kind', {help: 'agenda.field.kindHelp', optional: true, blank: 'agenda.noKind'}),
  title: field.text(240),
  background: field.prose(20_000, {optional: true, rows: 6}),
  proposal: field.prose(20_000, {optional: true}),
  parties: field.custom(
    {kind: 'textarea', help: 'agenda.field.partiesHelp', optional: true, rows: 3},
    optionalText(60_000),
  ),
  secrecy: field.radios(secrecies, 'agenda.secrecy', {help: 'agenda.field.secrecyHelp'}),
}
export type ItemInput = Input<typeof itemFields>

export const noteFields = {text: field.textarea(20_000, {label: 'agenda.note.text', optional: true, rows: 10})}
export type NoteInput = Versioned<typeof noteFields>

export const givingFields = {
  memberIds: field.custom({kind: 'checkboxes', label: 'agenda.copy.members'}, ticked()),
  givenOn: field.actDay({label: 'agenda.copy.givenOn'}),
}
export type GivingInput = Input<typeof givingFields>

export const returnFields = {
  copyIds: field.custom({kind: 'checkboxes', label: 'agenda.copy.many'}, ticked()),
  returnedOn: field.actDay({label: 'agenda.copy.returnedOn'}),
}
export type ReturnInput = Input<typeof returnFields>

export const copyCorrectionFields = {
  givenOn: givingFields.givenOn,
  returnedOn: field.actDay({label: 'agenda.copy.returnedOn', optional: true}),
  remove: field.checkbox({label: 'agenda.copy.remove'}),
  reason: correctionReason,
}
export type CopyCorrection = Input<typeof copyCorrectionFields>
