import {buildNameLookup, cached, entity, type Reader, translator, withEvents} from '#core'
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

export const listDraftRiskPlans = cached((db) =>
  db.selectFrom('riskPlan').selectAll().where('state', '=', 'draft').orderBy('id').execute(),
)
