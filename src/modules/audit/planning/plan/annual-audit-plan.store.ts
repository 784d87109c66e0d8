import {type Ability, buildNameLookup, entity, type Reader, rowById, type Writer, withEvents} from '#core'
import {unloggedApprovalColumns} from '../../approval.ts'
import type {AnnualAuditPlanTable, PlanEditionTable, PlanItemTable} from '../../tables.ts'
import {planPath} from './annual-audit-plan.ts'

/** The subject and event prefix under which the audit trail records an annual plan, its editions and their items. */
export const annualPlanEventOptions = {subject: 'AnnualAuditPlan', event: 'audit.annual-plan'} as const

export const annualAuditPlans = entity('annualAuditPlan', {
  ...annualPlanEventOptions,
  // Viewing the change history requires the `inspect` permission, so that users who may read only the published plan do
  // not see its drafts.
  historyReadBy: 'inspect',
  name: buildNameLookup('annualAuditPlan', ({fiscalYear}) => `แผนการตรวจสอบประจำปี พ.ศ. ${fiscalYear}`),
  page: {label: 'audit.record.plan', table: 'annual_audit_plan', href: planPath},
  own: ['recordedAt', 'recordedByName'],
})

export const annualPlanEditions = withEvents('planEdition', {
  ...annualPlanEventOptions,
  of: 'planId',
  as: {number: 'edition', longTermPlanId: 'longTermAuditPlanId'},
  // `changeReason` is left out of the changes logged in the audit trail, because the same text is logged as the event's
  // reason.
  unlogged: [...unloggedApprovalColumns, 'changeReason'],
})

/** Lists the annual audit plans that the user may read, latest year first. */
export const visiblePlans = (db: Reader, ability: Ability): Promise<AnnualAuditPlanTable[]> =>
  annualAuditPlans.all(db, ability).orderBy('fiscalYear', 'desc').orderBy('id', 'desc').execute()

export const planById = (db: Reader, id: string) => rowById(db, 'annualAuditPlan', id)

export const findAnnualPlanByYear = (
  db: Reader,
  unitId: string,
  year: number,
): Promise<AnnualAuditPlanTable | undefined> =>
  db
    .selectFrom('annualAuditPlan')
    .selectAll()
    .where('unitId', '=', unitId)
    .where('fiscalYear', '=', year)
    .executeTakeFirst()

/** The editions of these plans, the latest first. */
export async function listAnnualPlanEditions(db: Reader, planIds: string[]): Promise<PlanEditionTable[]> {
  if (planIds.length === 0) return []
  return db.selectFrom('planEdition').selectAll().where('planId', 'in', planIds).orderBy('number', 'desc').execute()
}

/** Deletes a draft edition with its items. */
export async function deleteDraftPlanEdition(db: Writer, id: string): Promise<void> {
  await db.deleteFrom('planOmission').where('editionId', '=', id).execute()
  await db.deleteFrom('planDrop').where('editionId', '=', id).execute()
  await db.deleteFrom('planItem').where('editionId', '=', id).execute()
  await db.deleteFrom('planEdition').where('id', '=', id).where('state', '=', 'draft').execute()
}

/** Marks the edition that was in force until now as superseded. */
export const supersedePlanEditions = (db: Writer, {id, planId}: PlanEditionTable) =>
  db
    .updateTable('planEdition')
    .set({state: 'superseded'})
    .where('planId', '=', planId)
    .where('state', '=', 'approved')
    .where('id', '<>', id)
    .execute()

/**
 * Finds an audit in an approved annual plan, and returns the plan item with its plan. `lineageId` identifies the same
 * item across plan editions and years. If the audit was carried over to later years, the latest plan is used.
 */
export async function findApprovedPlanItem(
  db: Reader,
  lineageId: string,
): Promise<{plan: AnnualAuditPlanTable; item: PlanItemTable} | undefined> {
  const item = await db
    .selectFrom('planItem')
    .innerJoin('planEdition', 'planEdition.id', 'planItem.editionId')
    .selectAll('planItem')
    .select('planEdition.planId')
    .where('planItem.lineageId', '=', lineageId)
    .where('planEdition.state', '=', 'approved')
    .orderBy('planItem.carriedFromYear', 'desc')
    .executeTakeFirst()
  const plan = item && (await planById(db, item.planId))
  return plan && item && {plan, item}
}

/** Returns the ID of a year's plan if its latest edition is a draft, and null otherwise. */
export async function findDraftPlanId(db: Reader, unitId: string, year: number): Promise<string | null> {
  const plan = await findAnnualPlanByYear(db, unitId, year)
  const [latest] = plan ? await listAnnualPlanEditions(db, [plan.id]) : []
  return latest?.state === 'draft' ? latest.planId : null
}

/** Whether any engagement was opened for the plan, including cancelled engagements. */
export const planHasEngagements = async (db: Reader, planId: string): Promise<boolean> =>
  (await db.selectFrom('engagement').select('id').where('planId', '=', planId).executeTakeFirst()) !== undefined
