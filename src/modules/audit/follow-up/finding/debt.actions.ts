import {type Tx, translator} from '#core'
import {calculateFindingBalance} from './balance.ts'
import {findingById, findings} from './finding.store.ts'
import {followUps} from './follow-up/follow-up.store.ts'

/**
 * Runs a change to a finding's repayments. If the finding is closed and the change increases what is owed, this adds a
 * follow-up entry and raises an alert. The entry has a standard text rather than the user's own reason: the agency can
 * read it, and the user's reason might reveal a confidential tort case.
 */
export async function withDebtIncreaseAlert<Result>(
  tx: Tx,
  id: string,
  change: () => Promise<Result>,
): Promise<Result> {
  const before = await findingById(tx.db, id)
  const result = await change()
  const after = before?.state === 'closed' && (await findingById(tx.db, id))
  if (!after) return result
  const amount = (calculateFindingBalance(after).outstanding ?? 0) - (calculateFindingBalance(before).outstanding ?? 0)
  if (amount <= 0) return result
  const alert = {key: 'followUp.alert.debtRaised', values: {amount, day: tx.today}}
  const words = translator('th')(alert.key, alert.values)
  const {accountId, officialId} = tx.actor
  const step = {onDay: tx.today, words, unreturnedReason: [after.reason, words].filter(Boolean).join(' / ')}
  const {payload} = await followUps.insert(tx, {...step, findingId: id, kind: 'debt-raised', accountId, officialId})
  findings.tell(tx, after, 'corrected', {...payload, alert})
  return result
}
