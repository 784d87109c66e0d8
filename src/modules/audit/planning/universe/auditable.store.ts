import {sql} from 'kysely'
import {type Ability, entity, type Reader, visible, type Writer} from '#core'
import {yearEndOf} from '#modules/personnel'
import {agencyColumnsOn, withAgency} from '../../agency.store.ts'
import type {AuditableTable} from '../../tables.ts'
import {auditablePath, lineageOf} from './auditable.ts'

/** Whoever adds, changes or removes an item also recounts its year. */
export const auditables = entity('auditable', {
  subject: 'Auditable',
  event: 'audit.auditable',
  name: 'name',
  // no `table`: rows that are copied or imported share one event of their unit
  page: {label: 'audit.record.auditable', href: auditablePath},
  as: {name: 'auditableName', kind: 'auditableKind'},
  // these follow from others; the event of an opinion, or of a score carried on, tells its risk and reason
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

const things = (db: Reader) =>
  db
    .selectFrom('auditable')
    .innerJoin('unit as agency', 'agency.id', 'auditable.agencyId')
    .leftJoin('unit as above', 'above.id', 'agency.parentId')
    .selectAll('auditable')
    .select(agencyColumnsOn(yearEndOf('auditable.fiscalYear')))

export async function visibleAuditable(db: Reader, ability: Ability, id: string): Promise<AuditableRow | undefined> {
  const row = await things(db)
    .where('auditable.id', '=', id)
    .where(visible(ability, 'read', 'Auditable', 'auditable'))
    .executeTakeFirst()
  return row && withAgency(row)
}

/** What was said about an item that is removed. */
export async function forgetOpinions(db: Writer, auditableId: string): Promise<void> {
  await db.deleteFrom('riskOpinion').where('auditableId', '=', auditableId).execute()
  await db.deleteFrom('planOmission').where('auditableId', '=', auditableId).execute()
}

/** Whether a plan refers to the item. */
export async function isPlanned(db: Reader, id: string): Promise<boolean> {
  const naming = (table: 'planItem' | 'longTermItem') =>
    db.selectFrom(table).select('id').where('auditableId', '=', id).executeTakeFirst()
  return Boolean((await naming('planItem')) ?? (await naming('longTermItem')))
}

/** All items of a unit's fiscal year. */
export const auditablesOfYear = (db: Reader, unitId: string, year: number): Promise<AuditableTable[]> =>
  db
    .selectFrom('auditable')
    .selectAll()
    .where('unitId', '=', unitId)
    .where('fiscalYear', '=', year)
    .orderBy('sortKey')
    .orderBy('id')
    .execute()

/** Those of some hundred ids that are items of a unit's fiscal year. */
export async function idsOfYear(db: Reader, unitId: string, year: number, ids: string[]): Promise<Set<string>> {
  if (ids.length === 0) return new Set()
  const ofYear = db.selectFrom('auditable').select('id').where('unitId', '=', unitId).where('fiscalYear', '=', year)
  return new Set((await ofYear.where('id', 'in', ids).execute()).map(({id}) => id))
}

/**
 * Updates which items the unit may audit, for a fiscal year and those after it, up to the next year that has a planning
 * basis of its own.
 */
export async function remitAnew(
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

/** The same item in other fiscal years, the latest first. */
export const sameElsewhere = (db: Reader, row: AuditableTable): Promise<AuditableTable[]> =>
  db
    .selectFrom('auditable')
    .selectAll()
    .where('unitId', '=', row.unitId)
    .where((where) =>
      where.or([
        where('id', '=', lineageOf(row)),
        where('originId', '=', lineageOf(row)),
        where.and({agencyId: row.agencyId, kind: row.kind, name: row.name}),
      ]),
    )
    .where('id', '<>', row.id)
    .orderBy('fiscalYear', 'desc')
    .limit(sql.lit(10))
    .execute()

/** All assessed items of a unit's fiscal year, the highest risk first, for printing. */
export async function rankedOfYear(db: Reader, unitId: string, year: number): Promise<AuditableRow[]> {
  const rows = await things(db)
    .where('auditable.unitId', '=', unitId)
    .where('auditable.fiscalYear', '=', year)
    .where('auditable.risk', 'is not', null)
    .orderBy('auditable.risk', 'desc')
    .orderBy('auditable.id', 'desc')
    .execute()
  return rows.map(withAgency)
}
