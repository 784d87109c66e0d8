import {can} from '#core'
import {formatBaht} from '#thai'
import type {PageViewerContext} from '#web'
import type {FindingReceiptTable, FindingTable} from '../tables.ts'
import {acceptsReceipts, calculateRepaidBeforeIssue, receiptPath, repaidBeforeIssuePath} from './receipt.ts'

/** Builds the card that lists a finding's receipts and their total. Returns null if no money is due or repaid. */
export function buildReceiptsCard(
  finding: FindingTable,
  receipts: readonly FindingReceiptTable[],
  {ability, t}: PageViewerContext,
) {
  const isOpen = acceptsReceipts(finding)
  if (!isOpen && receipts.length === 0) return null
  const link = (path: string) => (isOpen && can(ability, 'follow-up', 'Finding', finding) ? path : null)
  const beforeIssue = calculateRepaidBeforeIssue(finding, receipts)
  const rows = receipts.map(({id, receivedOn, amount, reference}) => ({
    receivedOn,
    amount: formatBaht(amount),
    note: reference ?? (amount < 0 ? t('receipt.reduction') : null),
    correct: link(receiptPath(finding.id, id)),
    withdraw: link(`${receiptPath(finding.id, id)}/withdrawal`),
  }))
  const undated = {amount: formatBaht(beforeIssue), note: t('receipt.beforeIssue')}
  return {
    rows: [
      ...(beforeIssue
        ? [{...undated, receivedOn: null, correct: link(repaidBeforeIssuePath(finding.id)), withdraw: null}]
        : []),
      ...rows,
    ],
    total: t('receipt.total', {amount: finding.returned ?? 0}),
    add: link(receiptPath(finding.id, 'new')),
  }
}
