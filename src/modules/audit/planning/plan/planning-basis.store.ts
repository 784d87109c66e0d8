import {type Reader, rawQuery, withEvents} from '#core'
import type {PlanningBasisTable, RiskAssessmentTable} from '../../tables.ts'
import {type PlanningBasis, pickPlanningBasis} from './planning-basis.ts'

export const planningBases = withEvents('planningBasis', {
  subject: 'AuditUnit',
  of: 'unitId',
  event: 'audit.planning-basis',
  own: ['recordedAt', 'recordedByName'],
  as: {fromYear: 'fiscalYear', sources: 'budgetSource'},
  lists: ['sources'],
  // These columns are left out of the changes logged in the audit trail. The event already lists the weight of each
  // risk factor, and has its own field for the reason.
  unlogged: ['factors', 'reason'],
})

/** Lists all versions of a unit's planning criteria, latest first. */
export const listPlanningBases = (db: Reader, unitId: string): Promise<PlanningBasisTable[]> =>
  db.selectFrom('planningBasis').selectAll().where('unitId', '=', unitId).orderBy('id', 'desc').execute()

/** Loads the planning criteria that apply to a unit in a fiscal year. */
export const loadPlanningBasis = async (db: Reader, unitId: string, year: number): Promise<PlanningBasis> =>
  pickPlanningBasis(await listPlanningBases(db, unitId), unitId, year)

type PlanningYear = Pick<RiskAssessmentTable, 'fiscalYear' | 'things' | 'frozenAt'>

const planningYearsSql = `select fiscal_year as year, things, frozen_at as frozenAt, null as id, null as scale, null as highFrom,
    null as factors, null as sources from risk_assessment where unit_id = ?
  union all select from_year, null, null, id, scale, high_from, factors, sources from planning_basis where unit_id = ?`

type Basis = Pick<PlanningBasisTable, 'id' | 'scale' | 'highFrom' | 'factors' | 'sources'>
type Row = {year: number; things: number; frozenAt: string | null} & (Basis | {[name in keyof Basis]: null})

/**
 * Loads what every list of the audit universe needs, in one query: the unit's years with data (latest first) and the
 * planning criteria for `year`.
 */
export async function loadPlanningYears(
  db: Reader,
  unitId: string,
  year: number,
): Promise<{years: PlanningYear[]; basis: PlanningBasis}> {
  const years: PlanningYear[] = []
  const bases: (Basis & {unitId: string; fromYear: number})[] = []
  for (const row of await rawQuery<Row>(db, planningYearsSql, [unitId, unitId]))
    if (row.id === null) years.push({fiscalYear: row.year, things: row.things, frozenAt: row.frozenAt})
    else bases.push({...row, unitId, fromYear: row.year})
  return {years: years.sort((a, b) => b.fiscalYear - a.fiscalYear), basis: pickPlanningBasis(bases, unitId, year)}
}
