// A backfill job that stores the current text of minutes which were sent before Mukda began to store the text on
// sending.

import {transact} from '#core'
import type {JobRunner} from '#services/jobs'
import {buildFullMinutes} from './minutes.actions.ts'
import {minutesEntity} from './minutes.store.ts'

export const archiveSentMinutes: JobRunner = async (deps, {caller}) => {
  const sent = await deps.db
    .selectFrom('minutes')
    .selectAll()
    .where('state', '=', 'sent')
    .where('document', 'is', null)
    .execute()
  for (const row of sent)
    await transact(deps, caller, async (tx) => {
      await minutesEntity.change(tx, row, {document: JSON.stringify(await buildFullMinutes(tx, deps, row))}, 'kept')
    })
  return {kept: sent.length}
}
