import {sql} from 'kysely'
import {cached, type Reader, withEvents} from '#core'
import type {Day} from '#thai'
import {engagementAgencyColumns, loadAgencyNamesAsOf, withAgencyName} from '../../agency.store.ts'
import {type EngagementAgency, formatAgenciesBriefly, isAgencyAudited, joinAgencyNames} from './engagement-agency.ts'

export const engagementAgencies = withEvents('engagementAgency', {
  subject: 'Engagement',
  of: 'engagementId',
  event: 'audit.engagement',
  own: ['version'],
  known: ['agencyId'],
  // The event's type and reason say the rest.
  unlogged: ['position', 'isAudited', 'withdrawnOn', 'withdrawnReason'],
})

/**
 * Joins each agency's row, as `part`, with its engagement, its unit and the distribution entry of its notice. The first
 * agency's notice is the engagement's own.
 */
export const selectEngagementAgencies = (db: Reader) =>
  db
    .selectFrom('engagementAgency as part')
    .innerJoin('engagement', 'engagement.id', 'part.engagementId')
    .innerJoin('unit as agency', 'agency.id', 'part.agencyId')
    .leftJoin('unit as above', 'above.id', 'agency.parentId')
    .leftJoin('distribution as notice', (join) =>
      join.on('notice.id', '=', ({selectFrom}) =>
        selectFrom('distribution')
          .select(({fn}) => fn.min('distribution.id').as('id'))
          .whereRef('distribution.engagementId', '=', 'part.engagementId')
          .whereRef('distribution.letterId', '=', 'part.id')
          .where('distribution.paper', '=', 'notice'),
      ),
    )
    .select([
      sql<string | null>`case when part.id = engagement.id then engagement.notified_on else notice.sent_on end`.as(
        'notifiedOn',
      ),
      sql<string | null>`case when part.id = engagement.id then engagement.notice_letter else notice.letter end`.as(
        'noticeLetter',
      ),
    ])

/** The SQL condition that the agency of the row `part` has received a letter or a finding of its `engagement`. */
export const isAgencyInformedSql = sql<boolean>`(part.is_audited = 0
  or (part.id = engagement.id and engagement.notified_on is not null)
  or exists (select 1 from distribution where distribution.engagement_id = part.engagement_id and distribution.letter_id = part.id))`

/** Lists all agencies of an engagement in order, including those that are withdrawn or only received findings. */
export const listEngagementAgencies = cached(async (db: Reader, engagementId: string): Promise<EngagementAgency[]> => {
  const rows = await selectEngagementAgencies(db)
    .selectAll('part')
    .select(engagementAgencyColumns)
    .where('part.engagementId', '=', engagementId)
    .orderBy('part.position')
    .execute()
  return rows.map(withAgencyName)
})

export const listAuditedAgencies = async (db: Reader, engagementId: string): Promise<EngagementAgency[]> =>
  (await listEngagementAgencies(db, engagementId)).filter(isAgencyAudited)

export async function findEngagementAgency(db: Reader, id: string): Promise<EngagementAgency | undefined> {
  const row = await db.selectFrom('engagementAgency').select('engagementId').where('id', '=', id).executeTakeFirst()
  return row && (await listEngagementAgencies(db, row.engagementId)).find((each) => each.id === id)
}

/** Maps each round to the IDs of its audited agencies in order. */
export const loadRoundAgencyIds = cached(async (db: Reader): Promise<ReadonlyMap<string, string[]>> => {
  const audited = db.selectFrom('engagementAgency').where('isAudited', '=', 1).where('withdrawnOn', 'is', null)
  const rows = await audited
    .select(['engagementId', 'agencyId'])
    .where(
      'engagementId',
      'in',
      db.selectFrom('engagementAgency').select('engagementId').where('isAudited', '=', 1).where('position', '>', 0),
    )
    .orderBy('position')
    .execute()
  return new Map(
    [...Map.groupBy(rows, ({engagementId}) => engagementId)].map(([id, own]) => [
      id,
      own.map(({agencyId}) => agencyId),
    ]),
  )
})

/** Returns a function that adds the number of an engagement's further agencies to the name of its first. */
export async function loadBriefAgencyFormatter(db: Reader) {
  const rounds = await loadRoundAgencyIds(db)
  return (engagementId: string, name: string) =>
    formatAgenciesBriefly(name, (rounds.get(engagementId)?.length ?? 1) - 1)
}

/**
 * Sets an engagement's `agencyName` to the names of all audited agencies, for a Thai document. With `day`, they are the
 * names of that date, such as that of a signature.
 */
export async function withAgencyNamesAsOf<Row extends {id: string; agencyName: string}>(
  db: Reader,
  row: Row,
  day: Day | null = null,
): Promise<Row> {
  const agencies = await listAuditedAgencies(db, row.id)
  const names = day
    ? await loadAgencyNamesAsOf(
        db,
        agencies.map(({agencyId}) => agencyId),
        day,
      )
    : undefined
  return {
    ...row,
    agencyName: joinAgencyNames(agencies.map((it) => ({agencyName: names?.get(it.agencyId) ?? it.agencyName}))),
  }
}
