// What the forms of an annual plan share: their address, loader and breadcrumbs.

import type {Deps} from '#core'
import {conflict, notFound} from '#lib'
import {type Ctx, createRecordByIdLoader, formGroup, type Routes} from '#web'
import type {AnnualAuditPlanTable, PlanEditionTable} from '../../tables.ts'
import {annualAuditPlans, listAnnualPlanEditions} from './annual-audit-plan.store.ts'
import {planPath, plansPath} from './annual-audit-plan.ts'

/** A plan with its latest edition. */
export type AnnualPlanWithEdition = AnnualAuditPlanTable & {edition: PlanEditionTable}

export const loadAnnualPlan =
  (deps: Deps, action: 'draft' | 'propose') =>
  async (ctx: Ctx): Promise<AnnualPlanWithEdition> => {
    const plan = await createRecordByIdLoader(deps, annualAuditPlans, action)(ctx)
    const [edition] = await listAnnualPlanEditions(deps.db, [plan.id])
    if (!edition) throw notFound()
    return {...plan, edition}
  }

export function assertAnnualPlanDraft({edition}: AnnualPlanWithEdition): void {
  if (edition.state !== 'draft') throw conflict('audit.problem.notADraft')
}

export const yearOfPlan = ({fiscalYear}: AnnualPlanWithEdition) => ({year: fiscalYear})

export const planForms = (router: Routes, deps: Deps) =>
  formGroup(router, deps, {
    messages: 'audit',
    keyOf: (name) => `audit.planForm.${name}`,
    load: loadAnnualPlan(deps, 'draft'),
    above: (plan, t) => [
      {label: t('audit.nav'), href: plansPath},
      {label: t('audit.plan.ofYear', yearOfPlan(plan)), href: planPath(plan.id)},
    ],
  })

export const planRoute = `${plansPath}/:id`
