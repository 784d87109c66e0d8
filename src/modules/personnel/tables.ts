import type {TrigramTable} from '#core'
import type {Sex} from './official/sex.ts'

declare module '#core' {
  interface Database {
    unit: UnitTable
    unitState: UnitStateTable
    official: OfficialTable
    officialPosting: OfficialHistoryRow & PostingColumns & FormerCategoryColumn
    officialSalary: OfficialHistoryRow & {salary: number | null}
    officialStatus: OfficialHistoryRow & {status: string; isElsewhere?: number | null}
    officialEntry: PersonnelFileEntryTable
    officialCircumstancePast: ProbationAndAbsenceHistoryTable
    probationEvaluation: ProbationEvaluationTable
    officialTrigram: TrigramTable
  }
}

/** The unit as of today; its history is in `unit_state`. `reportsToId` is the parent unless another unit is given. */
export type UnitTable = {
  id: string
  name: string
  abbreviation: string | null
  parentId: string | null
  reportsToId: string | null
  provinceId: string
  ministry: string
  kind: string
  openedOn: string | null
  closedOn: string | null
  /** The office's telephone, for the directory. It has no history. */
  phone?: string | null
  version: number
}

/** One version in a unit's history. It applies from `validFrom` (null if unknown) until the next version starts. */
export type UnitStateTable = {
  id: string
  unitId: string
  validFrom: string | null
  name: string
  abbreviation: string | null
  parentId: string | null
  reportsToId: string | null
  ministry: string
  kind: string
  closed: number
  mergedIntoId: string | null
  recordedAt: string
  supersededAt: string | null
}

/**
 * An official's current data. It is derived from the dated history tables, and is updated in the same transaction as
 * they are. The salary is monthly and in satang.
 */
export type OfficialTable = {
  id: string
  nationalIdSealed: string
  nationalIdIndex: string
  title: string
  firstName: string
  surname: string
  sortKey: string
  searchText: string
  /** The official's bucket in the search index; see `official/search/bucket.ts`. */
  shelf: number
  /** Former names, in the form used by the search. */
  formerNames: string | null
  /** The sex, if explicitly recorded. Read it with `resolveOfficialSex`, which falls back to the title. */
  sex: Sex | null
  birthDate: string
  enteredOn: string
  personnelType: string
  positionId: string | null
  positionNumber: string | null
  positionTitle: string | null
  positionType: string | null
  positionLevel: string | null
  positionSince: string | null
  unitId: string
  salary: number | null
  education: string | null
  phone: string | null
  email: string | null
  status: string
  /** For an official stored as having left: 1 if serving outside the province, 0 if not appointed yet. */
  isElsewhere?: number | null
  retiresOn: string | null
  onProbationSince: string | null
  probationEvaluations: number
  probationExtended: number
  probationExtendedAgain: number
  absentSince: string | null
  absenceExcused: number | null
  disciplinaryCaseOpenedOn: string | null
  /** 1 if HR stated that no disciplinary action has been started. An empty date alone may hide a case that is secret. */
  noDisciplinaryCase: number | null
  createdAt: string
  changedAt: string
  version: number
}

/**
 * The earlier values of an official's probation and absence fields, including the date on which a disciplinary case
 * about the absence was opened. They applied until `untilDay`. The current values are in the official's own row.
 */
export type ProbationAndAbsenceHistoryTable = Pick<
  OfficialTable,
  | 'onProbationSince'
  | 'probationEvaluations'
  | 'probationExtended'
  | 'probationExtendedAgain'
  | 'absentSince'
  | 'absenceExcused'
  | 'disciplinaryCaseOpenedOn'
  | 'noDisciplinaryCase'
> & {id: string; officialId: string; untilDay: string; recordedAt: string; supersededAt: string | null}

/** The date of one evaluation of the probation that began on `probationSince`. */
export type ProbationEvaluationTable = {
  id: string
  officialId: string
  probationSince: string
  number: number
  evaluatedOn: string
  recordedAt: string
  recordedByName: string
  version: number
}

/**
 * A row in the history of an official's postings, salaries or statuses. It applies from `validFrom`, which is null if
 * unknown. A corrected row is kept and marked as superseded. `pending` is 1 until the start date arrives and the values
 * are copied to the `official` table.
 */
export type OfficialHistoryRow = {
  id: string
  officialId: string
  validFrom: string | null
  /**
   * 1 while the row awaits its start date. In SQL, compare only with 1: `= 0` makes the embedded database read nearly
   * all rows through this column's index.
   */
  pending: number
  recordedAt: string
  supersededAt: string | null
  /**
   * Set if this posting or salary row was rewritten because an order was backdated to before it. Holds the ID of the
   * official's entry in that order.
   */
  lineId?: string | null
}

/** The staff category during a posting. It is set only if the official has since changed to another category. */
export type FormerCategoryColumn = {formerPersonnelType?: string | null}

/**
 * An official's position and place of work. `positionId` links to the position register, if the position is registered.
 * `unitId` is the unit where the official works.
 */
export type PostingColumns = {
  positionId: string | null
  positionNumber: string | null
  positionTitle: string | null
  positionType: string | null
  positionLevel: string | null
  positionSince: string | null
  unitId: string
}

/**
 * One version of an entry in a personnel file (see `entry/entry-kind.ts`). A correction adds a row with the same
 * `entryId` and the next `version`. `details` holds the fields of that type of entry as JSON, with amounts in satang.
 */
export type PersonnelFileEntryTable = {
  id: string
  entryId: string
  officialId: string
  kind: string
  validFrom: string | null
  /** The last date on which the entry applies. */
  validTo: string | null
  details: string
  deed: string
  /** Why this personnel file entry was corrected, ended or removed. */
  reason: string | null
  recordedAt: string
  recordedByName: string
  supersededAt: string | null
  supersededByName: string | null
  removed: number
  version: number
}
