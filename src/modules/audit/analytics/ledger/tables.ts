// The tables of ledgers: whole books of an agency, read from a workbook to be tested.

import type {Json} from '#lib'
import type {AuditRecordMetadataColumns} from '../../paper-columns.ts'
import type {benchmarkPriceFields, LedgerField, LedgerKind} from './ledger.ts'

declare module '#core' {
  interface Database {
    ledger: LedgerTable
    ledgerRow: LedgerRowTable
  }
}

/**
 * An imported ledger, which has the same `id` as its file. The status is `reading` while a job parses the file or
 * questions are unanswered, `read` once the rows can be viewed, `confirmed` once the ledger is reconciled, immutable
 * and testable, and `withdrawn` (read-only) if it was confirmed by mistake. `fields` (those in the file) and `sheets`
 * are JSON lists. `total` is the sum of `getLedgerReconciliationField`. Money is in satang.
 */
export type LedgerTable = AuditRecordMetadataColumns & {
  id: string
  engagementId: string
  unitId: string
  kind: LedgerKind
  title: string
  fileName: string
  state: 'reading' | 'read' | 'confirmed' | 'withdrawn'
  jobId: string | null
  fileHash: string | null
  rowsHash: string | null
  fields: Json<LedgerField[]> | null
  sheets: Json<string[]> | null
  rowCount: number | null
  unreadCount: number | null
  total: number | null
  firstDay: string | null
  lastDay: string | null
  controlTotal: number | null
  controlCount: number | null
  controlSource: string | null
  differenceReason: string | null
  confirmedOn: string | null
  confirmedByName: string | null
  withdrawnOn: string | null
  withdrawalReason: string | null
  version: number
}

/**
 * One row of an imported ledger.
 * - `line` numbers the rows from 1 without gaps, in file order. `place` is the row's encoded position in the file (see
 * `decodeRowPosition`).
 * - `party` is the payee, contractor, borrower or vehicle. `partyNo` is the same for all spellings of one name.
 * - In a trial balance, `amount` is the closing balance. `amount` and `opening` are negative for a credit balance,
 * while `debit` and `credit` are stored as posted.
 * - A cell that could not be parsed is null, and `unread` holds its original text by field, as JSON.
 * - `budget`, `referencePrice` and `projectPrice` apply to a whole project, and are repeated on each of its contracts.
 */
export type LedgerRowTable = {
  ledgerId: string
  line: number
  place: number
  number: string | null
  day: string | null
  dueOn: string | null
  party: string | null
  partyNo: number | null
  reference: string | null
  account: string | null
  description: string | null
  office: string | null
  amount: number | null
  opening: number | null
  debit: number | null
  credit: number | null
  method: string | null
  status: string | null
  budget: number | null
  referencePrice: number | null
  projectPrice: number | null
  unread: Json<Record<string, string>> | null
}

type ProcurementField = 'method' | 'status' | (typeof benchmarkPriceFields)[number]

/**
 * A ledger row to insert. The procurement fields are set only for contracts, because they would slow down inserts for
 * other ledger types.
 */
export type NewLedgerRow = Omit<LedgerRowTable, ProcurementField> & Partial<Pick<LedgerRowTable, ProcurementField>>
