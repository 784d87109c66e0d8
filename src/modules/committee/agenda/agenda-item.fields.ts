// The fields of an agenda item's forms.

import type {Translate} from '#core'
import {correctionReason, field, type Input, type VersionedInput} from '#web'
import {optionalText, requiredCheckboxIdsSchema, requiredChoice} from '#web/fields'
import {agendaItemKinds, agendaParts, agendaSecrecyLevels} from './agenda-item.ts'

export const agendaPartOptions = (t: Translate) =>
  agendaParts.map((value) => ({value, label: `${value} ${t(`agenda.part.${value}`)}`}))

export const agendaPartField = field.custom(
  {
    kind: 'radios',
    label: 'agenda.field.part',
    options: agendaPartOptions,
  },
  requiredChoice(agendaParts),
)

export const agendaItemFields = {
  part: agendaPartField,
  kind: field.select(agendaItemKinds, 'agenda.kind', {
    help: 'agenda.field.kindHelp',
    optional: true,
    blank: 'agenda.noKind',
  }),
  title: field.text(240),
  background: field.prose(20_000, {optional: true, rows: 6}),
  proposal: field.prose(20_000, {optional: true}),
  parties: field.custom(
    {kind: 'textarea', help: 'agenda.field.partiesHelp', optional: true, rows: 3},
    optionalText(60_000),
  ),
  secrecy: field.radios(agendaSecrecyLevels, 'agenda.secrecy', {help: 'agenda.field.secrecyHelp'}),
}
export type AgendaItemInput = Input<typeof agendaItemFields>

export const privateNoteFields = {text: field.textarea(20_000, {label: 'agenda.note.text', optional: true, rows: 10})}
export type PrivateNoteInput = VersionedInput<typeof privateNoteFields>

export const paperCopyHandoutFields = {
  memberIds: field.custom({kind: 'checkboxes', label: 'agenda.copy.members'}, requiredCheckboxIdsSchema()),
  givenOn: field.actDay({label: 'agenda.copy.givenOn'}),
}
export type PaperCopyHandoutInput = Input<typeof paperCopyHandoutFields>

export const paperCopyReturnFields = {
  copyIds: field.custom({kind: 'checkboxes', label: 'agenda.copy.many'}, requiredCheckboxIdsSchema()),
  returnedOn: field.actDay({label: 'agenda.copy.returnedOn'}),
}
export type PaperCopyReturnInput = Input<typeof paperCopyReturnFields>

export const paperCopyCorrectionFields = {
  givenOn: paperCopyHandoutFields.givenOn,
  returnedOn: field.actDay({label: 'agenda.copy.returnedOn', optional: true}),
  remove: field.checkbox({label: 'agenda.copy.remove'}),
  reason: correctionReason,
}
export type PaperCopyCorrectionInput = Input<typeof paperCopyCorrectionFields>
