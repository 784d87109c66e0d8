// Lists every column that refers to an official, and what happens to it when the official's file is merged or voided.
// `test/modules/personnel/duplicate/references.db.test.ts` fails if such a column is missing here.
// Records that the head of HR must not learn about belong in `cleared` or `uncleared`. A module that must react to a
// merged or voided file listens for events with the subject `FormerFile`.
import type {Database, TableName} from '#core'

type Column<T extends TableName> = keyof Database[T] & string

type ReferenceColumn<T extends TableName> = {
  table: T
  /** The column that holds the official's ID. The default is `officialId`. */
  column?: Column<T>
  /** Set if the ID is embedded in a text value, such as JSON. */
  inText?: true
}

type ConflictPolicy<T extends TableName> = {
  /** The columns that are unique per official. An empty list means at most one row per official. */
  onePer?: Column<T>[]
  /**
   * What to do when two personnel files are merged and both have a row with the same values in the `onePer` columns.
   * `refuse`, the default, blocks the merge. `keep` keeps the surviving file's row and deletes the other.
   */
  ifBoth?: 'refuse' | 'keep'
  /**
   * The column values that identify an unfinished row. When two personnel files are merged, such a row is deleted if it
   * conflicts with a row of the other file. It is also deleted if its personnel file is voided.
   */
  unfinished?: Partial<Database[T]>
  /**
   * Set if the table's rows can be neither changed nor deleted. When two personnel files are merged, the file with such
   * a row must be the one that is kept.
   */
  appendOnly?: true
}

type SilentReference = {[T in TableName]: ReferenceColumn<T>}[TableName]
type ReportedReference = {[T in TableName]: ReferenceColumn<T> & ConflictPolicy<T>}[TableName]

/**
 * The tables that refer to an official and may be named to the user when a personnel file is merged or voided. Previews
 * and error messages label each group with the message `duplicate.what.<group>`.
 */
const reportedReferences = {
  // Rows in these tables are deleted when a personnel file is voided as created in error. If a table in any of the
  // other groups refers to the file, it cannot be voided.
  file: [
    {table: 'officialPosting'},
    {table: 'officialSalary'},
    {table: 'officialStatus'},
    {table: 'officialCircumstancePast'},
    {table: 'probationEvaluation'},
    {table: 'officialEntry'},
    {table: 'officialCertification'},
    {table: 'officialLeaveTotal', onePer: ['halfYearFrom'], ifBoth: 'keep'},
    {table: 'file', column: 'subjectId'},
  ],
  account: [{table: 'account', onePer: []}],
  orders: [{table: 'personnelOrderLine', onePer: ['orderId'], ifBoth: 'keep'}],
  leave: [{table: 'officialLeave'}],
  salary: [{table: 'salaryLine', onePer: ['roundId', 'edition'], ifBoth: 'keep', unfinished: {state: 'open'}}],
  requests: [{table: 'certificate'}, {table: 'correctionRequest'}],
  appraisals: [
    {table: 'appraisal', onePer: ['roundId'], unfinished: {state: 'under-way'}},
    {table: 'appraisal', column: 'assessorId'},
    {table: 'appraisal', column: 'reviewerId'},
    {table: 'appraisal', column: 'upperId'},
    {table: 'appraisalShare', column: 'assessorId'},
    {table: 'appraisalGrievance'},
    {table: 'unitAssessor'},
    {table: 'agreement'},
    {table: 'indicator', column: 'ownerOfficialId'},
  ],
  development: [
    {table: 'courseParticipant', onePer: ['courseId'], ifBoth: 'keep', unfinished: {result: 'named'}},
    {table: 'individualPlan', onePer: ['fiscalYear'], unfinished: {state: 'draft'}},
    {table: 'individualPlan', column: 'superiorId'},
    {table: 'individualPlan', column: 'upperId'},
  ],
  decorations: [{table: 'decorationProposal', onePer: ['year', 'family'], ifBoth: 'keep', unfinished: {sentOn: null}}],
  ethics: [{table: 'ethicsBreach'}, {table: 'interest'}, {table: 'postChange', onePer: ['orderId'], ifBoth: 'keep'}],
  committees: [{table: 'committeeMember'}],
  audit: [
    {table: 'auditorAcknowledgement', appendOnly: true},
    {table: 'auditorDuty'},
    {table: 'auditorKin'},
    {table: 'auditorLeave'},
    {table: 'auditorTraining'},
    {table: 'engagementMember'},
    {table: 'engagementSlot'},
    {table: 'impairment'},
    {table: 'workHours'},
  ],
} satisfies Record<string, ReportedReference[]>

/**
 * The references to an official that are updated silently when their personnel file is merged or voided. They never
 * block that action, because the user either may not see these records or has no need to. Voiding sets the official's
 * ID to null and keeps the stored name, unless the person has another file.
 */
const cleared: SilentReference[] = [
  {table: 'accused'},
  {table: 'docketBar'},
  {table: 'docketDuty'},
  {table: 'matterBar'},
  {table: 'itemParty'},
  {table: 'resolutionTask', column: 'ownerOfficialId'},
  {table: 'gift'},
  {table: 'dataRequest'},
  {table: 'assessor'},
  {table: 'auditProcedure'},
  {table: 'tortCase', column: 'auditorId'},
  {table: 'cycleStep', column: 'ownerId'},
  {table: 'improvementAction', column: 'ownerId'},
  {table: 'difference'},
  {table: 'formerFile'},
]

/**
 * Columns that hold an official's ID, have no foreign key, and cannot be set to null. When two personnel files are
 * merged, they are silently updated to the remaining file's ID. When a person's only file is voided, they keep its ID.
 */
const uncleared: SilentReference[] = [
  {table: 'docketStep', column: 'details', inText: true},
  {table: 'agendaOffer', column: 'concerned', inText: true},
  {table: 'recusal', column: 'personId'},
  {table: 'leaveStatement', column: 'makerIds', inText: true},
  {table: 'planItem', column: 'auditors', inText: true},
  // An approval request stores JSON snapshots of names and facts, whose keys can be officials' IDs.
  {table: 'decision', column: 'names', inText: true},
  {table: 'decision', column: 'facts', inText: true},
  {table: 'signature', column: 'subjectId'},
  {table: 'lateEntry', column: 'subjectId'},
  {table: 'appraisalShare'},
  {table: 'keyedLine'},
  {table: 'succession'},
  {table: 'succession', column: 'successorId'},
]

/**
 * The database columns that keep pointing to an official's old ID after that personnel file is merged into another or
 * voided.
 */
export const referencesKeepingOldOfficialId: SilentReference[] = [
  // Signed or issued records and the audit trail are never rewritten.
  {table: 'signOff'},
  {table: 'followUp'},
  {table: 'event', column: 'subjectId'},
  {table: 'alert', column: 'subjectId'},
  // An import row keeps the ID of the file that it created. If it pointed to the file kept in a merger, undoing the
  // import would delete that file.
  {table: 'importRow'},
  // These rows are recalculated every night.
  {table: 'handoverNotice'},
  // The compliance module updates these rows itself when it receives the event that a personnel file was merged or
  // voided.
  {table: 'resultFollowUp', column: 'subjectId'},
  {table: 'resultFinding', column: 'subjectId'},
]

/** For each table, the child tables whose rows are deleted with its rows, and their foreign key column. */
export const cascadeDeleteChildTables: {[T in TableName]?: SilentReference[]} = {
  personnelOrderLine: [{table: 'keyedLine', column: 'id'}],
  appraisal: [
    {table: 'appraisalShare', column: 'appraisalId'},
    {table: 'appraisalReview', column: 'appraisalId'},
    {table: 'appraisalDevelopment', column: 'appraisalId'},
  ],
  appraisalShare: [{table: 'appraisalItem', column: 'shareId'}],
  individualPlan: [{table: 'planActivity', column: 'planId'}],
}

export type OfficialReference = Omit<ConflictPolicy<TableName>, 'onePer' | 'unfinished'> & {
  table: TableName
  column: string
  inText?: true
  onePer?: string[]
  unfinished?: object
  group: keyof typeof reportedReferences | 'cleared' | 'uncleared'
}

export const columnsReferencingOfficials = Object.entries({...reportedReferences, cleared, uncleared}).flatMap(
  ([group, all]) => all.map((each) => ({column: 'officialId', ...each, group}) as OfficialReference),
)
