// Finds the pay amounts that must be redacted if a writer types them into an order's reason, wording or memorandum.
import type {Reader} from '#core'
import {markRestrictedPassage} from '#services/documents'
import {formatBaht} from '#thai'
import {listOrderLineOfficialIds, listOrderLines, orderById} from './order.store.ts'
import type {OrderTable} from './tables.ts'
import {loadPrintedValuesBeforeOrder} from './values-before.store.ts'

/**
 * Returns the order, preceded by the earlier order that it corrects or cancels. An order that amends a salary round is
 * returned alone, because it affects only the officials whom it lists itself.
 */
async function withUndoneOrder(db: Reader, order: OrderTable): Promise<OrderTable[]> {
  const undone = order.correctsOrderId && !order.salaryRoundId ? await orderById(db, order.correctsOrderId) : undefined
  return undone ? [undone, order] : [order]
}

/** Returns the ids of the people in an order and in the order that it corrects or cancels. */
export async function listOrderOfficialIds(db: Reader, order: OrderTable): Promise<string[]> {
  const lines = await Array.fromAsync(await withUndoneOrder(db, order), ({id}) => listOrderLineOfficialIds(db, id))
  return [...new Set(lines.flat())]
}

/**
 * Lists the old and new pay of everyone in a personnel order and in the order that it corrects or cancels. Each amount
 * is tagged with the official's ID, so that it can be redacted for users who may not see that official's pay.
 */
export async function listOrderPayAmounts(db: Reader, order: OrderTable): Promise<string[]> {
  const amounts: string[] = []
  for (const each of await withUndoneOrder(db, order)) {
    const lines = await listOrderLines(db, each.id)
    const {salaries} = await loadPrintedValuesBeforeOrder(db, lines, each)
    for (const {officialId, toSalary} of lines)
      for (const satang of [salaries.get(officialId)?.salary, toSalary])
        if (typeof satang === 'number') amounts.push(markRestrictedPassage(officialId, formatBaht(satang)))
  }
  return amounts
}
