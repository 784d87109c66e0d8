import type {Tx} from '#core'
import {insertOrdered, supersedeEntry} from '../../entry/entry.store.ts'
import {addedRow} from '../../entry/entry-batch.actions.ts'
import {entryEvent, fieldsOfEntry} from '../../entry/entry-event.ts'
import type {OfficialRow} from '../../official/official-row.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import {belongingsWritten} from './transfer.store.ts'
import type {Transfer} from './transfer.ts'

const kind = 'belonging'

/**
 * Records each transferred official's new department, register keeper and paying office, from the order's effective
 * date.
 */
export async function writeTransfers(
  tx: Tx,
  order: OrderTable,
  changes: readonly {line: OrderLineTable; next: OfficialRow}[],
  transfers: ReadonlyMap<string, Transfer>,
): Promise<void> {
  const rows = changes.flatMap(({line: {id, officialId}, next}) => {
    const details = transfers.get(id)?.to
    if (!details) return []
    const payload = {kind, validFrom: order.effectiveOn, validTo: null, details}
    tx.record({
      ...entryEvent('recorded', {entryId: id, kind}, next.unitId),
      after: {...fieldsOfEntry(payload), orderId: order.id},
    })
    return [addedRow(tx, id, {officialId, ...payload})]
  })
  await insertOrdered(tx.db, rows)
}

/** Removes the department changes that these order entries recorded. */
export async function undoTransfers(
  tx: Tx,
  lines: readonly OrderLineTable[],
  reason: string,
  people: ReadonlyMap<string, OfficialRow>,
): Promise<void> {
  for (const entry of await belongingsWritten(tx.db, lines)) {
    await supersedeEntry(tx.db, entry.id, {at: tx.now, name: tx.actor.name, removed: {reason}})
    const unitId = people.get(entry.officialId)?.unitId ?? null
    tx.record({...entryEvent('removed', entry, unitId), before: fieldsOfEntry(entry), reason})
  }
}
