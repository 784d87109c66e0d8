import {sql} from 'kysely'
import {type Ability, inBatches, type Reader, visible, type Writer, withEvents} from '#core'
import {yearEndOf} from '#modules/personnel'
import {agencyColumnsOn, withAgency} from '../../agency.store.ts'
import type {AuditableTable, PlanItemTable} from '../../tables.ts'
import {lineageOf} from '../universe/auditable.ts'
import {eventOptions} from './annual-audit-plan.store.ts'

/** Their events are those of the plan, which an item knows by its edition. */
export const items = withEvents('planItem', {
  ...eventOptions,
  own: ['version'],
  as: {kind: 'auditKind', auditors: 'auditorId'},
  known: ['what'],
  lists: ['months', 'auditors'],
  unlogged: ['editionId', 'lineageId', 'position'],
})

export type PlanItemRow = PlanItemTable & {agencyName: string; agencyClosedOn: string | null; risk: number | null}

/** The items of an edition in order, each with its agency and the risk of what it audits. */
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

/** For each item of an edition, by its id, the item of the universe it was taken from. */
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
 * High-risk items of a year within the unit's remit that the edition does not contain, each with the reason, if one is
 * given.
 */
export async function leftOutOf(
  db: Reader,
  editionId: string,
  {unitId, year, highFrom}: {unitId: string; year: number; highFrom: number},
) {
  const rows = await db
    .selectFrom('auditable')
    .innerJoin('unit as agency', 'agency.id', 'auditable.agencyId')
    .leftJoin('unit as above', 'above.id', 'agency.parentId')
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
      'planOmission.reason',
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

/** Plans of any year that contain the same item, the latest first. */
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
