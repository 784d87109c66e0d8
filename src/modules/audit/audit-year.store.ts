// Keeps one summary row for each fiscal year of a unit's audit universe, so that pages and lists need not count the
// auditable areas.
import type {Reader, Writer} from '#core'
import {newId} from '#lib'
import {insertRiskAssessment, lockRiskAssessment} from './planning/risk/risk-assessment.store.ts'
import type {RiskAssessmentTable} from './tables.ts'

/** Lists the summary rows of the unit's fiscal years that have data, latest first. */
export const listAuditYears = (db: Reader, unitId: string): Promise<RiskAssessmentTable[]> =>
  db.selectFrom('riskAssessment').selectAll().where('unitId', '=', unitId).orderBy('fiscalYear', 'desc').execute()

const assessmentDefaults = {
  completedOn: null,
  completedByName: null,
  summary: null,
  frozenAt: null,
  correctingSince: null,
}

/** Builds the summary row of a fiscal year that has no data yet. */
export const emptyAuditYear = (unitId: string, fiscalYear: number): RiskAssessmentTable => ({
  id: newId(),
  unitId,
  fiscalYear,
  ...assessmentDefaults,
  things: 0,
  assessed: 0,
  stamp: 0,
  version: 1,
})

export const findAuditYearOrEmpty = (
  all: readonly RiskAssessmentTable[],
  unitId: string,
  year: number,
): RiskAssessmentTable => all.find(({fiscalYear}) => fiscalYear === year) ?? emptyAuditYear(unitId, year)

/**
 * Recounts a fiscal year's auditable areas and how many have a risk score. Call it after every change to the areas, in
 * the same transaction.
 */
export async function recountYearAuditableAreas(db: Writer, unitId: string, year: number): Promise<void> {
  const known = await lockRiskAssessment(db, unitId, year)
  if (!known) await insertRiskAssessment(db, emptyAuditYear(unitId, year))
  const {things, assessed} = await db
    .selectFrom('auditable')
    .select(({fn}) => [fn.countAll<number>().as('things'), fn.count<number>('risk').as('assessed')])
    .where('unitId', '=', unitId)
    .where('fiscalYear', '=', year)
    .executeTakeFirstOrThrow()
  await db
    .updateTable('riskAssessment')
    .set({things: Number(things), assessed: Number(assessed)})
    .where('unitId', '=', unitId)
    .where('fiscalYear', '=', year)
    .execute()
}
