// Reads a whole engagement: the large tables with one query each, and all small ones together in a single query.

import {sql} from 'kysely'
import type {Reader} from '#core'
import {loadFormerOfficialNames} from '#modules/personnel'
import {fullName} from '#thai'
import {responseSummaryColumns} from '../../follow-up/finding/answer/answer.store.ts'
import type {FindingResponseSummary} from '../../follow-up/finding/answer/answer.ts'
import type {FindingTable} from '../../follow-up/finding/tables.ts'
import {slotCounts} from '../../planning/schedule/superseded.store.ts'
import type {AuditProcedureTable, SignOffTable, WorkingPaperTable} from './tables.ts'

export type EngagementWorkingPaper = Pick<
  WorkingPaperTable,
  'id' | 'reference' | 'title' | 'state' | 'procedureId' | 'preparerId' | 'reviewerId' | 'version' | 'agencyResults'
> & {openNotes: number}

/** Lists an engagement's working papers in order of reference, each with its number of open review notes. */
export async function selectEngagementWorkingPapers(
  db: Reader,
  engagementId: string,
): Promise<EngagementWorkingPaper[]> {
  const rows = await db
    .selectFrom('workingPaper')
    .select([
      'id',
      'reference',
      'title',
      'state',
      'procedureId',
      'preparerId',
      'reviewerId',
      'version',
      'agencyResults',
    ])
    .select((select) =>
      select
        .selectFrom('reviewNote')
        .select(({fn}) => fn.countAll<number>().as('open'))
        .whereRef('reviewNote.paperId', '=', 'workingPaper.id')
        .where('reviewNote.clearedAt', 'is', null)
        .as('openNotes'),
    )
    .where('engagementId', '=', engagementId)
    .orderBy('referenceKey')
    .execute()
  return rows.map((row) => ({...row, openNotes: Number(row.openNotes ?? 0)}))
}

export const selectEngagementProcedures = (db: Reader, engagementId: string): Promise<AuditProcedureTable[]> =>
  db
    .selectFrom('auditProcedure')
    .selectAll()
    .where('engagementId', '=', engagementId)
    .orderBy('position')
    .orderBy('id')
    .execute()

/** Lists an engagement's sign-offs, oldest first. */
export const selectEngagementSignOffs = (db: Reader, engagementId: string): Promise<SignOffTable[]> =>
  db.selectFrom('signOff').selectAll().where('engagementId', '=', engagementId).orderBy('id').execute()

/** Lists an engagement's findings in order of number, each with the agency's response and any proposed amendment. */
export const selectEngagementFindings = (
  db: Reader,
  engagementId: string,
): Promise<(FindingTable & FindingResponseSummary)[]> =>
  db
    .selectFrom('finding')
    .selectAll()
    .select(responseSummaryColumns)
    .where('engagementId', '=', engagementId)
    .orderBy('number')
    .orderBy('id')
    .execute()

export type EngagementDetailKind =
  | 'objective'
  | 'member'
  | 'slot'
  | 'peer'
  | 'step'
  | 'request'
  | 'meeting'
  | 'distribution'
  | 'hours'
  | 'report'
  | 'decision'

/**
 * A row from one of an engagement's small child tables, in a shape common to all of them. `kind` determines what the
 * columns mean, and unused columns are null.
 */
export type EngagementDetailRow = {
  kind: EngagementDetailKind
  id: string
  /**
   * The row's main text. Depending on `kind`: the objective, requested document, minutes, recipient, new status or
   * title of an approval request.
   */
  words: string | null
  /**
   * The row's secondary text. Depending on `kind`: the conclusion, team role, letter number, meeting type, reason for
   * ending a peer review, or status of an approval request.
   */
  more: string | null
  /** The id of the official or account concerned. For a report, that of its approval request, and for a document
   * request, that of its agency. */
  who: string | null
  whoName: string | null
  fromDay: string | null
  toDay: string | null
  /**
   * A numeric value whose meaning depends on `kind`: a sort position, person-days, minutes worked or a report version.
   */
  amount: number | null
  version: number | null
}

/**
 * Loads an engagement's objectives, team, schedule, peer reviewers, steps, document requests, meetings, distribution
 * list, hours, reports and approval requests in one query. Officials appear under the names they had on `doneOn`.
 */
export async function selectEngagementDetails(
  db: Reader,
  engagementId: string,
  doneOn: string | null,
  today: string,
): Promise<EngagementDetailRow[]> {
  const {rows} = await sql<
    EngagementDetailRow & Record<'title' | 'firstName' | 'surname' | 'renamedId', string | null>
  >`
    ${sql.join(
      unionBranches.map(({kind, from, columns}) => {
        const of = (name: ColumnName) => sql.raw(columns[name] ?? 'null')
        const counts = kind === 'slot' ? sql`and ${slotCounts(db, 'it', today)}` : sql``
        return sql`select ${sql.lit(kind)} as kind, it.id as id, ${sql.join(
          columnNames.map((name) => sql`${of(name)} as ${sql.ref(name)}`),
        )} from ${sql.raw(from)} where it.engagement_id = ${engagementId} ${counts}`
      }),
      sql` union all `,
    )}
    order by 2`.execute(db)
  const renamed = rows.flatMap(({renamedId}) => renamedId ?? [])
  const former = doneOn ? await loadFormerOfficialNames(db, renamed, doneOn) : null
  return rows.map(({title, firstName, surname, renamedId, whoName, ...row}) => ({
    ...row,
    whoName:
      firstName === null
        ? whoName
        : (former?.get(renamedId ?? '') ?? fullName({title: title ?? '', firstName, surname: surname ?? ''})),
  }))
}

const columnNames = [
  'words',
  'more',
  'who',
  'who_name',
  'title',
  'first_name',
  'surname',
  'renamed_id',
  'from_day',
  'to_day',
  'amount',
  'version',
] as const
type ColumnName = (typeof columnNames)[number]

const officialColumns = {
  who: 'it.official_id',
  title: 'o.title',
  first_name: 'o.first_name',
  surname: 'o.surname',
  renamed_id: "(select max(e.official_id) from official_entry e where e.official_id = o.id and e.kind = 'name')",
}
const withOfficial = (table: string) => `${table} it join official o on o.id = it.official_id`

const unionBranches: {kind: EngagementDetailKind; from: string; columns: Partial<Record<ColumnName, string>>}[] = [
  {
    kind: 'objective',
    from: 'engagement_objective it',
    columns: {words: 'it.objective', more: 'it.conclusion', amount: 'it.position', version: 'it.version'},
  },
  {
    kind: 'member',
    from: withOfficial('engagement_member'),
    columns: {
      ...officialColumns,
      words: 'it.reason',
      more: 'it.role',
      from_day: 'it.from_day',
      to_day: 'it.to_day',
      version: 'it.version',
    },
  },
  {
    kind: 'slot',
    from: withOfficial('engagement_slot'),
    columns: {
      ...officialColumns,
      from_day: 'it.from_day',
      to_day: 'it.to_day',
      amount: 'it.person_days',
      version: 'it.version',
    },
  },
  {
    kind: 'peer',
    from: 'engagement_peer it',
    columns: {
      words: 'it.office',
      more: 'it.reason',
      who: 'it.account_id',
      who_name: 'it.name',
      from_day: 'it.from_day',
      to_day: 'it.to_day',
      version: 'it.version',
    },
  },
  {
    kind: 'step',
    from: 'engagement_step it',
    columns: {words: 'it.state', more: 'it.note', who_name: 'it.recorded_by_name', from_day: 'it.on_day'},
  },
  {
    kind: 'request',
    from: 'document_request it',
    columns: {
      words: 'it.what',
      more: 'it.withdrawn_reason',
      who: 'it.agency_id',
      from_day: 'it.due_on',
      to_day: 'it.delivered_on',
      version: 'it.version',
    },
  },
  {
    kind: 'meeting',
    from: 'audit_meeting it',
    columns: {words: 'it.minutes', more: 'it.kind', from_day: 'it.held_on', version: 'it.version'},
  },
  {
    kind: 'distribution',
    from: 'distribution it',
    columns: {words: 'it.recipient', more: 'it.letter', who_name: 'it.paper', from_day: 'it.sent_on'},
  },
  {
    kind: 'hours',
    from: withOfficial('work_hours'),
    columns: {
      ...officialColumns,
      words: 'case when it.is_spread is null then it.what end',
      from_day: 'it.worked_on',
      amount: 'it.minutes',
    },
  },
  {
    kind: 'report',
    from: 'engagement_report it',
    columns: {words: 'it.state', more: 'it.rating', who: 'it.decision_id', amount: 'it.edition', version: 'it.version'},
  },
  {
    kind: 'decision',
    from: "(select *, subject_id as engagement_id from decision where subject = 'Engagement') it",
    columns: {words: 'it.title', more: 'it.state', from_day: 'it.proposed_on', to_day: 'it.closed_on'},
  },
]
