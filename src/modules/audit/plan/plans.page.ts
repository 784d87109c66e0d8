import {can, canSome} from '#core'
import {formatDay} from '#thai'
import type {PageReader} from '#web'
import {listPage} from '#web'
import {auditTabs} from '../audit-tabs.ts'
import type {AnnualAuditPlanTable, PlanEditionTable} from '../tables.ts'
import {editionBadge, nameOf} from './annual-audit-plan.page.ts'
import {planPath, plansPath} from './annual-audit-plan.ts'

/** The plans of all years, the latest first. */
export function plansPage(plans: AnnualAuditPlanTable[], editions: PlanEditionTable[], {ability, lang, t}: PageReader) {
  const title = t('audit.plan.many')
  const day = (of: string | null) => (of ? formatDay(of, lang, 'short') : null)
  return listPage(
    {
      title,
      lead: t('audit.plan.lead'),
      ...auditTabs('plans', ability, t),
      add: canSome(ability, 'draft', 'AnnualAuditPlan') ? `${plansPath}/new` : null,
      addLabel: t('audit.planForm.new.title'),
      empty: {why: t('audit.plan.none'), todo: t('audit.plan.noneTodo'), action: null},
    },
    'audit.plan.one',
    plans.map((plan) => {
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
    }),
    [
      {label: 'audit.state.title', of: ({badge}) => badge},
      {label: 'audit.approvedOn', of: ({approvedOn}) => approvedOn, as: 'nowrap'},
      {label: 'audit.publishedOn', of: ({publishedOn}) => publishedOn, as: 'nowrap'},
    ],
    t,
  )
}
