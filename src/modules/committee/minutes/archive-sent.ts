// A backfill job that stores the current text of minutes which were sent before Mukda began to store the text on
// sending.

import {transact} from '#core'
import type {JobRunner} from '#services/jobs'
import {wholeMinutes} from './minutes.actions.ts'
import {allMinutes} from './minutes.store.ts'

export const archiveSentMinutes: JobRunner = async (deps, {caller}) => {
  const sent = await deps.db
    .selectFrom('minutes')
    .selectAll()
    .where('state', '=', 'sent')
    .where('document', 'is', null)
    .execute()
  for (const row of sent)
    await transact(deps, caller, async (tx) => {
      await allMinutes.change(tx, row, {document: JSON.stringify(await wholeMinutes(tx, deps, row))}, 'kept')
    })
  return {kept: sent.length}
}
