import type {RecordedByColumns} from '../assessment/tables.ts'

declare module '#core' {
  interface Database {
    standardEvidence: StandardEvidenceTable
  }
}

/**
 * Manually entered evidence about an audit standard, for what Mukda's records cannot prove. It states whether the audit
 * unit conforms from `fromDay` through `toDay`. `edition` and `standard` are codes from `rules/standards`. From
 * `withdrawnOn`, the evidence is ignored in calculations but can still be read.
 */
export type StandardEvidenceTable = RecordedByColumns & {
  id: string
  unitId: string
  edition: string
  standard: string
  conforms: number
  words: string
  fromDay: string
  toDay: string | null
  withdrawnOn: string | null
  withdrawnReason: string | null
  withdrawnByName: string | null
  version: number
}
