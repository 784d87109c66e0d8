// Loads the records from which impairments are derived, with one query for any number of auditors.

import {sql} from 'kysely'
import {type Reader, withEvents} from '#core'
import {selectRoleHolders} from '#services/accounts'
import type {Day} from '#thai'
import {slotCounts} from '../../planning/schedule/superseded.store.ts'
import {loadRoundAgencyIds} from '../agency/engagement-agency.store.ts'
import type {ImpairmentTable} from '../engagement/tables.ts'
import {type EngagementForImpairments, findImpairments, type Impairment, type ImpairmentRecords} from './impairment.ts'

export type {Impairment} from './impairment.ts'

/**
 * The impairment records. Their details go into the impairment's own history, which few users may read. The
 * engagement's history only mentions that an impairment exists.
 */
export const impairments = withEvents('impairment', {
  subject: 'Impairment',
  event: 'audit.impairment',
  as: {declaredOn: 'day', endedOn: 'toDay', disclosedOn: 'day', disclosureLetter: 'letter'},
  known: ['what'],
  // Left out of the audit trail: the ids of the engagement and the auditor, the impairment's source, and the reasons,
  // which the event itself records.
  unlogged: ['engagementId', 'officialId', 'kind', 'reference', 'endReason', 'withdrawnReason'],
})

/** Lists the declared and detected impairments of the given officials in an engagement, as of a date. */
export async function listImpairments(
  db: Reader,
  engagement: EngagementForImpairments,
  officialIds: readonly string[],
  today: Day,
): Promise<Impairment[]> {
  const [found = []] = await listImpairmentsPerEngagement(db, [engagement], officialIds, today)
  return found
}

/** Lists the officials' impairments for each of several engagements, in the order given, with one query. */
export async function listImpairmentsPerEngagement(
  db: Reader,
  engagements: readonly EngagementForImpairments[],
  officialIds: readonly string[],
  today: Day,
): Promise<Impairment[][]> {
  const records = await loadImpairmentRecords(db, engagements, officialIds, today)
  return engagements.map((engagement) => findImpairments(records(engagement), engagement, today))
}

/**
 * Loads the records, such as past postings, that can impair these auditors' independence. Returns a function that
 * selects the records for one engagement. Callers can then check many dates without further queries.
 */
export async function loadImpairmentRecords(
  db: Reader,
  engagements: readonly EngagementForImpairments[],
  officialIds: readonly string[],
  today: Day,
): Promise<(engagement: EngagementForImpairments) => ImpairmentRecords> {
  const isNeeded = officialIds.length > 0 && engagements.length > 0
  const rounds = isNeeded ? await loadRoundAgencyIds(db) : undefined
  const agenciesOf = ({id, agencyId, agencyIds}: EngagementForImpairments) => agencyIds ?? rounds?.get(id) ?? [agencyId]
  const perAgency = engagements.flatMap((each) => agenciesOf(each).map((agencyId) => ({...each, agencyId})))
  const found = isNeeded ? await selectSourceRows(db, perAgency, officialIds, today) : []
  return (engagement) => ({...groupSourceRows(found, engagement), agencyIds: agenciesOf(engagement)})
}

function groupSourceRows(found: readonly SourceRow[], engagement: EngagementForImpairments): ImpairmentRecords {
  const of = (kind: Kind) => found.filter((each) => each.kind === kind)
  return {
    postings: of('posting').map(({officialId, reference, what, note, fromDay}) => ({
      officialId,
      unitId: reference,
      unitName: note ?? '',
      positionTitle: what,
      validFrom: fromDay,
    })),
    units: of('unit').map(({reference, what, note, other, fromDay}) => ({
      unitId: reference,
      parentId: what,
      reportsToId: note,
      mergedIntoId: other,
      validFrom: fromDay,
    })),
    duties: of('duty').map(({officialId, reference, what, note, other, fromDay, toDay}) => ({
      id: reference,
      officialId,
      what: what ?? '',
      kind: note ?? '',
      agencyId: other,
      fromDay: fromDay ?? '',
      toDay,
    })),
    kin: of('kin').map(({officialId, reference, note, toDay}) => ({
      id: reference,
      officialId,
      agencyId: note ?? '',
      endedOn: toDay,
    })),
    advised: of('advised').map(({officialId, reference, what, note, fromDay, toDay}) => ({
      officialId,
      engagementId: reference,
      title: what ?? '',
      agencyId: note ?? '',
      fromDay: fromDay ?? '',
      toDay,
    })),
    firstSlot: of('slot').find(({reference}) => reference === engagement.id)?.fromDay ?? null,
    chiefs: of('chief').map(({officialId}) => officialId),
    rows: of('impairment')
      .filter(({engagementId}) => engagementId === engagement.id)
      .map((row) => toImpairmentRow(row, engagement.id))
      .sort((a, b) => (a.id < b.id ? -1 : 1)),
  }
}

type Kind = 'impairment' | 'posting' | 'unit' | 'duty' | 'kin' | 'advised' | 'slot' | 'chief'

/** A row of the combined query for impairment source records. Columns that its `kind` does not use are null. */
type SourceRow = {
  kind: Kind
  officialId: string
  reference: string
  what: string | null
  note: string | null
  other: string | null
  fromDay: Day | null
  toDay: Day | null
} & {[own in ImpairmentColumn]: ImpairmentTable[own] | null}

/**
 * One query reads possible threats to an auditor's objectivity from several tables at once. These columns have values
 * only in rows from the `impairment` table, and are null in all others.
 */
const impairmentColumns = [
  'engagementId',
  'endReason',
  'disclosedOn',
  'disclosureLetter',
  'safeguard',
  'version',
  'recordedAt',
  'recordedByName',
] as const satisfies (keyof ImpairmentTable)[]
type ImpairmentColumn = (typeof impairmentColumns)[number]

const impairmentColumnsSql = sql.join(
  impairmentColumns.map((column) => sql`${sql.ref(`it.${column}`)} as ${sql.ref(column)}`),
)
const nullColumnsSql = sql.join(impairmentColumns.map(() => sql.lit(null)))

const toImpairmentRow = (row: SourceRow, engagementId: string): ImpairmentTable => ({
  id: row.other ?? '',
  engagementId,
  officialId: row.officialId,
  kind: row.note as ImpairmentTable['kind'],
  reference: row.reference,
  what: row.what ?? '',
  declaredOn: row.fromDay ?? '',
  endedOn: row.toDay,
  endReason: row.endReason,
  disclosedOn: row.disclosedOn,
  disclosureLetter: row.disclosureLetter,
  safeguard: row.safeguard,
  withdrawnReason: null,
  version: row.version ?? 0,
  recordedAt: row.recordedAt ?? '',
  recordedByName: row.recordedByName ?? '',
})

async function selectSourceRows(
  db: Reader,
  engagements: readonly EngagementForImpairments[],
  officialIds: readonly string[],
  today: Day,
): Promise<SourceRow[]> {
  const all = (column: 'id' | 'agencyId' | 'unitId') => sql.join([...new Set(engagements.map((each) => each[column]))])
  const officials = sql.join(officialIds)
  const {rows} = await sql<SourceRow>`
    with recursive concerned (unit_id) as (
      select unit.id from unit where unit.id in (${all('agencyId')})
      union
      select unit_state.unit_id from concerned
      join unit_state on unit_state.parent_id = concerned.unit_id or unit_state.reports_to_id = concerned.unit_id
        or unit_state.merged_into_id = concerned.unit_id
      where unit_state.superseded_at is null and unit_state.unit_id not in (${all('unitId')})
    )
    select 'impairment' as kind, it.official_id as official_id, it.reference as reference, it.what as what,
      it.kind as note, it.id as other, it.declared_on as from_day, it.ended_on as to_day, ${impairmentColumnsSql}
    from impairment it where it.engagement_id in (${all('id')}) and it.official_id in (${officials})
      and it.withdrawn_reason is null
    union all
    select 'posting', it.official_id, it.unit_id, it.position_title, unit.name, null, it.valid_from, null, ${nullColumnsSql}
    from official_posting it join unit on unit.id = it.unit_id
    where it.official_id in (${officials}) and it.superseded_at is null
    union all
    select 'unit', null, it.unit_id, it.parent_id, it.reports_to_id, it.merged_into_id, it.valid_from, null, ${nullColumnsSql}
    from unit_state it join concerned on concerned.unit_id = it.unit_id where it.superseded_at is null
    union all
    select 'duty', it.official_id, it.id, it.what, it.kind, it.agency_id, it.from_day, it.to_day, ${nullColumnsSql}
    from auditor_duty it where it.official_id in (${officials})
    union all
    select 'kin', it.official_id, it.id, null, it.agency_id, null, null, it.ended_on, ${nullColumnsSql}
    from auditor_kin it where it.official_id in (${officials}) and it.withdrawn_reason is null
    union all
    select 'advised', it.official_id, given.id, given.title, given.agency_id, null, it.from_day,
      coalesce(it.to_day, given.closed_on), ${nullColumnsSql}
    from engagement_member it join engagement given on given.id = it.engagement_id
    where it.official_id in (${officials}) and given.kind = 'consulting' and given.state <> 'cancelled'
    union all
    select 'slot', null, it.engagement_id, null, null, null, min(it.from_day), null, ${nullColumnsSql}
    from engagement_slot it where it.engagement_id in (${all('id')}) and ${slotCounts(db, 'it', today)}
    group by it.engagement_id
    union all
    select 'chief', it.official_id, it.id, null, null, null, null, null, ${nullColumnsSql}
    from account it
    where it.official_id in (${officials}) and it.id in ${selectRoleHolders(db, ['chief-auditor'], today)}`.execute(db)
  return rows
}

export const impairmentById = (db: Reader, engagementId: string, id: string): Promise<ImpairmentTable | undefined> =>
  db
    .selectFrom('impairment')
    .selectAll()
    .where('id', '=', id)
    .where('engagementId', '=', engagementId)
    .where('withdrawnReason', 'is', null)
    .executeTakeFirst()
