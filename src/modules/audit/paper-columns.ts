// Columns that several tables share: who recorded a row, and how a document was approved and published.
import type {Approver} from './approver.ts'

export type AuditRecordMetadataColumns = {recordedAt: string; recordedByName: string}

export type ApprovalState = 'draft' | 'proposed' | 'approved' | 'rejected' | 'superseded'

export type ApprovalColumns = {
  state: ApprovalState
  approvedOn: string | null
  approvedBy: Approver | null
  decisionId: string | null
}

export type PublicationColumns = {publishedOn: string | null; publishedLetter: string | null}
