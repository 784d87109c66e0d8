// The dated receipts of the money that an agency repays on a finding.
import type {Day} from '#thai'
import {findingPath} from '../finding.ts'
import type {FindingReceiptTable, FindingTable} from '../tables.ts'

export const receiptPath = (findingId: string, id: string): string => `${findingPath(findingId)}/receipts/${id}`
export const repaidBeforeIssuePath = (findingId: string): string => `${findingPath(findingId)}/repaid-before-issue`

type Repaid = Pick<FindingTable, 'returned'>
type DatedAmount = Pick<FindingReceiptTable, 'receivedOn' | 'amount'>

const sumReceipts = (receipts: readonly DatedAmount[]): number => receipts.reduce((sum, {amount}) => sum + amount, 0)

/** Calculates the part of a finding's total that has no receipt, because the draft stated it. */
export const calculateRepaidBeforeIssue = ({returned}: Repaid, receipts: readonly DatedAmount[]): number =>
  (returned ?? 0) - sumReceipts(receipts)

/** Calculates a finding's total repaid at the end of `day`. */
export const calculateRepaidAsOf = (finding: Repaid, receipts: readonly DatedAmount[], day: Day): number =>
  (finding.returned ?? 0) - sumReceipts(receipts.filter(({receivedOn}) => receivedOn > day))

/** Whether a finding can have receipts. A closed finding can, because its debt outlasts the closure. */
export const acceptsReceipts = ({state, toReturn, returned}: FindingTable): boolean =>
  state !== 'draft' && state !== 'withdrawn' && Boolean(toReturn || returned)
