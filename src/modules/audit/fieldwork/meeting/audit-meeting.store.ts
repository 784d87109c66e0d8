import {type Reader, withEvents} from '#core'
import type {AuditMeetingTable} from '../engagement/tables.ts'

export const auditMeetings = withEvents('auditMeeting', {
  subject: 'Engagement',
  of: 'engagementId',
  event: 'audit.meeting',
  as: {kind: 'meetingKind', minutes: 'meetingMinutes'},
  known: ['kind', 'heldOn'],
})

const meetingsIn = (db: Reader, engagementId: string) =>
  db.selectFrom('auditMeeting').selectAll().where('engagementId', '=', engagementId)

/** Lists an engagement's meetings in the order they were held. */
export const listAuditMeetings = (db: Reader, engagementId: string): Promise<AuditMeetingTable[]> =>
  meetingsIn(db, engagementId).orderBy('heldOn').orderBy('id').execute()

export const findAuditMeeting = (
  db: Reader,
  engagementId: string,
  id: string,
): Promise<AuditMeetingTable | undefined> => meetingsIn(db, engagementId).where('id', '=', id).executeTakeFirst()
