// Finds and deletes the rows that belong to an engagement, for when the engagement is destroyed.
// A test fails if a new table references an engagement's data and is neither listed here nor known to be kept.
import {asUntypedDatabase, inBatches, type Reader, type TableName, type Writer} from '#core'
import {documentRequestSubject} from '../fieldwork/request/document-request.ts'
import {responseFilesSubject} from '../follow-up/finding/answer/answer.ts'
import {findingEditionSubject} from '../follow-up/finding/edition/edition.ts'
import {
  agencyFindingSubject,
  progressReportFilesSubject,
  verificationFilesSubject,
} from '../follow-up/finding/follow-up/follow-up.ts'
import {externalReplyFileSubject} from '../follow-up/finding/others/others.ts'
import {tortStepFileSubject} from '../follow-up/tort/tort.store.ts'

/**
 * Describes a table whose rows belong to an engagement. `of` is its parent table, and `by` is the foreign key column
 * that points there. `subjects` are the record type names used for its audit events and attachments. `words` lists the
 * columns to search for a person's name, and is needed if the table is too large to load or has no ID column.
 */
type DependentTable = {table: TableName; of: TableName; by: string; subjects?: string[]; words?: string[]}

const childTableFactory =
  (of: TableName, by: string) =>
  (table: TableName, more: Pick<DependentTable, 'subjects' | 'words'> = {}) => ({
    table,
    of,
    by,
    ...more,
  })
const engagementChild = childTableFactory('engagement', 'engagementId')
const findingChild = childTableFactory('finding', 'findingId')
const ledgerChild = childTableFactory('ledger', 'ledgerId')

/** All tables whose rows belong to an engagement. Each table is listed after the tables that it references. */
export const engagementDependentTables: readonly DependentTable[] = [
  engagementChild('engagementStep'),
  engagementChild('engagementObjective'),
  engagementChild('engagementMember'),
  engagementChild('engagementPeer'),
  engagementChild('engagementSlot'),
  engagementChild('impairment', {subjects: ['Impairment']}),
  engagementChild('auditProcedure'),
  engagementChild('auditMeeting'),
  engagementChild('auditReferral'),
  engagementChild('workHours'),
  engagementChild('distribution'),
  engagementChild('documentRequest', {subjects: [documentRequestSubject]}),
  engagementChild('workingPaper', {subjects: ['WorkingPaper']}),
  engagementChild('evidence'),
  engagementChild('reviewNote'),
  engagementChild('signOff'),
  engagementChild('crossReference', {words: []}),
  engagementChild('ledger', {subjects: ['Ledger']}),
  ledgerChild('ledgerRow', {words: ['party', 'description', 'office', 'method', 'status', 'unread']}),
  ledgerChild('hitExplanation'),
  ledgerChild('ledgerResult'),
  engagementChild('finding', {subjects: ['Finding', agencyFindingSubject]}),
  findingChild('findingEdition', {subjects: [findingEditionSubject]}),
  findingChild('resultFinding', {words: []}),
  findingChild('findingResponse', {subjects: [responseFilesSubject]}),
  findingChild('followUp', {subjects: [progressReportFilesSubject, verificationFilesSubject]}),
  findingChild('findingReceipt'),
  findingChild('sourceReply', {subjects: [externalReplyFileSubject]}),
  findingChild('ledgerFinding', {words: []}),
  findingChild('tortCase', {subjects: ['TortCase']}),
  childTableFactory('tortCase', 'caseId')('tortStep', {subjects: [tortStepFileSubject]}),
  engagementChild('matrixRow'),
  engagementChild('matrixLink'),
  engagementChild('engagementReport', {subjects: ['EngagementReport']}),
  childTableFactory('engagementReport', 'reportId')('reportOrder', {subjects: ['ReportOrder']}),
]

/** The ids of an engagement's rows, by table, including the id of the engagement itself. */
export type EngagementRowIds = ReadonlyMap<TableName, string[]>

async function selectDependentRows(
  db: Reader,
  {table, of, by}: DependentTable,
  ids: EngagementRowIds,
  column?: string,
) {
  const rows: Record<string, unknown>[][] = []
  await inBatches(ids.get(of) ?? [], async (some) => {
    const query = asUntypedDatabase(db)
      .selectFrom(table as 'any')
      .where(by, 'in', some)
    rows.push(await (column ? query.select(column).distinct() : query.selectAll()).execute())
  })
  return rows.flat()
}

export async function collectEngagementRowIds(db: Reader, engagementId: string): Promise<EngagementRowIds> {
  const ids = new Map<TableName, string[]>([['engagement', [engagementId]]])
  for (const each of engagementDependentTables.filter(({words}) => !words)) {
    const rows = await selectDependentRows(db, each, ids, 'id')
    ids.set(
      each.table,
      rows.map(({id}) => String(id)),
    )
  }
  return ids
}

/** Loads the rows of an engagement and its dependent tables, with all columns that may contain a person's name. */
export async function loadEngagementTextRows(db: Reader, ids: EngagementRowIds): Promise<Record<string, unknown>[]> {
  const rows = []
  for (const each of [childTableFactory('engagement', 'id')('engagement'), ...engagementDependentTables])
    for (const column of each.words ?? [undefined]) rows.push(await selectDependentRows(db, each, ids, column))
  return rows.flat()
}

export async function deleteEngagementDependents(db: Writer, ids: EngagementRowIds): Promise<void> {
  for (const {table, of, by} of engagementDependentTables.toReversed())
    await inBatches(ids.get(of) ?? [], (some) =>
      asUntypedDatabase(db)
        .deleteFrom(table as 'any')
        .where(by, 'in', some)
        .execute(),
    )
}

/**
 * Lists the engagement's working papers and ledgers that users deleted earlier, which now appear only in the audit
 * trail.
 */
export async function listRemovedPapersAndLedgers(db: Reader, {id, unitId}: {id: string; unitId: string}) {
  const eventSubjects = db.selectFrom('event').select(['event.subject', 'event.subjectId']).distinct()
  const withItsEvent = await eventSubjects
    .innerJoin('event as its', (join) =>
      join.onRef('its.at', '=', 'event.at').onRef('its.requestId', '=', 'event.requestId'),
    )
    .where('its.subject', '=', 'Engagement')
    .where('its.subjectId', '=', id)
    .where('its.type', 'in', ['audit.ledger.removed', 'audit.engagement.paper-removed'])
    .where('event.subject', 'in', ['Ledger', 'WorkingPaper'])
    .execute()
  // For some deleted working papers, the audit trail does not show which engagement they belonged to. Their events are
  // erased only when the last engagement that could have contained them is destroyed.
  const ofNoOther = await eventSubjects
    .innerJoin('eventPayload', 'eventPayload.eventId', 'event.id')
    .where('event.subject', '=', 'WorkingPaper')
    .where('event.type', '=', 'audit.working-paper.removed')
    .where('event.unitId', '=', unitId)
    .where(({not, exists, selectFrom}) =>
      not(
        exists(
          selectFrom('engagement')
            .select('engagement.id')
            .where('engagement.unitId', '=', unitId)
            .where('engagement.id', '<>', id)
            .where('engagement.destroyedOn', 'is', null)
            .whereRef('engagement.recordedAt', '<=', 'event.at'),
        ),
      ),
    )
    .execute()
  return [...withItsEvent, ...ofNoOther]
}
