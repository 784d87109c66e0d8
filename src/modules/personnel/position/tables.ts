declare module '#core' {
  interface Database {
    position: PositionTable
    positionState: PositionStateTable
    positionImport: PositionImportTable
  }
}

/**
 * The values of a numbered post that have a history. `unitId` is the unit that the post belongs to; its holder may
 * work elsewhere. `administration` is null if not known and must never be guessed, because the governor's powers
 * depend on it.
 */
export type PositionColumns = {
  number: string
  title: string
  positionType: string | null
  levelLow: string | null
  levelHigh: string | null
  unitId: string
  ministry: string
  department: string
  administration: string | null
  registerKeeper: string | null
  payer: string | null
  frozen: number
}

/** The post as of today; its history is in `position_state`. Kind, department and number are unique together. */
export type PositionTable = PositionColumns & {
  id: string
  kind: string
  numberKey: string
  sortKey: string
  searchText: string
  abolishedOn: string | null
  changedAt: string
  version: number
}

/** One version in a position's history. It applies from `validFrom` (null if unknown) until the next version starts. */
export type PositionStateTable = PositionColumns & {
  id: string
  positionId: string
  validFrom: string | null
  abolished: number
  reason: string | null
  recordedAt: string
  recordedByName: string
  supersededAt: string | null
}

/**
 * The preview of a workbook of posts, for its sender to accept. `content` has its rows as JSON; the file itself is
 * not kept.
 */
export type PositionImportTable = {
  id: string
  fileName: string
  accountId: string | null
  accountName: string
  state: 'previewed' | 'applied'
  jobId: string | null
  accepted: number
  refused: number
  content: string
  uploadedAt: string
  appliedAt: string | null
  version: number
}
