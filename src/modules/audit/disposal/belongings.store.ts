// Finds and deletes the rows that belong to an engagement, for when the engagement is destroyed.
import {anyTable, inBatches, type Reader, type Table, type Writer} from '#core'
import {requestSubject} from '../fieldwork/request/document-request.ts'
import {answerFiles} from '../follow-up/finding/answer/answer.ts'
import {editionSubject} from '../follow-up/finding/edition/edition.ts'
import {agencyFiles, agencyFinding, auditorFiles} from '../follow-up/finding/follow-up/follow-up.ts'
import {replyFiles} from '../follow-up/finding/others/others.ts'
import {stepFiles} from '../follow-up/tort/tort.store.ts'

/**
 * A table whose rows belong to an engagement. `by` is its foreign key to the parent table `of`. `subjects` are its
 * subject names in the audit trail and in attachments. `words` lists the columns to search for a person's name, for a
 * table that is too large to read whole or has no id column.
 */
type Belonging = {table: Table; of: Table; by: string; subjects?: string[]; words?: string[]}

const under =
  (of: Table, by: string) =>
  (table: Table, more: Pick<Belonging, 'subjects' | 'words'> = {}) => ({
    table,
    of,
    by,
    ...more,
  })
const own = under('engagement', 'engagementId')
const ofFinding = under('finding', 'findingId')
const ofLedger = under('ledger', 'ledgerId')

/** All tables whose rows belong to an engagement. Each table is listed after the tables that it references. */
export const belongings: readonly Belonging[] = [
  own('engagementStep'),
  own('engagementObjective'),
  own('engagementMember'),
  own('engagementPeer'),
  own('engagementSlot'),
  own('impairment', {subjects: ['Impairment']}),
  own('auditProcedure'),
  own('auditMeeting'),
  own('auditReferral'),
  own('workHours'),
  own('distribution'),
  own('documentRequest', {subjects: [requestSubject]}),
  own('workingPaper', {subjects: ['WorkingPaper']}),
  own('evidence'),
  own('reviewNote'),
  own('signOff'),
  own('crossReference', {words: []}),
  own('ledger', {subjects: ['Ledger']}),
  ofLedger('ledgerRow', {words: ['party', 'description', 'office', 'method', 'status', 'unread']}),
  ofLedger('hitExplanation'),
  ofLedger('ledgerResult'),
  own('finding', {subjects: ['Finding', agencyFinding]}),
  ofFinding('findingEdition', {subjects: [editionSubject]}),
  ofFinding('resultFinding', {words: []}),
  ofFinding('findingResponse', {subjects: [answerFiles]}),
  ofFinding('followUp', {subjects: [agencyFiles, auditorFiles]}),
  ofFinding('sourceReply', {subjects: [replyFiles]}),
  ofFinding('ledgerFinding', {words: []}),
  ofFinding('tortCase', {subjects: ['TortCase']}),
  under('tortCase', 'caseId')('tortStep', {subjects: [stepFiles]}),
  own('matrixRow'),
  own('matrixLink'),
  own('engagementReport'),
  under('engagementReport', 'reportId')('reportOrder'),
]

/** The ids of an engagement's rows, by table, including the id of the engagement itself. */
export type Ids = ReadonlyMap<Table, string[]>

async function rowsOf(db: Reader, {table, of, by}: Belonging, ids: Ids, column?: string) {
  const rows: Record<string, unknown>[][] = []
  await inBatches(ids.get(of) ?? [], async (some) => {
    const query = anyTable(db)
      .selectFrom(table as 'any')
      .where(by, 'in', some)
    rows.push(await (column ? query.select(column).distinct() : query.selectAll()).execute())
  })
  return rows.flat()
}

export async function idsWithin(db: Reader, engagementId: string): Promise<Ids> {
  const ids = new Map<Table, string[]>([['engagement', [engagementId]]])
  for (const each of belongings.filter(({words}) => !words)) {
    const rows = await rowsOf(db, each, ids, 'id')
    ids.set(
      each.table,
      rows.map(({id}) => String(id)),
    )
  }
  return ids
}

/** Loads the rows of an engagement and its dependent tables, with all columns that may contain a person's name. */
export async function writtenWithin(db: Reader, ids: Ids): Promise<Record<string, unknown>[]> {
  const rows = []
  for (const each of [under('engagement', 'id')('engagement'), ...belongings])
    for (const column of each.words ?? [undefined]) rows.push(await rowsOf(db, each, ids, column))
  return rows.flat()
}

export async function deleteWithin(db: Writer, ids: Ids): Promise<void> {
  for (const {table, of, by} of belongings.toReversed())
    await inBatches(ids.get(of) ?? [], (some) =>
      anyTable(db)
        .deleteFrom(table as 'any')
        .where(by, 'in', some)
        .execute(),
    )
}

/**
 * Lists the engagement's working papers and ledgers that users deleted earlier, which now appear only in the audit
 * trail.
 */
export async function removedWithin(db: Reader, {id, unitId}: {id: string; unitId: string}) {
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
  // If no event links a deleted working paper to an engagement, its events are wiped with the last remaining engagement
  // that it could have belonged to.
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
