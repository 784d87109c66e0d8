// The annual plans of all years, the latest first.
import {type Ability, can, canSome, type Reader} from '#core'
import {pluckIds} from '#lib'
import {defineList} from '#services/lists'
import {auditTabs, toListNavigation} from '../../audit-tabs.ts'
import {buildApprovalColumns} from '../approval-columns.ts'
import {formatAnnualPlanName} from './annual-audit-plan.page.ts'
import {listAnnualPlanEditions, visiblePlans} from './annual-audit-plan.store.ts'
import {planPath, plansPath} from './annual-audit-plan.ts'

/** Each plan has the state of its latest edition. An agency sees only the approved edition. */
async function listPlans(db: Reader, ability: Ability) {
  const plans = await visiblePlans(db, ability)
  const editions = await listAnnualPlanEditions(db, pluckIds(plans))
  return plans.map((plan) => {
    const inspects = can(ability, 'inspect', 'AnnualAuditPlan', plan)
    const shown = editions.find(({planId, state}) => planId === plan.id && (inspects || state === 'approved'))
    return {...plan, state: shown?.state ?? null, edition: shown?.number ?? 1}
  })
}

type ListedPlan = Awaited<ReturnType<typeof listPlans>>[number]

export const planList = defineList<ListedPlan>({
  path: plansPath,
  title: 'audit.nav',
  allows: (ability) => canSome(ability, 'read', 'AnnualAuditPlan'),
  isGrouped: false,
  exports: false,
  open: ({deps, ability, t}) => ({
    columns: [
      {
        name: 'name',
        label: t('audit.plan.one'),
        kind: 'number',
        value: (row) => row.fiscalYear,
        text: (row) => formatAnnualPlanName(row.fiscalYear, t),
        remarks: ({edition}) => [edition > 1 && t('audit.plan.editionNumber', {number: edition})],
        sortOnly: true,
      },
      ...buildApprovalColumns<ListedPlan>(t),
      {name: 'publishedOn', label: t('audit.publishedOn'), kind: 'day', value: (row) => row.publishedOn},
    ],
    readAll: () => listPlans(deps.db, ability),
    href: ({id}) => planPath(id),
    page: () => ({
      ...toListNavigation(auditTabs('plans', ability, t)),
      lead: t('audit.plan.lead'),
      add: canSome(ability, 'draft', 'AnnualAuditPlan') && {
        label: t('audit.planForm.new.title'),
        href: `${plansPath}/new`,
      },
      empty: {why: t('audit.plan.none'), todo: t('audit.plan.noneTodo')},
    }),
  }),
})
