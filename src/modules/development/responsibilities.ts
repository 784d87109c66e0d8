import {can} from '#core'
import type {ResponsibilityKind} from '#services/handover'
import {fullName} from '#thai'
import {openPlansUnder} from './plan/plan.store.ts'
import {planPath, planSubject} from './plan/plan.ts'

/**
 * A superior's responsibility for individual plans. No successor is chosen by hand: `syncPlanSuperiors` assigns each
 * plan to the unit's head or appraiser.
 */
const individualPlan: ResponsibilityKind = {
  label: 'individualPlan.handover',
  columns: ['individual_plan.superior_id', 'individual_plan.upper_id'],
  of: async (db, {officialId}, _day, t) =>
    (await openPlansUnder(db, officialId)).map((plan) => ({
      id: plan.id,
      label: t('individualPlan.about', {name: fullName(plan), year: plan.fiscalYear}),
      href: planPath(plan.id),
      mayRead: (ability) => can(ability, 'read', planSubject, plan),
      mayPass: (ability) => can(ability, 'transcribe', planSubject, plan),
    })),
}

export const responsibilities = {individualPlan}
