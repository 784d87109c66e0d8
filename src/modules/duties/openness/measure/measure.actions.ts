import type {Given, Tx} from '#core'
import {conflict} from '#lib'
import {lockProvince} from '#modules/personnel'
import {resultOf, resultSubject, results} from './measure.ts'

/** `version` is 0 for who saw none. @throws Refusal forbidden; conflict: somebody else has written meanwhile */
export async function recordResult(tx: Tx, given: Given<'itaResult'>, version: number): Promise<void> {
  tx.require('keep', resultSubject, given)
  await lockProvince(tx.db, given.unitId)
  const there = await resultOf(tx.db, given.unitId, given.fiscalYear)
  if ((there?.version ?? 0) !== version) throw conflict('refusal.changed', {theirs: there})
  await results.put(tx, there, given, there ? 'changed' : 'added')
}
