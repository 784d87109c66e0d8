// The tables of what was found in ledgers.
import type {Recorded} from '../paper-columns.ts'
import type {ResultKind} from './analysis.ts'

declare module '#core' {
  interface Database {
    ledgerResult: LedgerResultTable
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
  summary: string | null
  hits: string | null
  coverage: string | null
}

/** A finding that was drafted from a hit, counted from 1, or from all hits of a result (`hit` null). */
export type LedgerFindingTable = {findingId: string; resultId: string; hit: number | null}
