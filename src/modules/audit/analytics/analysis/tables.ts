// The database tables for ledger test results, their explanations and the findings drafted from them.

import type {Json} from '#lib'
import type {AuditRecordMetadataColumns} from '../../paper-columns.ts'
import type {AnalysisCoverage, AnalysisSummary, LedgerAnalysisKind, StoredLedgerHit} from './analysis.ts'

declare module '#core' {
  interface Database {
    ledgerResult: LedgerResultTable
    hitExplanation: HitExplanationTable
    ledgerFinding: LedgerFindingTable
  }
}

/**
 * One run of a ledger test, or one sample. `hitCount` is the number of flagged items; it is null until the job has
 * ended, and afterwards the row never changes. `rowCount` and `amount` cover all flagged rows, while `hits` may hold
 * only the largest items. `parameters`, `summary`, `hits` and `coverage` are JSON. For results from earlier releases, a
 * job fills in `coverage` after the upgrade.
 */
export type LedgerResultTable = AuditRecordMetadataColumns & {
  id: string
  ledgerId: string
  unitId: string
  kind: LedgerAnalysisKind
  parameters: string
  jobId: string | null
  hitCount: number | null
  rowCount: number | null
  amount: number | null
  summary: Json<AnalysisSummary> | null
  hits: Json<StoredLedgerHit[]> | null
  /**
   * The compressed row numbers of all flagged items. Set only if there were too many items to store in `hits`. Earlier
   * releases did not store this.
   */
  packedHits: string | null
  coverage: Json<AnalysisCoverage> | null
}

/**
 * Links an audit finding to the ledger test result from which it was drafted. `hit` is the number (from 1) of a single
 * flagged item, and `line` is the number of a ledger row chosen on the ranking page. If both are null, the finding
 * covers all of the result's flagged items.
 */
export type LedgerFindingTable = {findingId: string; resultId: string; hit: number | null; line: number | null}

/**
 * An auditor's explanation of why the rows in `hitLines` (JSON) are acceptable although a test flagged them. Each
 * explanation or revocation increments the ledger's `revision`, so that a working paper can show the explanations valid
 * at an earlier time.
 */
export type HitExplanationTable = AuditRecordMetadataColumns & {
  id: string
  ledgerId: string
  unitId: string
  kind: LedgerAnalysisKind
  revision: number
  revokedIn: number | null
  reason: string
  hitLines: Json<number[]>
}
