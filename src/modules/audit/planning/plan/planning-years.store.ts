// What every list of the universe needs first, read with one query: the unit's years, and its planning basis.
import {type Reader, rawQuery} from '#core'
import type {PlanningBasisTable, RiskAssessmentTable} from '../../tables.ts'
import {basisFor, type PlanningBasis} from './planning-basis.ts'

export type PlanningYear = Pick<RiskAssessmentTable, 'fiscalYear' | 'things' | 'frozenAt' | 'stamp'>

const text = `select fiscal_year as year, things, stamp, frozen_at as frozenAt, null as id, null as scale, null as highFrom,
    null as factors, null as sources from risk_assessment where unit_id = ?
  union all select from_year, null, null, null, id, scale, high_from, factors, sources from planning_basis where unit_id = ?`

type Basis = Pick<PlanningBasisTable, 'id' | 'scale' | 'highFrom' | 'factors' | 'sources'>
type Row = {year: number; things: number; stamp: number; frozenAt: string | null} & (
  | Basis
  | {[name in keyof Basis]: null}
)

/** The years that have data, the latest first, and the basis of the year asked for. */
export async function planningYears(
  db: Reader,
  unitId: string,
  year: number,
): Promise<{years: PlanningYear[]; basis: PlanningBasis}> {
  const years: PlanningYear[] = []
  const bases: (Basis & {unitId: string; fromYear: number})[] = []
  for (const row of await rawQuery<Row>(db, text, [unitId, unitId]))
    if (row.id === null)
      years.push({fiscalYear: row.year, things: row.things, stamp: row.stamp, frozenAt: row.frozenAt})
    else bases.push({...row, unitId, fromYear: row.year})
  return {years: years.sort((a, b) => b.fiscalYear - a.fiscalYear), basis: basisFor(bases, unitId, year)}
}
