// An adoption is pending if a later meeting has resolved to confirm sent minutes, but they are not locked yet: the
// secretary must still enter the meeting's corrections, or answer a member's remark.
import {type Ability, cachedQuery, type Reader, type SqlCondition, visible} from '#core'
import {meetingSubject} from '../meeting/meeting.ts'
import {findAgendaItemResolution} from '../resolution/resolution.store.ts'
import {listVisibleUnansweredRemarks} from './minutes.store.ts'

const pendingAdoptionsQuery = cachedQuery((db: Reader, {rows}: {rows: SqlCondition}) =>
  db
    .selectFrom('minutes')
    .innerJoin('meeting', 'meeting.id', 'minutes.meetingId')
    .innerJoin('committee', 'committee.id', 'meeting.committeeId')
    .innerJoin('agendaItem', 'agendaItem.sourceId', 'minutes.meetingId')
    .innerJoin('resolution', 'resolution.itemId', 'agendaItem.id')
    .innerJoin('meeting as later', 'later.id', 'agendaItem.meetingId')
    .select(['minutes.id as minutesId', 'minutes.meetingId', 'meeting.number', 'meeting.year', 'resolution.itemId'])
    .select(['committee.name as committeeName', 'committee.kind as committeeKind'])
    .select(['later.id as laterId', 'later.number as laterNumber', 'later.year as laterYear', 'later.heldOn'])
    .where(rows)
    .where('minutes.state', '=', 'sent')
    .where('agendaItem.sourceSubject', '=', meetingSubject)
    .where('resolution.carried', '=', 1)
    .orderBy('later.heldOn')
    .orderBy('resolution.id'),
)

/** Lists the pending adoptions of the minutes that the user may edit, oldest first. */
export async function listPendingAdoptions(db: Reader, ability: Ability) {
  const rows = await pendingAdoptionsQuery(db, {rows: visible(ability, 'edit', 'Minutes', 'minutes')})
  return rows.filter((row, at) => rows.findIndex(({minutesId}) => minutesId === row.minutesId) === at)
}

export type PendingAdoption = NonNullable<Awaited<ReturnType<typeof findPendingAdoption>>>

/** Finds the pending adoption of a meeting's minutes. `text` is null if the user may not read the resolution. */
export async function findPendingAdoption(db: Reader, ability: Ability, meetingId: string) {
  const row = (await listPendingAdoptions(db, ability)).find((each) => each.meetingId === meetingId)
  if (!row) return null
  return {
    minutesId: row.minutesId,
    meeting: {id: row.laterId, number: row.laterNumber, year: row.laterYear, heldOn: row.heldOn},
    text: (await findAgendaItemResolution(db, ability, row.itemId))?.text ?? null,
    remarks: await listVisibleUnansweredRemarks(db, ability, row.minutesId),
  }
}
