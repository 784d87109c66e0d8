import type {Tx} from '#core'
import {scheduleJob} from '#services/jobs'
import {listMeetingsToRenumber} from './pack.store.ts'
import {packPageNumberingJobName} from './pack.ts'

/**
 * Schedules jobs that update the page numbers of the meeting packs affected by these changed records. A pack contains
 * the minutes of earlier meetings, so a change to any meeting of the same committee can affect it.
 */
export async function schedulePackNumbering({db}: Tx, changed: readonly {subjectId: string; type?: string}[]) {
  const ids = [...new Set(changed.flatMap(({type, subjectId}) => (type?.endsWith('downloaded') ? [] : subjectId)))]
  // The IDs are batched, because an import can change more records than fit in one SQL statement.
  for (let at = 0; at < ids.length; at += 500)
    for (const {id} of await listMeetingsToRenumber(db, ids.slice(at, at + 500)))
      await scheduleJob(db, {kind: packPageNumberingJobName, slot: `pack:${id}`, payload: {meetingId: id}})
}
