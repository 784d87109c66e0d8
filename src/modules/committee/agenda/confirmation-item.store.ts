import type {Reader} from '#core'
import {meetingSubject} from '../meeting/meeting.ts'

/** What became of each of the committee's items that confirm minutes. */
export const confirmationItems = (db: Reader, committeeId: string) =>
  db
    .selectFrom('agendaItem')
    .leftJoin('resolution', 'resolution.itemId', 'agendaItem.id')
    .select(['agendaItem.meetingId', 'agendaItem.sourceId', 'agendaItem.state', 'resolution.carried'])
    .where('agendaItem.committeeId', '=', committeeId)
    .where('agendaItem.sourceSubject', '=', meetingSubject)
    .execute()

export const meetingsHeldBy = (db: Reader, committeeId: string, day: string) =>
  db
    .selectFrom('meeting')
    .leftJoin('minutes', 'minutes.meetingId', 'meeting.id')
    .selectAll('meeting')
    .select('minutes.state as minutesState')
    .where('meeting.committeeId', '=', committeeId)
    .where('meeting.state', '=', 'ended')
    .where('meeting.heldOn', '<=', day)
    .orderBy('meeting.heldOn')
    .orderBy('meeting.id')
    .execute()
