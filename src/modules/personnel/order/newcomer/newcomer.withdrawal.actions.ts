import {type Tx, translator} from '#core'
import {deletePersonnelFile} from '../../duplicate/duplicate.actions.ts'
import {findVoidingObstacles} from '../../duplicate/duplicate.store.ts'
import {lockOfficials} from '../../official/official-batch.store.ts'
import {isNotAppointed} from '../../official/official-status.ts'
import {closeOrderLineGap, listOrderLines, orderLines} from '../order.store.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'

/** Finds the file of a line's newcomer, if this line is the only record that refers to the file. */
async function findUnusedNewcomerFile(tx: Tx, {action, officialId}: OrderLineTable) {
  const row = action === 'instate' && (await lockOfficials(tx.db, [officialId])).get(officialId)
  if (!row || !isNotAppointed(row)) return null
  return (await findVoidingObstacles(tx.db, officialId)).refused.length === 1 ? row : null
}

/** Removes a line from a draft. A newcomer's file that nothing else refers to is voided with it. */
export async function withdrawOrderLine(tx: Tx, {unitId}: OrderTable, line: OrderLineTable): Promise<void> {
  const file = await findUnusedNewcomerFile(tx, line)
  await orderLines.remove(tx, line, 'line-removed', {unitId})
  await closeOrderLineGap(tx.db, line)
  if (file) await deletePersonnelFile(tx, file, translator('th')('newcomer.withdrawn'))
}

/** Withdraws the newcomers of a draft that is being discarded. */
export async function withdrawNewcomers(tx: Tx, order: OrderTable): Promise<void> {
  for (const line of (await listOrderLines(tx.db, order.id)).toReversed())
    if (await findUnusedNewcomerFile(tx, line)) await withdrawOrderLine(tx, order, line)
}
