import {type Ability, buildNameLookup, entity, lockRow, type Reader, readInBatches, type Writer} from '#core'
import {pluckIds} from '#lib'
import {unloggedApprovalColumns} from '../../approval.ts'
import type {LongTermAuditPlanTable} from '../../tables.ts'
import {longTermPlanPath} from './long-term-audit-plan.ts'

/** The subject and event prefix under which the audit trail records a long-term plan and its items. */
export const longTermPlanEventOptions = {subject: 'LongTermAuditPlan', event: 'audit.long-term-plan'} as const

export const longTermPlans = entity('longTermAuditPlan', {
  ...longTermPlanEventOptions,
  name: buildNameLookup(
    'longTermAuditPlan',
    ({fromYear, toYear, edition}) => `แผนการตรวจสอบระยะยาว พ.ศ. ${fromYear}–${toYear} ฉบับที่ ${edition}`,
  ),
  page: {label: 'audit.record.longTerm', table: 'long_term_audit_plan', href: longTermPlanPath},
  as: {strategy: 'length'},
  long: ['strategy'],
  unlogged: unloggedApprovalColumns,
})

const plans = (db: Reader) => db.selectFrom('longTermAuditPlan').selectAll('longTermAuditPlan')

/** All plans and editions, the latest years first, each with its number of items. */
export async function visibleLongTermPlans(
  db: Reader,
  ability: Ability,
): Promise<(LongTermAuditPlanTable & {items: number})[]> {
  const rows = await longTermPlans
    .all(db, ability)
    .select((select) =>
      select
        .selectFrom('longTermItem')
        .select(({fn}) => fn.countAll().as('items'))
        .whereRef('longTermItem.planId', '=', 'longTermAuditPlan.id')
        .as('items'),
    )
    .orderBy('fromYear', 'desc')
    .orderBy('edition', 'desc')
    .orderBy('id', 'desc')
    .execute()
  return rows.map((row) => ({...row, items: Number(row.items)}))
}

/** Lists the editions of a long-term plan, latest first. Editions of one plan have the same first year. */
export const listLongTermEditions = (
  db: Reader,
  {unitId, fromYear}: LongTermAuditPlanTable,
): Promise<LongTermAuditPlanTable[]> =>
  plans(db).where('unitId', '=', unitId).where('fromYear', '=', fromYear).orderBy('edition', 'desc').execute()

export const longTermPlanById = (db: Reader, id: string): Promise<LongTermAuditPlanTable | undefined> =>
  plans(db).where('id', '=', id).executeTakeFirst()

/**
 * Locks the audit unit and lists all its long-term plans. The lock prevents two plans from being created for the same
 * years.
 */
export async function lockLongTermPlans(db: Writer, unitId: string): Promise<LongTermAuditPlanTable[]> {
  await lockRow(db, db.selectFrom('unit').select('id').where('id', '=', unitId)).execute()
  return plans(db).where('unitId', '=', unitId).orderBy('edition').execute()
}

/**
 * The approved plans that cover a fiscal year, to be cited by an annual plan. There is at most one, because plans do
 * not overlap.
 */
export const listLongTermPlansCoveringYear = (
  db: Reader,
  unitId: string,
  year: number,
): Promise<LongTermAuditPlanTable[]> =>
  plans(db)
    .where('unitId', '=', unitId)
    .where('state', '=', 'approved')
    .where('fromYear', '<=', year)
    .where('toYear', '>=', year)
    .execute()

export const deleteLongTermItems = (db: Writer, planId: string) =>
  db.deleteFrom('longTermItem').where('planId', '=', planId).execute()

/** Marks the edition that was in force until now as superseded. */
export const supersedeLongTermPlans = (db: Writer, {id, unitId, fromYear}: LongTermAuditPlanTable) =>
  db
    .updateTable('longTermAuditPlan')
    .set({state: 'superseded'})
    .where('unitId', '=', unitId)
    .where('fromYear', '=', fromYear)
    .where('state', '=', 'approved')
    .where('id', '<>', id)
    .execute()

export const isLongTermPlanCited = async (db: Reader, id: string): Promise<boolean> =>
  (await db.selectFrom('planEdition').select('id').where('longTermPlanId', '=', id).executeTakeFirst()) !== undefined

/** Loads the years of plans, each with the years of its items and of its unit's other plans. */
export async function loadLongTermPlanYears(db: Reader, ids: string[]) {
  const all = await db
    .selectFrom('longTermAuditPlan')
    .select(['id', 'unitId', 'fromYear', 'toYear', 'edition', 'state'])
    .where('unitId', 'in', db.selectFrom('longTermAuditPlan').select('unitId').where('id', 'in', ids))
    .execute()
  const items = await db
    .selectFrom('longTermItem')
    .select(['id', 'planId', 'what', 'years'])
    .where('planId', 'in', ids)
    .orderBy('position')
    .execute()
  return all
    .filter(({id}) => ids.includes(id))
    .map((plan) => ({
      ...plan,
      others: all.filter(({id, unitId}) => unitId === plan.unitId && id !== plan.id),
      items: items.filter(({planId}) => planId === plan.id),
    }))
}

/** Lists the editions of these plans that are in force. */
export async function listApprovedEditionIds(db: Reader, planIds: Iterable<string>): Promise<string[]> {
  const rows = await readInBatches(planIds, (ids) =>
    db
      .selectFrom('longTermAuditPlan as plan')
      .innerJoin('longTermAuditPlan as edition', (join) =>
        join.onRef('edition.unitId', '=', 'plan.unitId').onRef('edition.fromYear', '=', 'plan.fromYear'),
      )
      .select('edition.id')
      .where('plan.id', 'in', ids)
      .where('edition.state', '=', 'approved'),
  )
  return pluckIds(rows)
}
