// Finds earlier engagements whose content can be copied into a new engagement.
import {type ExpressionBuilder, sql} from 'kysely'
import {type Ability, type Database, type Reader, visible} from '#core'
import type {EngagementTable} from './tables.ts'

export type EarlierEngagement = Pick<EngagementTable, 'id' | 'title' | 'fiscalYear' | 'number'>

/**
 * The tables whose rows can be copied from an earlier audit engagement: its audit procedures, and its risk and control
 * matrix.
 */
type CopyableTable = 'auditProcedure' | 'matrixRow'

/** What an audit is compared by. A plan item has these before its engagement is opened. */
export type ComparedAudit = Pick<
  EngagementTable,
  'unitId' | 'fiscalYear' | 'number' | 'planItemId' | 'agencyId' | 'title'
>

/** The unit's earlier engagements that were not cancelled, the latest first. */
const earlierThan = (db: Reader, {unitId, fiscalYear, number}: ComparedAudit) =>
  db
    .selectFrom('engagement')
    .where('engagement.unitId', '=', unitId)
    .where('engagement.state', '<>', 'cancelled')
    .where((where) =>
      where.or([
        where('engagement.fiscalYear', '<', fiscalYear),
        where.and([where('engagement.fiscalYear', '=', fiscalYear), where('engagement.number', '<', number)]),
      ]),
    )
    .orderBy('engagement.fiscalYear', 'desc')
    .orderBy('engagement.number', 'desc')

/**
 * Builds a query for the unit's latest earlier engagement that has rows in the table `having`. Callers can add
 * conditions.
 */
export const earlierEngagementQuery = (db: Reader, engagement: EngagementTable, having: CopyableTable) =>
  earlierThan(db, engagement)
    .select(['engagement.id', 'engagement.title', 'engagement.fiscalYear', 'engagement.number'])
    .where(sql<boolean>`exists (select 1 from ${sql.table(having)} it where it.engagement_id = engagement.id)`)
    .limit(sql.lit(1))

/**
 * Builds an SQL condition for engagements that audit the same thing as this one. They match if they have the same title
 * and agency, or are planned for or linked to the same auditable area. Two areas are the same if one was copied from
 * the other for a new year, or if their name and agency match.
 */
export function buildSameAuditSubjectCondition(db: Reader, {unitId, planItemId, agencyId, title}: ComparedAudit) {
  const auditableAreas = db
    .selectFrom('planItem')
    .innerJoin('auditable as own', 'own.id', 'planItem.auditableId')
    .innerJoin('auditable as same', (join) => join.on('same.unitId', '=', unitId))
    .select('same.id')
    .where('planItem.lineageId', '=', planItemId ?? '')
    .where(sql<boolean>`(coalesce(same.origin_id, same.id) = coalesce(own.origin_id, own.id)
      or (same.agency_id = own.agency_id and same.name = own.name))`)
  const planned = db.selectFrom('planItem').select('lineageId').where('auditableId', 'in', auditableAreas)
  const linked = db.selectFrom('auditTie').select('engagementId').where('auditableId', 'in', auditableAreas)
  return (where: ExpressionBuilder<Database, 'engagement'>) =>
    where.or([
      where('engagement.planItemId', 'in', planned),
      where('engagement.id', 'in', linked),
      where.and({'engagement.agencyId': agencyId, 'engagement.title': title}),
    ])
}

export const findEarlierAuditOfSubject = (db: Reader, engagement: EngagementTable, having: CopyableTable) =>
  earlierEngagementQuery(db, engagement, having)
    .where(buildSameAuditSubjectCondition(db, engagement))
    .executeTakeFirst()

/** The reported audits of the same subject that the reader may read, the latest first. */
export const listEarlierAuditsOfSubject = (db: Reader, ability: Ability, engagement: ComparedAudit) =>
  earlierThan(db, engagement)
    .selectAll('engagement')
    .where(buildSameAuditSubjectCondition(db, engagement))
    .where('engagement.kind', '<>', 'consulting')
    .where('engagement.reportSubmittedOn', 'is not', null)
    .where('engagement.destroyedOn', 'is', null)
    .where(visible(ability, 'read', 'Engagement', 'engagement'))
    .execute()
