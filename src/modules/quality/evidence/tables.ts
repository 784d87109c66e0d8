import type {RecordedByColumns} from '../assessment/tables.ts'

declare module '#core' {
  interface Database {
    standardEvidence: StandardEvidenceTable
  }
}

/**
 * What a person says about a standard that no record can show: that the unit conforms (`conforms`) or does not, from
 * `fromDay` through `toDay`. `edition` and `standard`: as in `rules/standards`. Withdrawn evidence no longer counts
 * from that day on, but can still be read.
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
