import {sql} from 'kysely'
import {awaitAll, type Reader} from '#core'
import {type Day, fiscalYearOf} from '#thai'

/** All charters that were ever in force, each with the days it was reviewed. */
export function chartersConducted(db: Reader, unitId: string) {
  return awaitAll({
    charters: db
      .selectFrom('auditCharter')
      .select(['id', 'edition', 'approvedOn', 'publishedOn'])
      .where('unitId', '=', unitId)
      .where('approvedOn', 'is not', null)
      .orderBy('edition')
      .execute(),
    charterReviews: db
      .selectFrom('auditCharterReview')
      .innerJoin('auditCharter', 'auditCharter.id', 'auditCharterReview.charterId')
      .select(['auditCharterReview.charterId', 'auditCharterReview.reviewedOn'])
      .where('auditCharter.unitId', '=', unitId)
      .execute(),
  })
}

/** What was planned since the fiscal year of a day, and on which basis. */
export function plansConducted(db: Reader, unitId: string, since: Day) {
  const year = fiscalYearOf(since) - 1
  return awaitAll({
    plans: db
      .selectFrom('annualAuditPlan')
      .select(['id', 'fiscalYear', 'approvedOn', 'publishedOn'])
      .where('unitId', '=', unitId)
      .where('fiscalYear', '>=', year)
      .orderBy('fiscalYear')
      .execute(),
    planItems: db
      .selectFrom('planItem')
      .innerJoin('planEdition', 'planEdition.id', 'planItem.editionId')
      .innerJoin('annualAuditPlan', 'annualAuditPlan.id', 'planEdition.planId')
      .select(['planItem.id', 'planItem.lineageId', 'planItem.what', 'planItem.personDays', 'planItem.budget'])
      .select(['planEdition.planId', 'annualAuditPlan.fiscalYear', 'planItem.auditors'])
      .where('planEdition.unitId', '=', unitId)
      .where('planEdition.state', '=', 'approved')
      .where('annualAuditPlan.fiscalYear', '>=', year)
      .orderBy('planItem.id')
      .execute(),
    riskAssessments: db
      .selectFrom('riskAssessment')
      .select(['id', 'fiscalYear', 'completedOn', 'things', 'assessed'])
      .where('unitId', '=', unitId)
      .where('fiscalYear', '>=', year)
      .orderBy('fiscalYear')
      .execute(),
    longTermPlans: db
      .selectFrom('longTermAuditPlan')
      .select(['id', 'fromYear', 'toYear', 'approvedOn'])
      .where('unitId', '=', unitId)
      .where('approvedOn', 'is not', null)
      .orderBy('id')
      .execute(),
    annualReports: db
      .selectFrom('annualAuditReport')
      .select(['id', 'fiscalYear', 'notedOn'])
      .where('unitId', '=', unitId)
      .where('fiscalYear', '>=', year)
      .orderBy('fiscalYear')
      .execute(),
    procedures: db
      .selectFrom('procedureTemplate')
      .select(['id', 'subject', 'recordedAt'])
      .where('unitId', '=', unitId)
      .where('withdrawn', '=', 0)
      .orderBy('id')
      // one is enough to know that there are any
      .limit(sql.lit(20))
      .execute(),
  })
}
