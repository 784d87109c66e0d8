import type {Tx} from '#core'
import {conflict, invalidField, notFound} from '#lib'
import {tasks} from '../resolution/resolution.store.ts'
import {resolutionSubject} from '../resolution/resolution.ts'
import type {DoneInput} from './register.fields.ts'
import {visibleTask} from './register.store.ts'

/**
 * Records the outcome of a task.
 * @throws Refusal not-found; conflict: already done, or changed by somebody else; invalid at `doneOn`: in the future
 */
export async function recordDone(tx: Tx, id: string, {doneOn, outcome, version}: DoneInput): Promise<void> {
  const seen = await visibleTask(tx.db, tx.ability, id)
  if (!seen) throw notFound()
  const row = await tasks.locked(tx, id, null)
  tx.require('edit', resolutionSubject, row)
  if (row.doneOn !== null || row.version !== version) throw conflict('resolutions.problem.changedMeanwhile')
  if (doneOn > tx.today) throw invalidField('doneOn', 'resolutions.problem.notYet')
  await tasks.change(tx, row, {doneOn, outcome}, 'carried-out')
}
