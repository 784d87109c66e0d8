import type {Tx} from '#core'
import type {ResultDifference} from '../result.ts'
import {findResultFollowUp, followUpsOfRecords} from './follow-up.store.ts'
import {formatResultKey, resultFollowUps} from './follow-up.ts'

/**
 * Updates follow-ups after a check has changed the `occurrence` key of their compliance results. A follow-up refers to
 * its result by that key, and would otherwise be orphaned.
 */
export async function updateFollowUpOccurrenceKeys(tx: Tx, {rekeyed = []}: ResultDifference): Promise<void> {
  const {db} = tx
  const byFormerKey = new Map(
    rekeyed.map(({result, formerKey}) => [formatResultKey({...result, occurrence: formerKey}), result]),
  )
  const ids = rekeyed.map(({result}) => result.subjectId)
  for (const followUp of await followUpsOfRecords(db, ids)) {
    const result = byFormerKey.get(formatResultKey(followUp))
    if (result && !(await findResultFollowUp(db, result)))
      await resultFollowUps.change(tx, followUp, {occurrence: result.occurrence}, 'rekeyed')
  }
}
