// Loads the dates of charters and plans with those of their editions, for many records at once.
import type {Reader} from '#core'

export async function loadCharterDates(db: Reader, ids: string[]) {
  const units = db.selectFrom('auditCharter').select('unitId').where('id', 'in', ids)
  const all = await db
    .selectFrom('auditCharter')
    .select(['id', 'unitId', 'approvedOn', 'publishedOn'])
    .where('unitId', 'in', units)
    .orderBy('edition')
    .execute()
  const reviews = await db
    .selectFrom('auditCharterReview')
    .select(['id', 'charterId', 'reviewedOn'])
    .where('charterId', 'in', ids)
    .execute()
  return all
    .filter(({id}) => ids.includes(id))
    .map((row) => ({
      ...row,
      editions: all.filter(({unitId}) => unitId === row.unitId),
      reviews: reviews.filter(({charterId}) => charterId === row.id),
    }))
}

export async function loadLongTermPlanDates(db: Reader, ids: string[]) {
  const units = db.selectFrom('longTermAuditPlan').select('unitId').where('id', 'in', ids)
  const all = await db
    .selectFrom('longTermAuditPlan')
    .select(['id', 'unitId', 'fromYear', 'approvedOn'])
    .where('unitId', 'in', units)
    .orderBy('edition')
    .execute()
  return all
    .filter(({id}) => ids.includes(id))
    .map((row) => ({...row, editions: all.filter((it) => it.unitId === row.unitId && it.fromYear === row.fromYear)}))
}

export async function loadAnnualPlanDates(db: Reader, ids: string[]) {
  const plans = await db.selectFrom('annualAuditPlan').select(['id', 'publishedOn']).where('id', 'in', ids).execute()
  const editions = await db
    .selectFrom('planEdition')
    .select(['id', 'planId', 'approvedOn'])
    .where('planId', 'in', ids)
    .orderBy('number')
    .execute()
  const editionsOf = Map.groupBy(editions, ({planId}) => planId)
  return plans.map((plan) => ({...plan, editions: editionsOf.get(plan.id) ?? []}))
}
