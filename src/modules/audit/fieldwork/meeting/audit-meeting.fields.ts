import {field, type VersionedInput} from '#web'

export const meetingFields = {
  kind: field.radios(['opening', 'closing'], 'programme.meeting.kind'),
  heldOn: field.actDay(),
  place: field.text(240, {optional: true}),
  attendees: field.textarea(8000, {help: 'programme.meeting.field.attendeesHelp', rows: 5}),
  minutes: field.textarea(20_000, {rows: 12}),
}
export type MeetingInput = VersionedInput<typeof meetingFields>
