// Finds the engagement that came before another, to copy from.
import {sql} from 'kysely'
import type {Reader} from '#core'
import type {EngagementTable} from './tables.ts'

export type Earlier = Pick<EngagementTable, 'id' | 'title' | 'fiscalYear' | 'number'>

/** What there has to be to copy. */
type Having = 'auditProcedure' | 'matrixRow'

/** The latest of the unit's earlier engagements that were not cancelled, as a query that can be narrowed. */
export const earlierWith = (db: Reader, {unitId, fiscalYear, number}: EngagementTable, having: Having) =>
  db
    .selectFrom('engagement')
    .select(['engagement.id', 'engagement.title', 'engagement.fiscalYear', 'engagement.number'])
    .where('engagement.unitId', '=', unitId)
    .where('engagement.state', '<>', 'cancelled')
    .where((where) =>
      where.or([
        where('engagement.fiscalYear', '<', fiscalYear),
        where.and([where('engagement.fiscalYear', '=', fiscalYear), where('engagement.number', '<', number)]),
      ]),
    )
    .where(sql<boolean>`exists (select 1 from ${sql.table(having)} it where it.engagement_id = engagement.id)`)
    .orderBy('engagement.fiscalYear', 'desc')
    .orderBy('engagement.number', 'desc')
    .limit(sql.lit(1))

/** For the same item of the audit universe. That is copied from year to year, so it has the same name and agency. */
export async function ofSameThing(db: Reader, engagement: EngagementTable, having: Having) {
  const thing = await thingOf(db, engagement)
  if (!thing) return undefined
  return earlierWith(db, engagement, having)
    .where((where) =>
      where.exists(
        where
          .selectFrom('planItem')
          .innerJoin('auditable', 'auditable.id', 'planItem.auditableId')
          .select('planItem.id')
          .whereRef('planItem.lineageId', '=', 'engagement.planItemId')
          .where('auditable.unitId', '=', engagement.unitId)
          .where('auditable.sortKey', '=', thing.sortKey)
          .where('auditable.agencyId', '=', thing.agencyId)
          .where('auditable.name', '=', thing.name),
      ),
    )
    .executeTakeFirst()
}

async function thingOf(db: Reader, {planItemId}: EngagementTable) {
  if (planItemId === null) return undefined
  return db
    .selectFrom('planItem')
    .innerJoin('auditable', 'auditable.id', 'planItem.auditableId')
    .select(['auditable.sortKey', 'auditable.agencyId', 'auditable.name'])
    .where('planItem.lineageId', '=', planItemId)
    .orderBy('planItem.id', 'desc')
    .limit(sql.lit(1))
    .executeTakeFirst()
}
