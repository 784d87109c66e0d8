// How far the minutes of the meetings in a list have come.
import {type Reader, readInBatches} from '#core'
import {pluckIds} from '#lib'
import {loadMinutesConfirmationDates} from '../from-paper/past-meeting.store.ts'
import {isMeetingFromPaper} from '../meeting/meeting.ts'

/** Members may not read a draft, so `unsent` does not say whether there is one. */
export const minutesStages = ['unsent', 'sent', 'confirmed'] as const

/** Adds the stage of each held meeting's minutes. It is null for paper minutes whose confirmation is not recorded. */
export async function withMinutesStages<Row extends {id: string}>(db: Reader, rows: readonly Row[]) {
  const meetings = await readInBatches(pluckIds(rows), (ids) =>
    db
      .selectFrom('meeting')
      .leftJoin('minutes', 'minutes.meetingId', 'meeting.id')
      .select(['meeting.id', 'meeting.state', 'meeting.noticeSentOn', 'meeting.openedAt', 'minutes.state as minutes'])
      .where('meeting.id', 'in', ids),
  )
  // As for the compliance rule, minutes are confirmed from the resolution, even while corrections are still to be entered.
  const awaited = meetings.filter((row) => row.minutes === 'sent' || isMeetingFromPaper(row))
  const confirmed = await loadMinutesConfirmationDates(db, pluckIds(awaited))
  const stageOf = (row: (typeof meetings)[number]) => {
    if (row.minutes === 'confirmed' || confirmed.has(row.id)) return 'confirmed'
    if (isMeetingFromPaper(row)) return null
    return row.minutes === 'sent' ? 'sent' : 'unsent'
  }
  const stages = new Map(meetings.map((row) => [row.id, stageOf(row)]))
  return rows.map((row) => ({...row, minutesStage: stages.get(row.id) ?? null}))
}
