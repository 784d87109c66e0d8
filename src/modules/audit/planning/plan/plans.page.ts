import {can, canSome, type Deps} from '#core'
import {idsOf} from '#lib'
import {plainList} from '#services/lists'
import {formatDay} from '#thai'
import {auditTabs} from '../../audit-tabs.ts'
import {editionBadge, nameOf} from './annual-audit-plan.page.ts'
import {editionsOfPlans, visiblePlans} from './annual-audit-plan.store.ts'
import {planPath, plansPath} from './annual-audit-plan.ts'

/** The plans of all years, the latest first. */
export const planList = (deps: Deps) =>
  plainList(deps, {
    path: plansPath,
    messages: 'audit.plan',
    lead: 'audit.plan.lead',
    todo: 'audit.plan.noneTodo',
    allows: (ability) => canSome(ability, 'read', 'AnnualAuditPlan'),
    async items({ability, lang, t}) {
      const plans = await visiblePlans(deps.db, ability)
      const editions = await editionsOfPlans(deps.db, idsOf(plans))
      const day = (of: string | null) => (of ? formatDay(of, lang, 'short') : null)
      return plans.map((plan) => {
        const inspects = can(ability, 'inspect', 'AnnualAuditPlan', plan)
        const shown = editions.find(({planId, state}) => planId === plan.id && (inspects || state === 'approved'))
        const edition = shown && shown.number > 1 ? t('audit.plan.editionNumber', {number: shown.number}) : null
        return {
          id: plan.id,
          href: planPath(plan.id),
          name: nameOf(plan.fiscalYear, t),
          badge: shown ? editionBadge(shown, t) : null,
          under: edition,
          edition,
          approvedOn: day(plan.approvedOn),
          publishedOn: day(plan.publishedOn),
        }
      })
    },
    columns: [
      {label: 'audit.state.title', of: ({badge}) => badge},
      {label: 'audit.approvedOn', of: ({approvedOn}) => approvedOn, as: 'nowrap'},
      {label: 'audit.publishedOn', of: ({publishedOn}) => publishedOn, as: 'nowrap'},
    ],
    add: {
      path: `${plansPath}/new`,
      label: 'audit.planForm.new.title',
      allows: (ability) => canSome(ability, 'draft', 'AnnualAuditPlan'),
    },
    place: ({ability, t}) => auditTabs('plans', ability, t),
  })
