// The database tables for ledger test results, their explanations and the findings drafted from them.

import type {Json} from '#lib'
import type {AuditRecordedColumns} from '../../paper-columns.ts'
import type {AnalysisCoverage, AnalysisSummary, ResultKind, StoredHit} from './analysis.ts'

declare module '#core' {
  interface Database {
    ledgerResult: LedgerResultTable
    hitExplanation: HitExplanationTable
    ledgerFinding: LedgerFindingTable
  }
}

/**
 * One run of a test, or one sample. `hitCount` is null until the job has ended; from then on the row never changes.
 * `rowCount` and `amount` are those of all rows hit, while `hits` may hold only the largest. `parameters`, `summary`,
 * `hits` and `coverage` are JSON. The results of earlier versions get their `coverage` from a job after the upgrade.
 */
export type LedgerResultTable = AuditRecordedColumns & {
  id: string
  ledgerId: string
  unitId: string
  kind: ResultKind
  parameters: string
  jobId: string | null
  hitCount: number | null
  rowCount: number | null
  amount: number | null
  summary: Json<AnalysisSummary> | null
  hits: Json<StoredHit[]> | null
  /** The packed line numbers of all hits, set if `hits` is truncated. Earlier releases did not store them. */
  packedHits: string | null
  coverage: Json<AnalysisCoverage> | null
}

/**
 * Links a finding to its origin: one `hit` of a result (numbered from 1), one `line` of the ranking, or all hits of a
 * result if both are null.
 */
export type LedgerFindingTable = {findingId: string; resultId: string; hit: number | null; line: number | null}

/**
 * An auditor's explanation of why the rows in `hitLines` (JSON) are acceptable although a test flagged them. Each
 * explanation or revocation increments the ledger's `revision`, so that a working paper can show the explanations valid
 * at an earlier time.
 */
export type HitExplanationTable = AuditRecordedColumns & {
  id: string
  ledgerId: string
  unitId: string
  kind: ResultKind
  revision: number
  revokedIn: number | null
  reason: string
  hitLines: Json<number[]>
}
