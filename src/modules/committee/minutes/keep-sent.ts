// Minutes that were sent before the program kept what was sent are kept as they are now.

import {inWork} from '#core'
import type {JobRunner} from '#services/jobs'
import {wholeMinutes} from './minutes.actions.ts'
import {allMinutes} from './minutes.store.ts'

export const keepSentMinutes: JobRunner = async (deps, {caller}) => {
  const sent = await deps.db
    .selectFrom('minutes')
    .selectAll()
    .where('state', '=', 'sent')
    .where('document', 'is', null)
    .execute()
  for (const row of sent)
    await inWork(deps, caller, async (work) => {
      await allMinutes.change(work, row, {document: JSON.stringify(await wholeMinutes(work, deps, row))}, 'kept')
    })
  return {kept: sent.length}
}
