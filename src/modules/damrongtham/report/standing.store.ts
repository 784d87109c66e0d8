// How each matter stood from day to day, so that a past month says what was true at its end.
import {differs, insertMany, type Recorded, type Tx} from '#core'
import {newId} from '#lib'
import {addDays, type Day, endOfTime} from '#thai'
import type {Nature} from '../matter/matter.ts'
import {type Progress, progressOf} from './report.ts'

declare module '#core' {
  interface Database {
    matterStanding: Standing
  }
}

/** Both days belong to it. The rows of a matter cover all days, as its day of receipt may be corrected. */
type Standing = {
  id: string
  matterId: string
  fromDay: Day
  toDay: Day
  topic: string | null
  nature: Nature
  progress: Progress
  closedOn: Day | null
}

const firstDay: Day = '1900-01-01'

const atOnce = 500

/** Hears of every change to a matter, whichever action made it. */
export async function updateStandings(tx: Tx, events: readonly Recorded[]): Promise<void> {
  const ids = [...new Set(events.flatMap(({subjectId}) => subjectId ?? []))]
  for (let at = 0; at < ids.length; at += atOnce) await updateBatch(tx, ids.slice(at, at + atOnce))
}

async function updateBatch({db, today}: Tx, ids: string[]): Promise<void> {
  const found = await db
    .selectFrom('matter')
    .leftJoin('matterStanding as was', (join) =>
      join.onRef('was.matterId', '=', 'matter.id').on('toDay', '=', endOfTime),
    )
    .select(['matter.id', 'matter.topic', 'matter.nature', 'matter.state', 'matter.closedOn', 'was.progress'])
    .select(['was.topic as topicWas', 'was.nature as natureWas', 'was.closedOn as closedWas'])
    .where('matter.id', 'in', ids)
    .execute()
  const rows: Standing[] = []
  for (const {id: matterId, topic, nature, state, closedOn, ...was} of found) {
    // nothing of what HR has stays with the centre
    if (state === 'handed-over')
      await db.updateTable('matterStanding').set({topic: null}).where('matterId', '=', matterId).execute()
    const is = {topic, nature, progress: progressOf[state], closedOn: state === 'closed' ? closedOn : null}
    if (!differs({topic: was.topicWas, nature: was.natureWas, progress: was.progress, closedOn: was.closedWas}, is))
      continue
    // an end that is entered late counts from its own day
    const since = is.closedOn !== null && is.closedOn !== was.closedWas && is.closedOn < today ? is.closedOn : today
    if (was.progress !== null) {
      await db.deleteFrom('matterStanding').where('matterId', '=', matterId).where('fromDay', '>=', since).execute()
      await db
        .updateTable('matterStanding')
        .set({toDay: addDays(since, -1)})
        .where('matterId', '=', matterId)
        .where('toDay', '>=', since)
        .execute()
    }
    rows.push({id: newId(), matterId, fromDay: was.progress === null ? firstDay : since, toDay: endOfTime, ...is})
  }
  await insertMany(db, 'matterStanding', rows)
}
