// Columns that several tables share: who recorded a row, and how a paper was approved and published.
import type {Approver} from './approver.ts'

export type Recorded = {recordedAt: string; recordedByName: string}

export type PaperState = 'draft' | 'proposed' | 'approved' | 'rejected' | 'superseded'

export type Approved = {
  state: PaperState
  approvedOn: string | null
  approvedBy: Approver | null
  decisionId: string | null
}

export type Published = {publishedOn: string | null; publishedLetter: string | null}
