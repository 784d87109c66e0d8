import type {Tx} from '#core'
import {planJob} from '#services/jobs'
import {meetingsAffectedBy} from './pack.store.ts'
import {numberPackJob} from './pack.ts'

/** A pack holds earlier minutes too, so any meeting of its committee can change it. */
export async function planNumbering({db}: Tx, changed: readonly {subjectId: string; type?: string}[]) {
  const ids = [...new Set(changed.flatMap(({type, subjectId}) => (type?.endsWith('downloaded') ? [] : subjectId)))]
  // an import changes more records than one statement can name
  for (let at = 0; at < ids.length; at += 500)
    for (const {id} of await meetingsAffectedBy(db, ids.slice(at, at + 500)))
      await planJob(db, {kind: numberPackJob, slot: `pack:${id}`, payload: {meetingId: id}})
}
