import type {Work} from '#core'
import {insertOrdered, supersedeEntry} from '../../entry/entry.store.ts'
import {addedRow} from '../../entry/entry-batch.actions.ts'
import {entryEvent, fieldsOfEntry} from '../../entry/entry-event.ts'
import type {OfficialRow} from '../../official/official-row.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import {belongingsWritten} from './transfer.store.ts'
import type {Transfer} from './transfer.ts'

const kind = 'belonging'

/** Writes into the files where their officials belong from the day of the order. */
export async function writeTransfers(
  work: Work,
  order: OrderTable,
  changes: readonly {line: OrderLineTable; next: OfficialRow}[],
  transfers: ReadonlyMap<string, Transfer>,
): Promise<void> {
  const rows = changes.flatMap(({line: {id, officialId}, next}) => {
    const details = transfers.get(id)?.to
    if (!details) return []
    const said = {kind, validFrom: order.effectiveOn, validTo: null, details}
    work.record({
      ...entryEvent('recorded', {entryId: id, kind}, next.unitId),
      after: {...fieldsOfEntry(said), orderId: order.id},
    })
    return [addedRow(work, id, {officialId, ...said})]
  })
  await insertOrdered(work.db, rows)
}

/** The officials of these lines belong again where they did before. */
export async function undoTransfers(
  work: Work,
  lines: readonly OrderLineTable[],
  reason: string,
  people: ReadonlyMap<string, OfficialRow>,
): Promise<void> {
  for (const entry of await belongingsWritten(work.db, lines)) {
    await supersedeEntry(work.db, entry.id, {at: work.now, name: work.actor.name, removed: {reason}})
    const unitId = people.get(entry.officialId)?.unitId ?? null
    work.record({...entryEvent('removed', entry, unitId), before: fieldsOfEntry(entry), reason})
  }
}
