import {sql} from 'kysely'
import {type Ability, inBatches, type Reader, visible, type Writer, withEvents} from '#core'
import {pluckIds} from '#lib'
import {fiscalYearEndSql} from '#modules/personnel'
import type {Day} from '#thai'
import {agenciesById} from '../../agencies.ts'
import {loadAgencyNamesAsOf, selectAgencyColumnsAsOf, withAgencyName} from '../../agency.store.ts'
import type {AuditableTable, PlanItemTable} from '../../tables.ts'
import {auditableLineageId} from '../universe/auditable.ts'
import {annualPlanEventOptions} from './annual-audit-plan.store.ts'
import {listPlanItemAgencyIds} from './annual-audit-plan.ts'
import {roundCoversArea} from './round-coverage.ts'

/**
 * The items of annual plan editions. Their events are recorded on the plan, to which an item is linked through its
 * edition.
 */
export const annualPlanItems = withEvents('planItem', {
  ...annualPlanEventOptions,
  own: ['version'],
  as: {kind: 'auditKind', auditors: 'auditorId'},
  known: ['what'],
  lists: ['months', 'auditors', 'otherAgencyIds'],
  unlogged: ['editionId', 'lineageId', 'position'],
})

/** `agencies` lists all agencies of the item, beginning with its own. */
export type PlanItemRow = PlanItemTable & {
  agencies: {agencyId: string; agencyName: string}[]
  agencyName: string
  agencyClosedOn: string | null
  risk: number | null
}

/** Lists an edition's items in order, each with its agency and the risk score of its auditable area. */
export async function listPlanEditionItems(db: Reader, editionId: string): Promise<PlanItemRow[]> {
  const namesOn = sql<Day>`coalesce(edition.earlier_on, edition.approved_on, ${fiscalYearEndSql('plan.fiscalYear')})`
  const rows = await db
    .selectFrom('planItem')
    .innerJoin('unit as agency', 'agency.id', 'planItem.agencyId')
    .leftJoin('unit as above', 'above.id', 'agency.parentId')
    .leftJoin('auditable', 'auditable.id', 'planItem.auditableId')
    .innerJoin('planEdition as edition', 'edition.id', 'planItem.editionId')
    .innerJoin('annualAuditPlan as plan', 'plan.id', 'edition.planId')
    .selectAll('planItem')
    .select('auditable.risk')
    .select([...selectAgencyColumnsAsOf(namesOn), namesOn.as('namesOn')])
    .where('planItem.editionId', '=', editionId)
    .orderBy('planItem.position')
    .orderBy('planItem.id')
    .execute()
  const names = await loadAgencyNamesAsOf(
    db,
    rows.flatMap((row) => listPlanItemAgencyIds(row).slice(1)),
    rows[0]?.namesOn ?? '',
  )
  return rows.map(withAgencyName).map(({namesOn: _, ...row}) => ({
    ...row,
    agencies: listPlanItemAgencyIds(row).map((agencyId, at) => ({
      agencyId,
      agencyName: at === 0 ? row.agencyName : (names.get(agencyId) ?? ''),
    })),
  }))
}

/** Loads the auditable area of each item of an edition, keyed by item ID. */
export async function loadPlanItemAreas(db: Reader, editionId: string) {
  const rows = await db
    .selectFrom('planItem')
    .innerJoin('auditable', 'auditable.id', 'planItem.auditableId')
    .select('planItem.id as itemId')
    .select(['auditable.id', 'auditable.copiedFrom', 'auditable.agencyId', 'auditable.kind', 'auditable.name'])
    .where('planItem.editionId', '=', editionId)
    .execute()
  return new Map(rows.map(({itemId, ...area}) => [itemId, area]))
}

export const listPlanOmissions = (db: Reader, editionId: string) =>
  db.selectFrom('planOmission').selectAll().where('editionId', '=', editionId).execute()

export async function insertPlanOmissions(
  db: Writer,
  rows: {editionId: string; auditableId: string; reason: string}[],
): Promise<void> {
  await inBatches(rows, async (some) => void (await db.insertInto('planOmission').values(some).execute()))
}

export const deletePlanOmission = (db: Writer, editionId: string, auditableId: string) =>
  db.deleteFrom('planOmission').where('editionId', '=', editionId).where('auditableId', '=', auditableId).execute()

/**
 * A correlated subquery for the reason that a plan edition gives for dropping an unfinished audit of an area. The outer
 * query must supply the edition as `plan_edition` and the area as `auditable`. Yields null if no such audit is dropped.
 */
export const auditDropReasonSql = sql<string | null>`(select min(plan_drop.reason) from plan_drop
  join plan_item as old_item on old_item.lineage_id = plan_drop.lineage_id
  join plan_edition as old_edition on old_edition.id = old_item.edition_id and old_edition.state = 'approved'
  left join auditable as old_thing on old_thing.id = old_item.auditable_id
  where plan_drop.edition_id = plan_edition.id
  and (coalesce(old_thing.origin_id, old_thing.id) = auditable.origin_id or (old_item.agency_id = auditable.agency_id
    and replace(coalesce(old_thing.name, old_item.what), ' ', '') = replace(auditable.name, ' ', ''))))`

/** Selects the plan items with several agencies. `name` is that of the item's area, or else the item's own. */
const listRoundItems = (db: Reader) =>
  db
    .selectFrom('planItem')
    .leftJoin('auditable', 'auditable.id', 'planItem.auditableId')
    .select([
      'planItem.agencyId',
      'planItem.otherAgencyIds',
      ({fn}) => fn.coalesce('auditable.name', 'planItem.what').as('name'),
    ])
    .where('planItem.otherAgencyIds', 'is not', null)

/** Lists the year's high-risk areas within the unit's remit that the edition omits, each with its reason, if any. */
export async function listOmittedHighRisks(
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
      sql<string | null>`coalesce(plan_omission.reason, ${auditDropReasonSql})`.as('reason'),
      ...selectAgencyColumnsAsOf(fiscalYearEndSql('auditable.fiscalYear')),
    ])
    .where('auditable.unitId', '=', unitId)
    .where('auditable.fiscalYear', '=', year)
    .where('auditable.withinRemit', '=', 1)
    .where('auditable.risk', '>=', highFrom)
    .where('planItem.id', 'is', null)
    .orderBy('auditable.risk', 'desc')
    .orderBy('auditable.id')
    .execute()
  const rounds = rows.length > 0 ? await listRoundItems(db).where('planItem.editionId', '=', editionId).execute() : []
  const known = await agenciesById(db)
  return rows.map(withAgencyName).filter((area) => !rounds.some((item) => roundCoversArea(known, item, area)))
}

export type OmittedHighRiskArea = Awaited<ReturnType<typeof listOmittedHighRisks>>[number]

/** Lists the plans of any year that contain an audit of this area, latest first. */
export async function listPlansAuditingArea(db: Reader, ability: Ability, area: AuditableTable) {
  const known = await agenciesById(db)
  const rounds = await listRoundItems(db).select('planItem.id').execute()
  const roundIds = pluckIds(rounds.filter((item) => roundCoversArea(known, item, area)))
  return db
    .selectFrom('planItem')
    .leftJoin('auditable', 'auditable.id', 'planItem.auditableId')
    .innerJoin('planEdition', 'planEdition.id', 'planItem.editionId')
    .innerJoin('annualAuditPlan', 'annualAuditPlan.id', 'planEdition.planId')
    .select(['planEdition.planId', 'annualAuditPlan.fiscalYear', 'planItem.what'])
    .distinct()
    .where('annualAuditPlan.unitId', '=', area.unitId)
    .where((where) =>
      where.or([
        where('auditable.id', '=', auditableLineageId(area)),
        where('auditable.originId', '=', auditableLineageId(area)),
        where.and({'auditable.agencyId': area.agencyId, 'auditable.name': area.name}),
        where('planItem.id', 'in', ['', ...roundIds]),
      ]),
    )
    .where(visible(ability, 'read', 'AnnualAuditPlan', 'annualAuditPlan'))
    .orderBy('annualAuditPlan.fiscalYear', 'desc')
    .execute()
}

export async function listApprovedPlanItems(db: Reader, unitId: string, year: number) {
  const edition = await db
    .selectFrom('planEdition')
    .innerJoin('annualAuditPlan', 'annualAuditPlan.id', 'planEdition.planId')
    .select('planEdition.id')
    .where('annualAuditPlan.unitId', '=', unitId)
    .where('annualAuditPlan.fiscalYear', '=', year)
    .where('planEdition.state', '=', 'approved')
    .executeTakeFirst()
  return edition ? listPlanEditionItems(db, edition.id) : []
}
