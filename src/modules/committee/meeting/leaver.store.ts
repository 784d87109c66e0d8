import {type Ability, cachedQuery, type Reader, type SqlCondition, visible} from '#core'
import type {Day} from '#thai'
import {meetingSubject} from './meeting.ts'

const mailsAhead = cachedQuery((db: Reader, {rows, today}: {rows: SqlCondition; today: Day}) =>
  db
    .selectFrom('meeting')
    .innerJoin('dispatch', 'dispatch.subjectId', 'meeting.id')
    .innerJoin('account', 'account.id', 'dispatch.accountId')
    .innerJoin('committee', 'committee.id', 'meeting.committeeId')
    .select(['meeting.id', 'meeting.committeeId', 'meeting.number', 'meeting.year', 'meeting.heldOn', 'meeting.state'])
    .select(['committee.name as committee', 'committee.kind as committeeKind', 'dispatch.accountId', 'dispatch.paper'])
    .where(rows)
    .where('meeting.state', 'in', ['called', 'cancelled'])
    .where('meeting.heldOn', '>=', today)
    .where('dispatch.subject', '=', meetingSubject)
    .where('account.closedAt', 'is', null)
    .where('dispatch.state', 'in', ['waiting', 'sent'])
    .orderBy('dispatch.id'),
)

/** What was mailed to open accounts about the coming meetings that this reader keeps, the oldest first. */
export const mailsOfComingMeetings = (db: Reader, ability: Ability, today: Day) =>
  mailsAhead(db, {rows: visible(ability, 'edit', meetingSubject, 'meeting'), today})
