import type {Work} from '#core'
import {conflict, invalidField, notFound} from '#lib'
import {tasks} from '../resolution/resolution.store.ts'
import {resolutionSubject} from '../resolution/resolution.ts'
import {visibleTask} from './register.store.ts'
import type {DoneInput} from './register.ts'

/**
 * Records the outcome of a task.
 * @throws Refusal not-found; conflict: already done, or changed by somebody else; invalid at `doneOn`: in the future
 */
export async function recordDone(work: Work, id: string, {doneOn, outcome, version}: DoneInput): Promise<void> {
  const seen = await visibleTask(work.db, work.ability, id)
  if (!seen) throw notFound()
  const row = await tasks.locked(work, id, null)
  work.require('keep', resolutionSubject, row)
  if (row.doneOn !== null || row.version !== version) throw conflict('resolutions.problem.changedMeanwhile')
  if (doneOn > work.today) throw invalidField('doneOn', 'resolutions.problem.notYet')
  await tasks.change(work, row, {doneOn, outcome}, 'carried-out')
}
