import type {Tx} from '#core'
import type {Difference} from '../result.ts'
import {followUpOf, followUpsOfRecords} from './follow-up.store.ts'
import {followUps, keyText} from './follow-up.ts'

/** Keeps follow-ups with their results when the results' occurrences get other keys. */
export async function followRekeyedResults(tx: Tx, {rekeyed = []}: Difference): Promise<void> {
  const {db} = tx
  const byFormerKey = new Map(
    rekeyed.map(({result, formerKey}) => [keyText({...result, occurrence: formerKey}), result]),
  )
  const ids = rekeyed.map(({result}) => result.subjectId)
  for (const followUp of await followUpsOfRecords(db, ids)) {
    const result = byFormerKey.get(keyText(followUp))
    if (result && !(await followUpOf(db, result)))
      await followUps.change(tx, followUp, {occurrence: result.occurrence}, 'rekeyed')
  }
}
