import {sql} from 'kysely'
import {type Ability, entity, type Reader, visible, type Writer} from '#core'
import {fiscalYearEndSql} from '#modules/personnel'
import {selectAgencyColumnsAsOf, withAgencyName} from '../../agency.store.ts'
import type {AuditableTable} from '../../tables.ts'
import {auditableLineageId, auditablePath} from './auditable.ts'

/** The auditable areas. Code that adds, changes or removes an area must also update the counts of its year. */
export const auditables = entity('auditable', {
  subject: 'Auditable',
  event: 'audit.auditable',
  name: 'name',
  // `table` is omitted, because not every row has its own event in the audit trail. Copying or importing many areas
  // records a single event on the audit unit.
  page: {label: 'audit.record.auditable', href: auditablePath},
  as: {name: 'auditableName', kind: 'auditableKind'},
  // These derived columns are left out of the changes logged in the audit trail. The events for scoring an area and for
  // reusing an earlier year's score already include the risk score and the reason.
  unlogged: [
    'sortKey',
    'withinRemit',
    'copiedFrom',
    'originId',
    'lastRisk',
    'risk',
    'assessors',
    'carriedFromYear',
    'carriedReason',
  ],
})

export type AuditableRow = AuditableTable & {agencyName: string; agencyClosedOn: string | null}

const selectAuditablesWithAgency = (db: Reader) =>
  db
    .selectFrom('auditable')
    .innerJoin('unit as agency', 'agency.id', 'auditable.agencyId')
    .leftJoin('unit as above', 'above.id', 'agency.parentId')
    .selectAll('auditable')
    .select(selectAgencyColumnsAsOf(fiscalYearEndSql('auditable.fiscalYear')))

export async function visibleAuditable(db: Reader, ability: Ability, id: string): Promise<AuditableRow | undefined> {
  const row = await selectAuditablesWithAgency(db)
    .where('auditable.id', '=', id)
    .where(visible(ability, 'read', 'Auditable', 'auditable'))
    .executeTakeFirst()
  return row && withAgencyName(row)
}

/** Deletes the risk scores and plan omission reasons of an auditable area that is being removed. */
export async function deleteScoresAndOmissions(db: Writer, auditableId: string): Promise<void> {
  await db.deleteFrom('riskOpinion').where('auditableId', '=', auditableId).execute()
  await db.deleteFrom('planOmission').where('auditableId', '=', auditableId).execute()
}

/** Whether an annual or long-term plan refers to the auditable area. */
export async function isAuditablePlanned(db: Reader, id: string): Promise<boolean> {
  const naming = (table: 'planItem' | 'longTermItem') =>
    db.selectFrom(table).select('id').where('auditableId', '=', id).executeTakeFirst()
  return Boolean((await naming('planItem')) ?? (await naming('longTermItem')))
}

/** Lists all auditable areas of a unit's fiscal year. */
export const listYearAuditables = (db: Reader, unitId: string, year: number): Promise<AuditableTable[]> =>
  db
    .selectFrom('auditable')
    .selectAll()
    .where('unitId', '=', unitId)
    .where('fiscalYear', '=', year)
    .orderBy('sortKey')
    .orderBy('id')
    .execute()

/** Returns those of `ids` (at most a few hundred) that are auditable areas of the unit's fiscal year. */
export async function filterYearAuditableIds(
  db: Reader,
  unitId: string,
  year: number,
  ids: string[],
): Promise<Set<string>> {
  if (ids.length === 0) return new Set()
  const ofYear = db.selectFrom('auditable').select('id').where('unitId', '=', unitId).where('fiscalYear', '=', year)
  return new Set((await ofYear.where('id', 'in', ids).execute()).map(({id}) => id))
}

/**
 * Recalculates which areas the audit unit may audit: those with no budget source or one listed in `sources`. Covers the
 * fiscal years from `fromYear` up to, but excluding, `before`. That is the next year with its own planning criteria, if
 * any.
 */
export async function recalculateAreasWithinRemit(
  db: Writer,
  unitId: string,
  {fromYear, before}: {fromYear: number; before: number | null},
  sources: readonly string[],
): Promise<void> {
  await db
    .updateTable('auditable')
    .set({
      withinRemit: sql<number>`case when ${sql.ref('budgetSource')} is null or ${sql.ref('budgetSource')} in (${sql.join(sources.length > 0 ? sources : [''])}) then 1 else 0 end`,
    })
    .where('unitId', '=', unitId)
    .where('fiscalYear', '>=', fromYear)
    .$if(before !== null, (query) => query.where('fiscalYear', '<', before ?? 0))
    .execute()
}

/** Lists the same auditable area in up to ten other fiscal years, latest first. */
export const listAuditableInOtherYears = (db: Reader, row: AuditableTable): Promise<AuditableTable[]> =>
  db
    .selectFrom('auditable')
    .selectAll()
    .where('unitId', '=', row.unitId)
    .where((where) =>
      where.or([
        where('id', '=', auditableLineageId(row)),
        where('originId', '=', auditableLineageId(row)),
        where.and({agencyId: row.agencyId, kind: row.kind, name: row.name}),
      ]),
    )
    .where('id', '<>', row.id)
    .orderBy('fiscalYear', 'desc')
    .limit(sql.lit(10))
    .execute()

/** Lists all scored areas of a unit's fiscal year for printing, highest risk first. */
export async function listYearAuditablesByRisk(db: Reader, unitId: string, year: number): Promise<AuditableRow[]> {
  const rows = await selectAuditablesWithAgency(db)
    .where('auditable.unitId', '=', unitId)
    .where('auditable.fiscalYear', '=', year)
    .where('auditable.risk', 'is not', null)
    .orderBy('auditable.risk', 'desc')
    .orderBy('auditable.id', 'desc')
    .execute()
  return rows.map(withAgencyName)
}
