// Loads how far an annual plan has progressed, in order to choose the form in which a user can fix a breach of a
// compliance rule about the plan.
import type {Reader} from '#core'
import {selectUnexplainedOmissions} from './annual-audit-plan-facts.store.ts'

/** Builds a query for a plan's latest edition and the risk assessment of its year. */
const planStates = (db: Reader) =>
  db
    .selectFrom('annualAuditPlan as plan')
    .innerJoin('planEdition as edition', 'edition.planId', 'plan.id')
    .leftJoin('riskAssessment as risk', (join) =>
      join.onRef('risk.unitId', '=', 'plan.unitId').onRef('risk.fiscalYear', '=', 'plan.fiscalYear'),
    )
    .select(['plan.id', 'plan.fiscalYear', 'edition.id as editionId', 'edition.state'])
    .select(['risk.things', 'risk.assessed', 'risk.completedOn', 'risk.correctingSince', 'risk.frozenAt'])
    .select(({exists, selectFrom}) =>
      exists(selectFrom('planItem').select('planItem.id').whereRef('planItem.editionId', '=', 'edition.id')).as(
        'hasItems',
      ),
    )
    .orderBy('edition.number', 'desc')
    .limit(1)

export const planStateById = (db: Reader, id: string) => planStates(db).where('plan.id', '=', id).executeTakeFirst()

export const findPlanStateByYear = (db: Reader, unitId: string, fiscalYear: number) =>
  planStates(db).where('plan.unitId', '=', unitId).where('plan.fiscalYear', '=', fiscalYear).executeTakeFirst()

export type PlanState = NonNullable<Awaited<ReturnType<typeof planStateById>>>

export const findRiskiestUnexplainedOmission = (db: Reader, editionId: string) =>
  selectUnexplainedOmissions(db, [editionId])
    .orderBy('auditable.risk', 'desc')
    .orderBy('auditable.id')
    .limit(1)
    .executeTakeFirst()

/**
 * Lists the uncancelled engagements for the audits in one edition of an annual plan. Includes engagements carried over
 * from an earlier year.
 */
export const listEditionEngagements = (db: Reader, editionId: string) =>
  db
    .selectFrom('engagement')
    .select(['id', 'kind', 'state'])
    .select(({fn}) => fn.coalesce('fieldworkEndedOn', 'reportSubmittedOn').as('endedOn'))
    .where((where) =>
      where(
        where.fn.coalesce('planItemId', 'id'),
        'in',
        db.selectFrom('planItem').select('lineageId').where('editionId', '=', editionId),
      ),
    )
    .where('state', '<>', 'cancelled')
    .orderBy('id')
    .execute()
