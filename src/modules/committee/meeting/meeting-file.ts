// Loads the data for a meeting's pages, limited to what the user may see, in a fixed number of queries.

import type {Deps, Reader} from '#core'
import {currentFiles, filesOfRecords, fileTitle, shownFile} from '#services/files'
import type {PersonalReader} from '#web'
import {itemPlaces, visibleChanges, visibleItems} from '../agenda/agenda-item.store.ts'
import {itemNumbers, itemSubject} from '../agenda/agenda-item.ts'
import {minutesLinks} from '../agenda/minutes-link.store.ts'
import {recusalsOf} from '../agenda/recusal.store.ts'
import {withheldItems} from '../agenda/withheld-item.ts'
import {pageLabelsOf} from '../pack/pack.store.ts'
import {resolutionsOf} from '../resolution/resolution.store.ts'
import {staysOf} from '../room/attendance.store.ts'
import {progressOf, recalledOf} from '../room/sitting.ts'
import {type MeetingRow, repliesOf} from './meeting.store.ts'
import {seatsOn} from './seat.store.ts'

export type MeetingFile = Awaited<ReturnType<typeof readMeeting>>

/**
 * Loads the live state of a meeting: items, attendance, recusals and resolutions. Pages that follow a meeting poll it
 * every few seconds.
 */
export async function readSitting({db}: {db: Reader}, row: MeetingRow, {ability}: Pick<PersonalReader, 'ability'>) {
  const items = await visibleItems(db, ability, row.id)
  const ids = items.map(({id}) => id)
  const places = await itemPlaces(db, row.id)
  const stays = await staysOf(db, row.id)
  const there = stays.map(({memberId}) => memberId)
  return {
    row,
    items,
    numbers: itemNumbers(places),
    ...progressOf(row, places),
    isItemOpen: places.some(({state}) => state === 'open'),
    withheld: withheldItems({row, places, ability}, items),
    seats: await seatsOn(db, row.committeeId, row.heldOn, there),
    stays,
    recalled: recalledOf(row),
    recusals: await recusalsOf(db, ids),
    resolutions: await resolutionsOf(db, ability, row.id),
  }
}

export type Sitting = Awaited<ReturnType<typeof readSitting>>

export async function readMeeting(deps: Pick<Deps, 'db' | 'keys'>, row: MeetingRow, reader: PersonalReader) {
  const sitting = await readSitting(deps, row, reader)
  const ids = sitting.items.map(({id}) => id)
  return {
    ...sitting,
    replies: await repliesOf(deps.db, row.id),
    changes: await visibleChanges(deps.db, reader.ability, row.id),
    minutesLinks: await minutesLinks(deps.db, reader.ability, sitting.items),
    files: currentFiles(await filesOfRecords(deps.db, itemSubject, ids)).map((file) => ({
      ...shownFile(deps, file, reader.t),
      itemId: file.subjectId,
      title: fileTitle(deps, file),
    })),
    pageLabels: await pageLabelsOf(deps.db, row.id),
  }
}
