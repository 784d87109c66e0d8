// The meetings that open and close an audit at the agency, with their minutes.
import {engagementPath} from '../engagement/engagement.ts'

export const meetingsPath = (engagementId: string): string => `${engagementPath(engagementId)}/meetings`
export const meetingPath = (engagementId: string, id: string): string => `${meetingsPath(engagementId)}/${id}`
