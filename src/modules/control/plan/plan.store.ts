import {buildNameLookup, cached, entity, type Reader, translator, withEvents} from '#core'
import {selectSignedSteps} from '#services/approvals'
import {controlApprovalTypes, riskPlanPath, riskPlanSubject} from '../control.ts'
import {sortRisksByScore} from './plan.ts'

export const riskPlans = entity('riskPlan', {
  subject: riskPlanSubject,
  event: 'control.plan',
  name: buildNameLookup('riskPlan', ({fiscalYear}) => translator('th')('control.name.plan', {fiscalYear})),
  lists: ['signature'],
  unlogged: ['content', 'figures'],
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

/** The date and signature of the plan's latest approval. */
export const findLastPlanApproval = (db: Reader, planId: string) =>
  selectSignedSteps(db)
    .innerJoin('decision', 'decision.id', 'step.decisionId')
    .clearSelect()
    .select(['doneOn as signedOn', 'lines as signature'])
    .where('decision.subject', '=', riskPlanSubject)
    .where('decision.subjectId', '=', planId)
    .where('decision.matter', '=', controlApprovalTypes.plan)
    .where('decision.state', '=', 'approved')
    .where('step.outcome', '=', 'approve')
    .orderBy('decision.id', 'desc')
    .executeTakeFirst()

export const listDraftRiskPlans = cached((db) =>
  db.selectFrom('riskPlan').selectAll().where('state', '=', 'draft').orderBy('id').execute(),
)
