// The fields by which a matter is offered to a committee and put on its agenda.
import {field, type Input, type Versioned} from '#web'
import {requiredText, ticked} from '#web/fields'
import {partField} from '../agenda/agenda-item.fields.ts'

export const offerFields = {
  subject: field.hidden(requiredText(60)),
  ids: field.custom({kind: 'checkboxes'}, ticked()),
  committeeId: field.reference({kind: 'radios', label: 'offer.field.committee'}),
  note: field.textarea(4000, {help: 'offer.field.noteHelp', optional: true}),
  withFiles: field.checkbox({help: 'offer.field.withFilesHelp', optional: true}),
}
export type OfferInput = Input<typeof offerFields>

export const placingFields = {
  meetingId: field.reference({kind: 'radios', label: 'offer.field.meeting'}),
  part: partField,
}
export type PlacingInput = Versioned<typeof placingFields>
