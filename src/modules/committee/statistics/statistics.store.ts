// Reads what happened in a committee's year, as far as the reader may see it, in a fixed number of queries.
import {type Ability, type Reader, visible} from '#core'
import {listEarliestDates, type RecordKeepingStartSource} from '#services/settings'

type Year = {committeeId: string; year: number}

const meetings = (db: Reader, ability: Ability, committeeId: string) =>
  db
    .selectFrom('meeting')
    .where('meeting.committeeId', '=', committeeId)
    .where(visible(ability, 'read', 'Meeting', 'meeting'))

/**
 * Lists the years in which a committee has meetings, latest first. `held` says whether any meeting was actually held in
 * that year.
 */
export async function listCommitteeMeetingYears(db: Reader, ability: Ability, committeeId: string) {
  const rows = await meetings(db, ability, committeeId)
    .select(['year', 'state'])
    .distinct()
    .orderBy('year', 'desc')
    .execute()
  return [...Map.groupBy(rows, ({year}) => year)].map(([year, own]) => ({
    year,
    held: own.some(({state}) => state === 'ended'),
  }))
}

export async function loadCommitteeYearData(db: Reader, ability: Ability, {committeeId, year}: Year) {
  const ofYear = meetings(db, ability, committeeId).where('meeting.year', '=', year)
  const rows = await ofYear
    .select(['id', 'number', 'heldOn', 'state', 'members', 'present', 'noticeSentOn', 'openedAt'])
    .orderBy('heldOn')
    .orderBy('id')
    .execute()
  const ids = ofYear.select('meeting.id')
  return {
    meetings: rows,
    stays: await db
      .selectFrom('attendance')
      .innerJoin('committeeMember', 'committeeMember.id', 'attendance.memberId')
      .select(['meetingId', 'memberId', 'substitute', 'capacity'])
      .where('meetingId', 'in', ids)
      .execute(),
    items: await db
      .selectFrom('agendaItem')
      .select(['meetingId', 'part', 'kind', 'state'])
      .where('meetingId', 'in', ids)
      .where('state', '<>', 'withdrawn')
      .where(visible(ability, 'read', 'AgendaItem', 'agendaItem'))
      .execute(),
    resolutions: await db
      .selectFrom('resolution')
      .select(['way', 'carried', 'casting', 'votesAgainst'])
      .where('meetingId', 'in', ids)
      .where(visible(ability, 'read', 'Resolution', 'resolution'))
      .execute(),
    tasks: await db
      .selectFrom('resolutionTask')
      .innerJoin('resolution', 'resolution.id', 'resolutionTask.resolutionId')
      .select(['resolutionTask.dueOn', 'resolutionTask.doneOn'])
      .where('resolution.meetingId', 'in', ids)
      .where(visible(ability, 'read', 'Resolution', 'resolution'))
      .execute(),
  }
}

export type CommitteeYearData = Awaited<ReturnType<typeof loadCommitteeYearData>>

export const earliestMeetingDatesSource: RecordKeepingStartSource = {
  setting: 'records.committee',
  firstDays: (db) => listEarliestDates(db.selectFrom('meeting'), 'heldOn'),
}
