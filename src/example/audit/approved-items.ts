import type {Tx} from '#core'
import {auditUnits} from '#modules/audit'
import {audits, things} from './things.ts'

/** The lineages of the items in a year's approved plan, by the position of the audited item. */
export async function approvedItemsOf(tx: Tx, year: number): Promise<Record<number, string>> {
  const [unit] = await auditUnits(tx.db)
  const rows = await tx.db
    .selectFrom('planItem')
    .innerJoin('planEdition', 'planEdition.id', 'planItem.editionId')
    .innerJoin('annualAuditPlan', 'annualAuditPlan.id', 'planEdition.planId')
    .select(['planItem.lineageId', 'planItem.what'])
    .where('annualAuditPlan.unitId', '=', unit?.id ?? '')
    .where('annualAuditPlan.fiscalYear', '=', year)
    .where('planEdition.state', '=', 'approved')
    .execute()
  const found = audits.map(({thing}) => [
    thing,
    rows.find(({what}) => what === `ตรวจสอบ${things[thing]?.name}`)?.lineageId ?? '',
  ])
  return Object.fromEntries(found) as Record<number, string>
}
