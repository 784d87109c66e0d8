import type {NewRow, Tx} from '#core'
import {conflict} from '#lib'
import {lockProvince} from '#modules/personnel'
import {resultOf, resultSubject, results} from './measure.ts'

/**
 * Records or corrects a year's ITA result. `version` is 0 if the form showed no result.
 * @throws Refusal forbidden; conflict if another user has changed it in the meantime
 */
export async function recordResult(tx: Tx, input: NewRow<'itaResult'>, version: number): Promise<void> {
  tx.require('edit', resultSubject, input)
  await lockProvince(tx.db, input.unitId)
  const there = await resultOf(tx.db, input.unitId, input.fiscalYear)
  if ((there?.version ?? 0) !== version) throw conflict('refusal.changed', {theirs: there})
  await results.put(tx, there, input, there ? 'changed' : 'added')
}

export async function removeResult(tx: Tx, id: string, version: number, reason: string): Promise<void> {
  await results.remove(tx, await results.lockForUpdate(tx, id, 'edit', version), 'removed', {reason})
}
