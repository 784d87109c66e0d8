import {sql} from 'kysely'
import {type Reader, withEvents} from '#core'
import {selectAgencyColumnsAsOf, withAgencyName} from '../../agency.store.ts'
import type {AuditableTable, LongTermAuditPlanTable, LongTermItemTable} from '../../tables.ts'
import {listYearAuditables} from '../universe/auditable.store.ts'
import {auditableLineageId, removeWhitespace} from '../universe/auditable.ts'
import {longTermPlanEventOptions} from './long-term-audit-plan.store.ts'

export const longTermPlanItems = withEvents('longTermItem', {
  ...longTermPlanEventOptions,
  of: 'planId',
  own: ['version'],
  as: {agencyId: 'unitId', kind: 'auditKind'},
  known: ['what'],
  lists: ['years'],
  unlogged: ['position'],
})

export type LongTermItem = LongTermItemTable & {agencyName: string; agencyClosedOn: string | null}

/** The items of a plan, in order. */
export async function listLongTermItems(db: Reader, planId: string): Promise<LongTermItem[]> {
  const rows = await db
    .selectFrom('longTermItem')
    .innerJoin('unit as agency', 'agency.id', 'longTermItem.agencyId')
    .leftJoin('unit as above', 'above.id', 'agency.parentId')
    .innerJoin('longTermAuditPlan as plan', 'plan.id', 'longTermItem.planId')
    .selectAll('longTermItem')
    .select(selectAgencyColumnsAsOf(sql.ref('plan.approvedOn')))
    .where('longTermItem.planId', '=', planId)
    .orderBy('longTermItem.position')
    .orderBy('longTermItem.id')
    .execute()
  return rows.map(withAgencyName)
}

/**
 * Lists the auditable areas for a long-term plan: those of the unit's latest audit universe, and those of earlier years
 * that the items refer to.
 */
export async function listLongTermPlanAreas(
  db: Reader,
  {unitId}: LongTermAuditPlanTable,
  items: readonly LongTermItemTable[],
): Promise<AuditableTable[]> {
  const ofUnit = db.selectFrom('auditable').where('unitId', '=', unitId)
  const {year} = await ofUnit.select(({fn}) => fn.max('fiscalYear').as('year')).executeTakeFirstOrThrow()
  const named = items.flatMap(({auditableId}) => auditableId ?? [])
  const latest = await listYearAuditables(db, unitId, year ?? 0)
  if (named.length === 0) return latest
  return [...latest, ...(await ofUnit.selectAll().where('id', 'in', named).where('fiscalYear', '<', year).execute())]
}

/**
 * Finds the latest version of the auditable area that an item refers to. An item without such a reference is matched by
 * agency and name.
 */
export function findLongTermItemArea(
  item: LongTermItemTable,
  auditables: readonly AuditableTable[],
): AuditableTable | undefined {
  const named = auditables.find(({id}) => id === item.auditableId)
  if (named) return auditables.find((auditable) => auditableLineageId(auditable) === auditableLineageId(named))
  return auditables.find(
    ({agencyId, name}) => agencyId === item.agencyId && removeWhitespace(name) === removeWhitespace(item.what),
  )
}
