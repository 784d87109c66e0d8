import {
  buildNameLookup,
  cached,
  entity,
  insertOrRejectDuplicate,
  lockRow,
  type Reader,
  readInBatches,
  upsert,
  type Writer,
} from '#core'
import {conflict} from '#lib'
import type {RiskAssessmentTable, RiskOpinionTable} from '../../tables.ts'

export const riskAssessments = entity('riskAssessment', {
  subject: 'RiskAssessment',
  event: 'audit.risk-assessment',
  name: buildNameLookup('riskAssessment', ({fiscalYear}) => `การประเมินความเสี่ยง พ.ศ. ${fiscalYear}`),
  // The `table` option is deliberately not set, because it makes audit trail verification expect an event for every
  // row. A year's row is first inserted without an event, only to store its count of auditable areas.
  page: {label: 'audit.record.risk'},
  own: ['version'],
  // These columns are left out of the changes logged in the audit trail. The event for finalising an assessment already
  // records the user and the time, and has the summary as its reason.
  unlogged: ['completedOn', 'completedByName', 'summary', 'frozenAt', 'correctingSince', 'things', 'assessed', 'stamp'],
})

export const findRiskAssessment = (
  db: Reader,
  unitId: string,
  year: number,
): Promise<RiskAssessmentTable | undefined> =>
  db
    .selectFrom('riskAssessment')
    .selectAll()
    .where('unitId', '=', unitId)
    .where('fiscalYear', '=', year)
    .executeTakeFirst()

export const lockRiskAssessment = (
  db: Writer,
  unitId: string,
  year: number,
): Promise<RiskAssessmentTable | undefined> =>
  lockRow(
    db,
    db.selectFrom('riskAssessment').selectAll().where('unitId', '=', unitId).where('fiscalYear', '=', year),
  ).executeTakeFirst()

/**
 * Inserts a year's risk assessment.
 * @throws Refusal conflict: another request has just created it
 */
export const insertRiskAssessment = (db: Writer, row: RiskAssessmentTable) =>
  insertOrRejectDuplicate(db.insertInto('riskAssessment').values(row), () => conflict('refusal.changed'))

export const listAuditorRiskScores = (db: Reader, auditableId: string): Promise<RiskOpinionTable[]> =>
  db.selectFrom('riskOpinion').selectAll().where('auditableId', '=', auditableId).orderBy('id').execute()

/** Loads the auditors' scores for these auditable areas, keyed by area ID. */
export async function loadRiskOpinionsByArea(db: Reader, ids: string[]): Promise<Map<string, RiskOpinionTable[]>> {
  const opinions = db.selectFrom('riskOpinion').selectAll().orderBy('id')
  const rows = await readInBatches(new Set(ids), (some) => opinions.where('auditableId', 'in', some))
  return Map.groupBy(rows, ({auditableId}) => auditableId)
}

/** Loads the auditors' scores for all auditable areas of a year, keyed by area ID. */
export async function loadYearRiskOpinions(
  db: Reader,
  unitId: string,
  year: number,
): Promise<Map<string, RiskOpinionTable[]>> {
  const rows = await db
    .selectFrom('riskOpinion')
    .innerJoin('auditable', 'auditable.id', 'riskOpinion.auditableId')
    .selectAll('riskOpinion')
    .where('auditable.unitId', '=', unitId)
    .where('auditable.fiscalYear', '=', year)
    .orderBy('riskOpinion.id')
    .execute()
  return Map.groupBy(rows, ({auditableId}) => auditableId)
}

/** Inserts or replaces one auditor's scores for an auditable area. */
export const upsertAuditorRiskScores = (db: Writer, row: RiskOpinionTable) => {
  const {id: _, ...changes} = row
  return upsert(db, 'riskOpinion', row, ['auditableId', 'accountId'], changes).execute()
}

/**
 * Loads the heat map's cells: for each agency and type, the number of areas, the number scored, and the highest risk
 * score.
 */
async function readHeat(db: Reader, unitId: string, year: number) {
  const rows = await db
    .selectFrom('auditable')
    .select(['agencyId', 'kind'])
    .select(({fn}) => [
      fn.countAll<number>().as('count'),
      fn.count<number>('risk').as('assessed'),
      fn.max('risk').as('highest'),
    ])
    .where('unitId', '=', unitId)
    .where('fiscalYear', '=', year)
    .groupBy(['agencyId', 'kind'])
    .execute()
  return rows.map((row) => ({...row, count: Number(row.count), assessed: Number(row.assessed)}))
}

export type RiskHeatMapCell = Awaited<ReturnType<typeof readHeat>>[number]

const cachedHeat = cached(readHeat)

export const loadRiskHeatMap = (db: Reader, {unitId, fiscalYear}: RiskAssessmentTable): Promise<RiskHeatMapCell[]> =>
  cachedHeat(db, unitId, fiscalYear)
