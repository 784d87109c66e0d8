import {
  cached,
  entity,
  insertOrRefuse,
  lockRow,
  namesFrom,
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
  name: namesFrom('riskAssessment', ({fiscalYear}) => `การประเมินความเสี่ยง พ.ศ. ${fiscalYear}`),
  // no `table`: a row begins as the count of a year's subjects, without an event of its own
  page: {label: 'audit.record.risk'},
  own: ['version'],
  // the event of the conclusion says who and when, with the summary as its reason
  unlogged: ['completedOn', 'completedByName', 'summary', 'frozenAt', 'correctingSince', 'things', 'assessed', 'stamp'],
})

export const assessmentOf = (db: Reader, unitId: string, year: number): Promise<RiskAssessmentTable | undefined> =>
  db
    .selectFrom('riskAssessment')
    .selectAll()
    .where('unitId', '=', unitId)
    .where('fiscalYear', '=', year)
    .executeTakeFirst()

export const lockedAssessment = (db: Writer, unitId: string, year: number): Promise<RiskAssessmentTable | undefined> =>
  lockRow(
    db,
    db.selectFrom('riskAssessment').selectAll().where('unitId', '=', unitId).where('fiscalYear', '=', year),
  ).executeTakeFirst()

/** @throws Refusal conflict: somebody else was faster */
export const insertAssessment = (db: Writer, row: RiskAssessmentTable) =>
  insertOrRefuse(db.insertInto('riskAssessment').values(row), () => conflict('refusal.changed'))

export const opinionsOf = (db: Reader, auditableId: string): Promise<RiskOpinionTable[]> =>
  db.selectFrom('riskOpinion').selectAll().where('auditableId', '=', auditableId).orderBy('id').execute()

/** The opinions of these things, by thing. */
export async function opinionsOfAll(db: Reader, ids: string[]): Promise<Map<string, RiskOpinionTable[]>> {
  const opinions = db.selectFrom('riskOpinion').selectAll().orderBy('id')
  const rows = await readInBatches(new Set(ids), (some) => opinions.where('auditableId', 'in', some))
  return Map.groupBy(rows, ({auditableId}) => auditableId)
}

/** The same for all things of a year. */
export async function opinionsOfYear(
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

/** A person's scores for an item. Saving them again replaces the earlier ones. */
export const saveOpinion = (db: Writer, row: RiskOpinionTable) => {
  const {id: _, ...changes} = row
  return upsert(db, 'riskOpinion', row, ['auditableId', 'accountId'], changes).execute()
}

/** For the heat map: by agency and kind, how many items there are, how many are assessed, and the highest risk. */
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

export type Heat = Awaited<ReturnType<typeof readHeat>>[number]

const cachedHeat = cached(readHeat)

export const heatOf = (db: Reader, {unitId, fiscalYear}: RiskAssessmentTable): Promise<Heat[]> =>
  cachedHeat(db, unitId, fiscalYear)
