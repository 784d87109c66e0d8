// Writes a finding's receipts, and keeps the finding's total equal to them. The caller has locked the finding.
import type {NewRow, Tx} from '#core'
import type {Day} from '#thai'
import {withDebtIncreaseAlert} from '../debt.actions.ts'
import {findings} from '../finding.store.ts'
import type {FindingReceiptTable} from '../tables.ts'
import {findingReceipts, listFindingReceipts} from './receipt.store.ts'
import {calculateRepaidAsOf, calculateRepaidBeforeIssue} from './receipt.ts'

type EventFields = Parameters<typeof findings.tell>[3]

/** Adds `amount` to a finding's total. Its event also carries the change of the receipt, in `event`. */
async function addToTotal(tx: Tx, findingId: string, amount: number, verb: string, event: EventFields) {
  const finding = await findings.locked(tx, findingId, null)
  const returned = (finding.returned ?? 0) + amount || null
  await withDebtIncreaseAlert(tx, findingId, () => findings.change(tx, finding, {returned}, verb, event))
}

export async function addReceipt(tx: Tx, receipt: NewRow<'findingReceipt'>): Promise<void> {
  const {payload} = await findingReceipts.insert(tx, receipt)
  await addToTotal(tx, receipt.findingId, receipt.amount, 'receipt-added', payload)
}

export async function correctReceipt(
  tx: Tx,
  receipt: FindingReceiptTable,
  {reason, ...changes}: Pick<FindingReceiptTable, 'receivedOn' | 'amount' | 'reference'> & {reason: string},
): Promise<void> {
  const payload = await findingReceipts.update(tx, receipt, changes)
  await addToTotal(tx, receipt.findingId, changes.amount - receipt.amount, 'receipt-corrected', {...payload, reason})
}

export async function withdrawReceipt(tx: Tx, receipt: FindingReceiptTable, reason: string): Promise<void> {
  const {unitId} = await findings.locked(tx, receipt.findingId, null)
  await findingReceipts.remove(tx, receipt, 'receipt-withdrawn', {unitId, reason})
  await addToTotal(tx, receipt.findingId, -receipt.amount, 'total-repaid-changed', {})
}

/** Withdraws the receipts that were entered with a follow-up step. */
export async function withdrawStepReceipts(tx: Tx, step: {id: string; findingId: string}, reason: string) {
  for (const receipt of await listFindingReceipts(tx.db, step.findingId))
    if (receipt.followUpId === step.id) await withdrawReceipt(tx, receipt, reason)
}

export async function correctRepaidBeforeIssue(tx: Tx, findingId: string, amount: number, reason: string) {
  const finding = await findings.locked(tx, findingId, null)
  const stored = calculateRepaidBeforeIssue(finding, await listFindingReceipts(tx.db, findingId))
  await addToTotal(tx, findingId, amount - stored, 'total-repaid-changed', {reason})
}

/**
 * Records the total repaid on a date, as the API states it. The difference from the recorded total becomes a receipt.
 * If there are later receipts, the next one is reduced by as much, so that the later totals stay as they were.
 */
export async function recordRepaidTotal(tx: Tx, step: {id: string; findingId: string; onDay: Day}, total: number) {
  const {id: followUpId, findingId, onDay} = step
  const receipts = await listFindingReceipts(tx.db, findingId)
  const amount = total - calculateRepaidAsOf(await findings.locked(tx, findingId, null), receipts, onDay)
  if (amount === 0) return
  const receipt = {findingId, receivedOn: onDay, amount}
  const next = receipts.find(({receivedOn}) => receivedOn > onDay)
  if (!next) return addReceipt(tx, {...receipt, followUpId})
  const added = await findingReceipts.insert(tx, receipt)
  await addToTotal(tx, findingId, 0, 'receipt-added', added.payload)
  const reduced = await findingReceipts.update(tx, next, {amount: next.amount - amount})
  await addToTotal(tx, findingId, 0, 'receipt-corrected', reduced)
}
