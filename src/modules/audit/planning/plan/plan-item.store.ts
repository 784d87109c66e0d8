import {sql} from 'kysely'
import {type Ability, inBatches, type Reader, visible, type Writer, withEvents} from '#core'
import {yearEndOf} from '#modules/personnel'
import {agencyColumnsOn, withAgency} from '../../agency.store.ts'
import type {AuditableTable, PlanItemTable} from '../../tables.ts'
import {lineageOf} from '../universe/auditable.ts'
import {eventOptions} from './annual-audit-plan.store.ts'

/**
 * The items of annual plan editions. Their events are recorded on the plan, to which an item is linked through its
 * edition.
 */
export const items = withEvents('planItem', {
  ...eventOptions,
  own: ['version'],
  as: {kind: 'auditKind', auditors: 'auditorId'},
  known: ['what'],
  lists: ['months', 'auditors'],
  unlogged: ['editionId', 'lineageId', 'position'],
})

export type PlanItemRow = PlanItemTable & {agencyName: string; agencyClosedOn: string | null; risk: number | null}

/** Lists an edition's items in order, each with its agency and the risk score of its auditable area. */
export async function itemsOf(db: Reader, editionId: string): Promise<PlanItemRow[]> {
  const rows = await db
    .selectFrom('planItem')
    .innerJoin('unit as agency', 'agency.id', 'planItem.agencyId')
    .leftJoin('unit as above', 'above.id', 'agency.parentId')
    .leftJoin('auditable', 'auditable.id', 'planItem.auditableId')
    .innerJoin('planEdition as edition', 'edition.id', 'planItem.editionId')
    .innerJoin('annualAuditPlan as plan', 'plan.id', 'edition.planId')
    .selectAll('planItem')
    .select('auditable.risk')
    .select(agencyColumnsOn(sql`coalesce(edition.earlier_on, edition.approved_on, ${yearEndOf('plan.fiscalYear')})`))
    .where('planItem.editionId', '=', editionId)
    .orderBy('planItem.position')
    .orderBy('planItem.id')
    .execute()
  return rows.map(withAgency)
}

/** Loads the auditable area of each item of an edition, keyed by item ID. */
export async function thingsOfItems(db: Reader, editionId: string) {
  const rows = await db
    .selectFrom('planItem')
    .innerJoin('auditable', 'auditable.id', 'planItem.auditableId')
    .select('planItem.id as itemId')
    .select(['auditable.id', 'auditable.copiedFrom', 'auditable.agencyId', 'auditable.kind', 'auditable.name'])
    .where('planItem.editionId', '=', editionId)
    .execute()
  return new Map(rows.map(({itemId, ...thing}) => [itemId, thing]))
}

export const omissionsOf = (db: Reader, editionId: string) =>
  db.selectFrom('planOmission').selectAll().where('editionId', '=', editionId).execute()

export async function insertOmissions(
  db: Writer,
  rows: {editionId: string; auditableId: string; reason: string}[],
): Promise<void> {
  await inBatches(rows, async (some) => void (await db.insertInto('planOmission').values(some).execute()))
}

export const deleteOmission = (db: Writer, editionId: string, auditableId: string) =>
  db.deleteFrom('planOmission').where('editionId', '=', editionId).where('auditableId', '=', auditableId).execute()

/**
 * A correlated subquery for the reason why `plan_edition` drops an unfinished audit of the area `auditable`. Null if no
 * such audit is dropped.
 */
export const dropReason = sql<string | null>`(select min(plan_drop.reason) from plan_drop
  join plan_item as old_item on old_item.lineage_id = plan_drop.lineage_id
  join plan_edition as old_edition on old_edition.id = old_item.edition_id and old_edition.state = 'approved'
  left join auditable as old_thing on old_thing.id = old_item.auditable_id
  where plan_drop.edition_id = plan_edition.id
  and (coalesce(old_thing.origin_id, old_thing.id) = auditable.origin_id or (old_item.agency_id = auditable.agency_id
    and replace(coalesce(old_thing.name, old_item.what), ' ', '') = replace(auditable.name, ' ', ''))))`

/** Lists the year's high-risk areas within the unit's remit that the edition omits, each with its reason, if any. */
export async function leftOutOf(
  db: Reader,
  editionId: string,
  {unitId, year, highFrom}: {unitId: string; year: number; highFrom: number},
) {
  const rows = await db
    .selectFrom('auditable')
    .innerJoin('unit as agency', 'agency.id', 'auditable.agencyId')
    .leftJoin('unit as above', 'above.id', 'agency.parentId')
    .innerJoin('planEdition', (join) => join.on('planEdition.id', '=', editionId))
    .leftJoin('planItem', (join) =>
      join.onRef('planItem.auditableId', '=', 'auditable.id').on('planItem.editionId', '=', editionId),
    )
    .leftJoin('planOmission', (join) =>
      join.onRef('planOmission.auditableId', '=', 'auditable.id').on('planOmission.editionId', '=', editionId),
    )
    .select([
      'auditable.id',
      'auditable.name',
      'auditable.agencyId',
      'auditable.risk',
      sql<string | null>`coalesce(plan_omission.reason, ${dropReason})`.as('reason'),
      ...agencyColumnsOn(yearEndOf('auditable.fiscalYear')),
    ])
    .where('auditable.unitId', '=', unitId)
    .where('auditable.fiscalYear', '=', year)
    .where('auditable.withinRemit', '=', 1)
    .where('auditable.risk', '>=', highFrom)
    .where('planItem.id', 'is', null)
    .orderBy('auditable.risk', 'desc')
    .orderBy('auditable.id')
    .execute()
  return rows.map(withAgency)
}

export type LeftOut = Awaited<ReturnType<typeof leftOutOf>>[number]

/** Lists the plans of any year that contain an audit of this area, latest first. */
export const plansWith = (db: Reader, ability: Ability, thing: AuditableTable) =>
  db
    .selectFrom('planItem')
    .innerJoin('auditable', 'auditable.id', 'planItem.auditableId')
    .innerJoin('planEdition', 'planEdition.id', 'planItem.editionId')
    .innerJoin('annualAuditPlan', 'annualAuditPlan.id', 'planEdition.planId')
    .select(['planEdition.planId', 'annualAuditPlan.fiscalYear', 'planItem.what'])
    .distinct()
    .where('auditable.unitId', '=', thing.unitId)
    .where((where) =>
      where.or([
        where('auditable.id', '=', lineageOf(thing)),
        where('auditable.originId', '=', lineageOf(thing)),
        where.and({'auditable.agencyId': thing.agencyId, 'auditable.name': thing.name}),
      ]),
    )
    .where(visible(ability, 'read', 'AnnualAuditPlan', 'annualAuditPlan'))
    .orderBy('annualAuditPlan.fiscalYear', 'desc')
    .execute()

export async function itemsInForce(db: Reader, unitId: string, year: number) {
  const edition = await db
    .selectFrom('planEdition')
    .innerJoin('annualAuditPlan', 'annualAuditPlan.id', 'planEdition.planId')
    .select('planEdition.id')
    .where('annualAuditPlan.unitId', '=', unitId)
    .where('annualAuditPlan.fiscalYear', '=', year)
    .where('planEdition.state', '=', 'approved')
    .executeTakeFirst()
  return edition ? itemsOf(db, edition.id) : []
}
