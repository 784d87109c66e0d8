// The tables of the risk and control matrix.

import type {Json} from '#lib'
import type {AuditRecordMetadataColumns} from '../../paper-columns.ts'

declare module '#core' {
  interface Database {
    matrixRow: MatrixRowTable
    matrixLink: MatrixLinkTable
    matrixTemplate: MatrixTemplateTable
  }
}

/**
 * The fields shared by a row of a risk and control matrix and an entry of the library: a risk, one control for it, and
 * how to test that control. `control` is null if the risk has no control.
 */
export type MatrixRowContent = {
  subject: string
  objective: string
  risk: string
  likelihood: number
  impact: number
  control: string | null
  controlOwner: string | null
  frequency: string | null
  controlKind: string | null
  test: string | null
}

export type ControlTestResult = 'effective' | 'in-part' | 'failed' | 'not-tested'

/**
 * A row of an engagement's risk and control matrix. `hands` lists its authors' account ids as JSON. When the test
 * result is cleared, `resultNote` is kept so that the next auditor to record a result can see it.
 */
export type MatrixRowTable = MatrixRowContent & {
  id: string
  engagementId: string
  position: number
  hands: Json<string[]>
  result: ControlTestResult | null
  resultNote: string | null
  resultOn: string | null
  resultByName: string | null
  /** The latest date on which the row's reported content changed after the draft report was sent to the agency. */
  afterDraftOn: string | null
  version: number
}

/** A link from a matrix row to either a procedure or a finding. */
export type MatrixLinkTable = {
  id: string
  engagementId: string
  rowId: string
  procedureId: string | null
  findingId: string | null
}

/** A reusable row for risk and control matrices, which the audit unit has saved in its template library. */
export type MatrixTemplateTable = AuditRecordMetadataColumns &
  MatrixRowContent & {id: string; unitId: string; withdrawn: number; version: number}
