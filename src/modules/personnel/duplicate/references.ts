// Every column that names an official, and what becomes of it when his file is merged into another or voided.
// `test/modules/personnel/duplicate/references.db.test.ts` fails for such a column that is not here.
import type {Database, Table} from '#core'

type Column<T extends Table> = keyof Database[T] & string

type Named<T extends Table> = {
  table: T
  /** By default `officialId`. */
  column?: Column<T>
  /** The id stands somewhere in a text, such as JSON. */
  inText?: true
}

type Clash<T extends Table> = {
  /** An official has at most one row for these columns, or one in all if there are none. */
  onePer?: Column<T>[]
  /** If both files have that row: the merger is refused (the default), or the survivor's is kept and the other deleted. */
  ifBoth?: 'refuse' | 'keep'
  /** A row with these values decides nothing yet. It gives way to the other file's, and is deleted with a voided file. */
  unfinished?: Partial<Database[T]>
  /** The rows can be neither changed nor deleted, so a file that has one must be the survivor. */
  appendOnly?: true
}

type Silent = {[T in Table]: Named<T>}[Table]
type Open = {[T in Table]: Named<T> & Clash<T>}[Table]

/** By the word in `duplicate.what` under which a preview or a refusal speaks of them. */
const open = {
  // Deleted with a voided file. The rows of every other group prevent that it is voided.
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
} satisfies Record<string, Open[]>

/**
 * These follow without a word, and never prevent anything: whoever merges or voids may not know of them, or need not.
 * A voided file's id is cleared in them; the name beside it stays.
 */
const cleared: Silent[] = [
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

/** The same for columns that cannot be cleared: a voided file's id stays in them. They have no foreign key. */
const uncleared: Silent[] = [
  {table: 'docketStep', column: 'details', inText: true},
  {table: 'agendaOffer', column: 'concerned', inText: true},
  {table: 'recusal', column: 'personId'},
  {table: 'leaveStatement', column: 'makerIds', inText: true},
  {table: 'planItem', column: 'auditors', inText: true},
  // the names that a paper was proposed with, by id
  {table: 'decision', column: 'names', inText: true},
  {table: 'paperRecord', column: 'subjectId'},
  {table: 'appraisalShare'},
  {table: 'keyedLine'},
  {table: 'succession'},
  {table: 'succession', column: 'successorId'},
]

/** These keep the old id. */
export const unchanged: Silent[] = [
  // what was signed or issued, and the trail, are never rewritten
  {table: 'signOff'},
  {table: 'followUp'},
  {table: 'event', column: 'subjectId'},
  {table: 'alert', column: 'subjectId'},
  // reversing the import would otherwise remove the survivor
  {table: 'importRow'},
  // worked out anew each night
  {table: 'handoverNotice'},
  // the rule checks move these themselves, when they hear of the former file
  {table: 'resultFollowUp', column: 'subjectId'},
  {table: 'resultFinding', column: 'subjectId'},
]

/** The rows that are deleted with a row of a table, by their column that names it. */
export const dependents: {[T in Table]?: Silent[]} = {
  personnelOrderLine: [{table: 'keyedLine', column: 'id'}],
  appraisal: [
    {table: 'appraisalShare', column: 'appraisalId'},
    {table: 'appraisalReview', column: 'appraisalId'},
    {table: 'appraisalDevelopment', column: 'appraisalId'},
  ],
  appraisalShare: [{table: 'appraisalItem', column: 'shareId'}],
  individualPlan: [{table: 'planActivity', column: 'planId'}],
}

export type Reference = Omit<Clash<Table>, 'onePer' | 'unfinished'> & {
  table: Table
  column: string
  inText?: true
  onePer?: string[]
  unfinished?: object
  group: keyof typeof open | 'cleared' | 'uncleared'
}

export const references = Object.entries({...open, cleared, uncleared}).flatMap(([group, all]) =>
  all.map((each) => ({column: 'officialId', ...each, group}) as Reference),
)
