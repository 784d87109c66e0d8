// The meetings that open and close an audit at the agency, with their minutes.
import {z} from 'zod'
import {choice, optionalText, requiredText, thaiDate} from '#web/fields'
import {engagementPath} from '../engagement/engagement.ts'

export const meetingsPath = (engagementId: string): string => `${engagementPath(engagementId)}/meetings`
export const meetingPath = (engagementId: string, id: string): string => `${meetingsPath(engagementId)}/${id}`

/** Words `programme.meeting.kind.<kind>`. */
export const meetingKinds = ['opening', 'closing'] as const

export const meetingForm = z.object({
  kind: choice(meetingKinds),
  heldOn: thaiDate(),
  place: optionalText(240),
  attendees: requiredText(8000),
  minutes: requiredText(20_000),
  version: z.coerce.number().int().catch(0),
})

export type MeetingInput = z.output<typeof meetingForm>
