// The result of reading a personnel workbook: officials, refused rows, and warnings.
import type {CellProblem, ImportRemark, TableReadReport} from '#lib/tables'
import type {Day} from '#thai'
import type {PersonnelType} from '../official/official.ts'
import type {OfficialStatus} from '../official/official-status.ts'
import type {PositionLevel, PositionType} from '../position/position-level.ts'
import type {PersonnelColumnField} from './columns.ts'

/**
 * An official as parsed from a workbook row; null means an empty cell. `salary` is monthly, in satang. `unitId` is the
 * group if the row names one.
 */
export type ParsedOfficial = {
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

export type OfficialField = keyof ParsedOfficial

export type ParsedOfficialRow = {
  /** The row's position in the workbook, which `decodeRowPosition` converts to a sheet and row number. */
  row: number
  official: ParsedOfficial
  /** The fields for which the workbook has columns. The import leaves the official's other fields unchanged. */
  present: readonly OfficialField[]
  /**
   * True if the workbook has no column for the work group (กลุ่มงาน), a subdivision of an office. An official who stays
   * in the same office then also stays in their current work group.
   */
  groupOpen: boolean
  /**
   * The fields required for a civil servant that this row lacks. They are errors only if the official is a civil
   * servant (see `listMissingPositionFieldProblems`).
   */
  unfilled: readonly OfficialField[]
  /**
   * Set for a row of a sheet of updates, which cannot add an official. `absent` has the required columns that the row
   * lacks; their values in `official` are ''. `group` is the text of a group whose office the sheet does not name.
   */
  update?: {absent: readonly PersonnelColumnField[]; group: string | undefined}
}

/** A rejected workbook row with its problems. The name and national ID are exactly as written in the file. */
export type RejectedOfficialRow = {row: number; name: string; nationalId: string; problems: readonly CellProblem[]}

export type OfficialsWorkbookParseResult = {
  /** The number of officials in the file, including refused rows. */
  read: number
  rows: ParsedOfficialRow[]
  refused: RejectedOfficialRow[]
  /** The problems of all refused rows, and of the headings if they make the file unreadable. */
  problems: CellProblem[]
  /** The warnings about individual rows. */
  warnings: ImportRemark[]
  table: TableReadReport
  /** Set if the file was read as a sheet of updates. */
  isUpdate?: boolean | undefined
}

/** Whether the file as a whole was refused, such as for its headings. */
export const isWorkbookUnreadable = ({read, problems}: OfficialsWorkbookParseResult): boolean =>
  read === 0 && problems.length > 0
