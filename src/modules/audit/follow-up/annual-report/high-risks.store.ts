import type {Reader} from '#core'
import type {Day} from '#thai'
import {selectAgencyColumnsAsOf, withAgencyName} from '../../agency.store.ts'
import {loadPlanningBasis} from '../../planning/plan/planning-basis.store.ts'
import {findRiskAssessment} from '../../planning/risk/risk-assessment.store.ts'

/** Lists the areas that a year's finalised risk assessment scores as high, the highest first. */
export async function listHighRiskAreas(db: Reader, unitId: string, year: number, namesOn: Day) {
  if (!(await findRiskAssessment(db, unitId, year))?.completedOn) return []
  const {highFrom} = await loadPlanningBasis(db, unitId, year)
  const rows = await db
    .selectFrom('auditable')
    .innerJoin('unit as agency', 'agency.id', 'auditable.agencyId')
    .leftJoin('unit as above', 'above.id', 'agency.parentId')
    .select('auditable.name')
    .select(selectAgencyColumnsAsOf(namesOn))
    .where('auditable.unitId', '=', unitId)
    .where('auditable.fiscalYear', '=', year)
    .where('auditable.risk', '>=', highFrom)
    .orderBy('auditable.risk', 'desc')
    .orderBy('auditable.id')
    .execute()
  return rows.map(withAgencyName)
}
