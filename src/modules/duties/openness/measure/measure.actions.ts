import type {NewRow, Tx} from '#core'
import {conflict} from '#lib'
import {lockProvince} from '#modules/personnel'
import {findItaResult, itaResultSubject, itaResults} from './measure.ts'

/**
 * Records or corrects a year's ITA result. `version` is 0 if the form showed no result.
 * @throws Refusal forbidden; conflict if another user has changed it in the meantime
 */
export async function recordItaResult(tx: Tx, input: NewRow<'itaResult'>, version: number): Promise<void> {
  tx.require('edit', itaResultSubject, input)
  await lockProvince(tx.db, input.unitId)
  const existing = await findItaResult(tx.db, input.unitId, input.fiscalYear)
  if ((existing?.version ?? 0) !== version) throw conflict('refusal.changed', {theirs: existing})
  await itaResults.put(tx, existing, input, existing ? 'changed' : 'added')
}

export async function removeItaResult(tx: Tx, id: string, version: number, reason: string): Promise<void> {
  await itaResults.remove(tx, await itaResults.lockForUpdate(tx, id, 'edit', version), 'removed', {reason})
}
