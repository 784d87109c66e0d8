declare module '#core' {
  interface Database {
    position: PositionTable
    positionState: PositionStateTable
    positionImport: PositionImportTable
  }
}

/**
 * The columns of a position whose changes are tracked over time. `unitId` is the unit that owns the position, although
 * its holder may work elsewhere. `administration` is the branch of government, such as central or provincial, or null
 * if unknown. Never guess it, because the governor's powers depend on it.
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

/**
 * A position with its current values. Its history is in the table `position_state`. The combination of kind, department
 * and number is unique.
 */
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
 * An uploaded workbook of positions, stored so that the uploader can preview it before applying it. `content` holds its
 * rows as JSON. The file itself is not kept.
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
