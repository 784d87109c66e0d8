// The result of reading a personnel workbook: officials, refused rows, and warnings.
import type {CellProblem, Reading, Remark} from '#lib/tables'
import type {Day} from '#thai'
import type {PersonnelType} from '../official/official.ts'
import type {OfficialStatus} from '../official/official-status.ts'
import type {PositionLevel, PositionType} from '../position/position-level.ts'

/**
 * An official as a row describes him; null means empty. Salary in satang a month. `unitId` is the group if the row
 * names one.
 */
export type OfficialRead = {
  nationalId: string
  title: string
  firstName: string
  surname: string
  birthDate: Day
  enteredOn: Day
  personnelType: PersonnelType
  positionNumber: string | null
  positionTitle: string | null
  positionType: PositionType | null
  positionLevel: PositionLevel | null
  unitId: string
  salary: number | null
  positionSince: Day | null
  education: string | null
  phone: string | null
  email: string | null
  status: OfficialStatus
}

export type OfficialField = keyof OfficialRead

export type RowRead = {
  /** Its place: see `rowAt`. */
  row: number
  official: OfficialRead
  /** The fields for which the file has columns. The others keep what is stored. */
  present: readonly OfficialField[]
  /** Whether the file lacks the column กลุ่มงาน. Then an official stays in his group if the office is the same. */
  groupOpen: boolean
  /**
   * Fields that a civil servant must have and this row lacks. They are refused only if the official is a civil
   * servant (`unfilledProblem`).
   */
  unfilled: readonly OfficialField[]
}

/** Name and id are as the file has them. */
export type RefusedRow = {row: number; name: string; nationalId: string; problems: readonly CellProblem[]}

export type WorkbookReading = {
  /** The number of officials in the file, including refused rows. */
  read: number
  rows: RowRead[]
  refused: RefusedRow[]
  /** The problems of all refused rows, and of the headings if they make the file unreadable. */
  problems: CellProblem[]
  /** Those of single rows. */
  warnings: Remark[]
  table: Reading
}
