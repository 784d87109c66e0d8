import {field, type VersionedInput} from '#web'
import {optionalText} from '#web/fields'

export const meetingFields = {
  kind: field.radios(['opening', 'closing'], 'programme.meeting.kind'),
  heldOn: field.actDay(),
  place: field.text(240, {optional: true}),
  attendees: field.textarea(8000, {help: 'programme.meeting.field.attendeesHelp', rows: 5}),
  // Minutes that nobody has written are stored as an empty text.
  minutes: field.withSchema(
    field.textarea(20_000, {rows: 5, optional: true}),
    optionalText(20_000).transform((text) => text ?? ''),
  ),
}
export type MeetingInput = VersionedInput<typeof meetingFields>
