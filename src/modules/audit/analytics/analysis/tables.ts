// The tables of what was found in ledgers.

import type {Json} from '#lib'
import type {Recorded} from '../../paper-columns.ts'
import type {Coverage, ResultKind, StoredHit, Summary} from './analysis.ts'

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
export type LedgerResultTable = Recorded & {
  id: string
  ledgerId: string
  unitId: string
  kind: ResultKind
  parameters: string
  jobId: string | null
  hitCount: number | null
  rowCount: number | null
  amount: number | null
  summary: Json<Summary> | null
  hits: Json<StoredHit[]> | null
  /** The lines of all hits, where `hits` lacks some. Earlier versions did not store them. */
  packedHits: string | null
  coverage: Json<Coverage> | null
}

/** A finding that was drafted from a hit, counted from 1, from a `line` of the ranking, or from all hits of a result. */
export type LedgerFindingTable = {findingId: string; resultId: string; hit: number | null; line: number | null}

/**
 * Why the rows `hitLines` (JSON) are in order although a test hits them. Each act of explaining or revoking is the next
 * `revision` of its ledger, so that a working paper can show the explanations as they stood.
 */
export type HitExplanationTable = Recorded & {
  id: string
  ledgerId: string
  unitId: string
  kind: ResultKind
  revision: number
  revokedIn: number | null
  reason: string
  hitLines: Json<number[]>
}
