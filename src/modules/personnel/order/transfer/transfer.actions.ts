import type {Tx} from '#core'
import {insertEntryVersions, supersedeEntry} from '../../entry/entry.store.ts'
import {buildNewEntryRow} from '../../entry/entry-batch.actions.ts'
import {buildEntryEvent, toEntryEventFields} from '../../entry/entry-event.ts'
import type {OfficialRow} from '../../official/official-row.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import {listAffiliationsFromOrderLines} from './transfer.store.ts'
import type {DepartmentTransfer} from './transfer.ts'

const kind = 'belonging'

/**
 * Records each transferred official's new department, register keeper and paying office, from the order's effective
 * date.
 */
export async function recordDepartmentTransfers(
  tx: Tx,
  order: OrderTable,
  changes: readonly {line: OrderLineTable; next: OfficialRow}[],
  transfers: ReadonlyMap<string, DepartmentTransfer>,
): Promise<void> {
  const rows = changes.flatMap(({line: {id, officialId}, next}) => {
    const details = transfers.get(id)?.to
    if (!details) return []
    const payload = {kind, validFrom: order.effectiveOn, validTo: null, details}
    tx.record({
      ...buildEntryEvent('recorded', {entryId: id, kind}, next.unitId),
      after: {...toEntryEventFields(payload), orderId: order.id},
    })
    return [buildNewEntryRow(tx, id, {officialId, ...payload})]
  })
  await insertEntryVersions(tx.db, rows)
}

/** Removes the department changes that these order entries recorded. */
export async function undoDepartmentTransfers(
  tx: Tx,
  lines: readonly OrderLineTable[],
  reason: string,
  people: ReadonlyMap<string, OfficialRow>,
): Promise<void> {
  for (const entry of await listAffiliationsFromOrderLines(tx.db, lines)) {
    await supersedeEntry(tx.db, entry.id, {at: tx.now, name: tx.actor.name, removed: {reason}})
    const unitId = people.get(entry.officialId)?.unitId ?? null
    tx.record({...buildEntryEvent('removed', entry, unitId), before: toEntryEventFields(entry), reason})
  }
}
