import {type Ability, buildNameLookup, cached, entity, type Reader, translator, visible, withEvents} from '#core'
import {riskPlanPath, riskPlanSubject} from '../control.ts'
import {sortRisksByScore} from './plan.ts'

export const riskPlans = entity('riskPlan', {
  subject: riskPlanSubject,
  event: 'control.plan',
  name: buildNameLookup('riskPlan', ({fiscalYear}) => translator('th')('control.name.plan', {fiscalYear})),
  unlogged: ['content', 'figures', 'signatureId'],
  page: {label: 'control.plan', messages: 'control', href: riskPlanPath},
})

export const plannedRisks = withEvents('plannedRisk', {
  subject: riskPlanSubject,
  of: 'planId',
  event: 'control.plan',
  known: ['risk'],
})

/** Finds a risk plan by its ID, with the name of its province. */
export const planById = (db: Reader, id: string) =>
  db
    .selectFrom('riskPlan')
    .innerJoin('unit', 'unit.id', 'riskPlan.unitId')
    .selectAll('riskPlan')
    .select('unit.name as province')
    .where('riskPlan.id', '=', id)
    .executeTakeFirst()

export const listPlannedRisks = async (db: Reader, planId: string) =>
  sortRisksByScore(await db.selectFrom('plannedRisk').selectAll().where('planId', '=', planId).orderBy('id').execute())

/** Lists the risks of the plans that the user may read, the latest year first and then the highest risk. */
export const listVisiblePlannedRisks = (db: Reader, ability: Ability) =>
  db
    .selectFrom('plannedRisk')
    .innerJoin('riskPlan', 'riskPlan.id', 'plannedRisk.planId')
    .selectAll('plannedRisk')
    .select(['riskPlan.fiscalYear', 'riskPlan.approvedOn'])
    .where(visible(ability, 'read', riskPlanSubject, 'riskPlan'))
    .orderBy('riskPlan.fiscalYear', 'desc')
    .orderBy((eb) => eb('likelihood', '*', eb.ref('impact')), 'desc')
    .orderBy('plannedRisk.id')
    .execute()

export const listDraftRiskPlans = cached((db) =>
  db.selectFrom('riskPlan').selectAll().where('state', '=', 'draft').orderBy('id').execute(),
)
