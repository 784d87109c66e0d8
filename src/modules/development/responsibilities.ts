import {can} from '#core'
import type {ResponsibilityKind} from '#services/handover'
import {fullName} from '#thai'
import {listOpenPlansBySuperior} from './plan/plan.store.ts'
import {individualPlanPath, individualPlanSubject} from './plan/plan.ts'

/**
 * Declares that a superior is responsible for subordinates' individual development plans. When the superior leaves, no
 * one has to pick a replacement: `syncPlanSuperiors` reassigns each plan to the unit's head or appraiser.
 */
const individualPlan: ResponsibilityKind = {
  label: 'individualPlan.handover',
  columns: ['individual_plan.superior_id', 'individual_plan.upper_id'],
  of: async (db, {officialId}, _day, t) =>
    (await listOpenPlansBySuperior(db, officialId)).map((plan) => ({
      id: plan.id,
      label: t('individualPlan.about', {name: fullName(plan), year: plan.fiscalYear}),
      href: individualPlanPath(plan.id),
      mayRead: (ability) => can(ability, 'read', individualPlanSubject, plan),
      mayPass: (ability) => can(ability, 'transcribe', individualPlanSubject, plan),
    })),
}

export const responsibilities = {individualPlan}
