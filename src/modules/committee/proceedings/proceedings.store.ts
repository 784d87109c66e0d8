// Reads a meeting for the page of its proceedings.
import {type Ability, cachedQuery, can, type Reader, type SqlCondition, visible} from '#core'
import {pluckIds} from '#lib'
import type {Day} from '#thai'
import {agendaItemSubject} from '../agenda/agenda-item.ts'
import {committeeRequirementsOn} from '../committee/committee-kind.ts'
import {listMeetingReplies, type MeetingRow} from '../meeting/meeting.store.ts'
import {loadLiveMeeting} from '../meeting/meeting-file.ts'
import {findPendingAdoption} from '../minutes/adoption.store.ts'
import {findMinutesOfMeeting, listBallotsOfResolutions, listMinutesToConfirm} from '../minutes/minutes.store.ts'
import {minutesSubject} from '../minutes/minutes.ts'

export type Proceedings = Awaited<ReturnType<typeof readProceedings>>

export async function readProceedings(db: Reader, row: MeetingRow, ability: Ability) {
  const sitting = await loadLiveMeeting({db}, row, {ability})
  const editable = sitting.items.filter(
    (item) => item.state !== 'withdrawn' && can(ability, 'edit', agendaItemSubject, item),
  )
  const unconfirmed = await listMinutesToConfirm(db, ability, editable)
  return {
    ...sitting,
    /** The items whose outcome the user may record. */
    editable,
    /**
     * Whether the user records the meeting as its secretary. False for a chair who steps in to record only the items
     * from which the secretary is recused.
     */
    isSecretary: can(ability, 'edit', minutesSubject, {unitId: row.unitId}),
    allowsSubstitutes: committeeRequirementsOn(row.committeeKind, row.heldOn).substitutes,
    replies: await listMeetingReplies(db, row.id),
    ballots: await listBallotsOfResolutions(db, pluckIds(sitting.resolutions)),
    minutes: await findMinutesOfMeeting(db, row.id),
    /** Set if a later meeting has adopted this meeting's minutes, so that saving the form can confirm them. */
    adoption: row.state === 'ended' ? await findPendingAdoption(db, ability, row.id) : null,
    /** The earlier meetings whose minutes were sent to the members and wait for confirmation by this meeting. */
    awaitingConfirmation: unconfirmed.filter(({state}) => state === 'sent').map(({meetingId}) => meetingId),
  }
}

/** Lists the past meetings that the user may edit and whose end is not recorded, oldest first. */
export const listUnrecordedPastMeetings = (db: Reader, ability: Ability, today: Day) =>
  unrecordedMeetingsQuery(db, {rows: visible(ability, 'edit', 'Meeting', 'meeting'), today})

const unrecordedMeetingsQuery = cachedQuery((db: Reader, {rows, today}: {rows: SqlCondition; today: Day}) =>
  db
    .selectFrom('meeting')
    .innerJoin('committee', 'committee.id', 'meeting.committeeId')
    .select(['meeting.id', 'meeting.state', 'meeting.heldOn'])
    .select(['committee.name as committeeName', 'committee.kind as committeeKind'])
    .where(rows)
    .where('meeting.state', 'in', ['draft', 'called', 'open'])
    .where('meeting.heldOn', '<', today)
    .orderBy('meeting.heldOn')
    .orderBy('meeting.id'),
)
