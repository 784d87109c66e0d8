import {inBatches, type Reader, type Writer} from '#core'
import {newId} from '#lib'
import {officialHistoryTables} from '../../official/official-file.store.ts'
import type {OrderLineTable} from '../tables.ts'

/**
 * Prepares a corrected order's lines to be applied a second time. Applying a line creates personnel history rows that
 * reuse the line's ID. The superseded rows from the first time still hold those IDs, so they are given new ones.
 */
export async function reassignSupersededRowIds(db: Writer, lines: readonly OrderLineTable[]): Promise<void> {
  await inBatches(
    lines.flatMap(({id, backId}) => [id, backId]),
    async (batch) => {
      for (const table of [
        ...Object.values(officialHistoryTables),
        'officialCircumstancePast',
        'officialEntry',
      ] as const)
        for (const {id} of await db.selectFrom(table).select('id').where('id', 'in', batch).execute())
          await db.updateTable(table).set({id: newId()}).where('id', '=', id).execute()
    },
  )
}

/** Whether an order that will undo this one has been issued. */
export async function isOrderBeingUndone(db: Reader, orderId: string): Promise<boolean> {
  const undoing = db.selectFrom('personnelOrder').select('id').where('state', '=', 'in-force')
  return (await undoing.where('correctsOrderId', '=', orderId).executeTakeFirst()) !== undefined
}
