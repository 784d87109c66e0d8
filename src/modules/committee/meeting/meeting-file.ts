// Loads the data for a meeting's pages, limited to what the user may see, in a fixed number of queries.

import type {Deps, Reader} from '#core'
import {filesOfRecords, listLatestFileVersions, readFileDisplayTitle, toFileView} from '#services/files'
import type {PageViewerContextWithActor} from '#web'
import {listVisibleAgendaChanges} from '../agenda/agenda-change.store.ts'
import {listAgendaItemPositions, listVisibleAgendaItems} from '../agenda/agenda-item.store.ts'
import {agendaItemSubject, numberAgendaItems} from '../agenda/agenda-item.ts'
import {loadMinutesLinks} from '../agenda/minutes-link.store.ts'
import {listItemRecusals} from '../agenda/recusal.store.ts'
import {listWithheldItems} from '../agenda/withheld-item.ts'
import {loadPackPageLabels} from '../pack/pack.store.ts'
import {listMeetingResolutions} from '../resolution/resolution.store.ts'
import {listMeetingAttendance} from '../room/attendance.store.ts'
import {findLastAndCurrentItemIds, hasReducedQuorum} from '../room/sitting.ts'
import {listMeetingReplies, type MeetingRow} from './meeting.store.ts'
import {listSeatsOnDate} from './seat.store.ts'

export type FullMeetingData = Awaited<ReturnType<typeof loadFullMeetingData>>

/**
 * Loads the live state of a meeting: items, attendance, recusals and resolutions. Pages that follow a meeting poll it
 * every few seconds.
 */
export async function loadLiveMeeting(
  {db}: {db: Reader},
  row: MeetingRow,
  {ability}: Pick<PageViewerContextWithActor, 'ability'>,
) {
  const items = await listVisibleAgendaItems(db, ability, row.id)
  const ids = items.map(({id}) => id)
  const places = await listAgendaItemPositions(db, row.id)
  const stays = await listMeetingAttendance(db, row.id)
  const attendeeIds = stays.map(({memberId}) => memberId)
  return {
    row,
    items,
    numbers: numberAgendaItems(places),
    ...findLastAndCurrentItemIds(row, places),
    isItemOpen: places.some(({state}) => state === 'open'),
    withheld: listWithheldItems({row, places, ability}, items),
    seats: await listSeatsOnDate(db, row.committeeId, row.heldOn, attendeeIds),
    stays,
    recalled: hasReducedQuorum(row),
    recusals: await listItemRecusals(db, ids),
    resolutions: await listMeetingResolutions(db, ability, row.id),
  }
}

export type LiveMeeting = Awaited<ReturnType<typeof loadLiveMeeting>>

export async function loadFullMeetingData(
  deps: Pick<Deps, 'db' | 'keys'>,
  row: MeetingRow,
  reader: PageViewerContextWithActor,
) {
  const sitting = await loadLiveMeeting(deps, row, reader)
  const ids = sitting.items.map(({id}) => id)
  return {
    ...sitting,
    replies: await listMeetingReplies(deps.db, row.id),
    changes: await listVisibleAgendaChanges(deps.db, reader, row.id),
    minutesLinks: await loadMinutesLinks(deps.db, reader.ability, sitting.items),
    files: listLatestFileVersions(await filesOfRecords(deps.db, agendaItemSubject, ids)).map((file) => ({
      ...toFileView(deps, file, reader.t),
      itemId: file.subjectId,
      title: readFileDisplayTitle(deps, file),
    })),
    pageLabels: await loadPackPageLabels(deps.db, row.id),
  }
}
