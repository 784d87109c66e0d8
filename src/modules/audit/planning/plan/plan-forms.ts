// What the forms of an annual plan share.
import type {Deps} from '#core'
import {conflict, notFound} from '#lib'
import {type Ctx, formGroup, loadById, type Routes} from '#web'
import type {AnnualAuditPlanTable, PlanEditionTable} from '../../tables.ts'
import {editionsOfPlans, plans} from './annual-audit-plan.store.ts'
import {planPath, plansPath} from './annual-audit-plan.ts'

/** A plan with its latest edition. */
export type LoadedPlan = AnnualAuditPlanTable & {edition: PlanEditionTable}

export const loadPlan =
  (deps: Deps, action: 'draft' | 'propose') =>
  async (ctx: Ctx): Promise<LoadedPlan> => {
    const plan = await loadById(deps, plans, action)(ctx)
    const [edition] = await editionsOfPlans(deps.db, [plan.id])
    if (!edition) throw notFound()
    return {...plan, edition}
  }

export function requireDraft({edition}: LoadedPlan): void {
  if (edition.state !== 'draft') throw conflict('audit.problem.notADraft')
}

export const yearOfPlan = ({fiscalYear}: LoadedPlan) => ({year: fiscalYear})

export const planForms = (router: Routes, deps: Deps) =>
  formGroup(router, deps, {
    messages: 'audit',
    keyOf: (name) => `audit.planForm.${name}`,
    load: loadPlan(deps, 'draft'),
    above: (plan, t) => [
      {label: t('audit.plan.many'), href: plansPath},
      {label: t('audit.plan.ofYear', yearOfPlan(plan)), href: planPath(plan.id)},
    ],
  })
