import {canSome} from '#core'
import {defineList} from '#services/lists'
import {auditTabs, toListNavigation} from '../../audit-tabs.ts'
import {buildApprovalColumns} from '../approval-columns.ts'
import {formatLongTermPlanName} from './long-term-audit-plan.page.ts'
import {visibleLongTermPlans} from './long-term-audit-plan.store.ts'
import {longTermPlanPath, longTermPlansPath} from './long-term-audit-plan.ts'

type ListedPlan = Awaited<ReturnType<typeof visibleLongTermPlans>>[number]

export const longTermPlanList = defineList<ListedPlan>({
  path: longTermPlansPath,
  title: 'audit.longTerm.one',
  allows: (ability) => canSome(ability, 'read', 'LongTermAuditPlan'),
  isGrouped: false,
  exports: false,
  open({deps, ability, t}) {
    const add = canSome(ability, 'draft', 'LongTermAuditPlan')
      ? {label: t('audit.longTerm.new.title'), href: `${longTermPlansPath}/new`}
      : null
    return {
      columns: [
        {
          name: 'name',
          label: t('audit.longTerm.one'),
          value: (row) => formatLongTermPlanName(row, t),
          remarks: ({edition}) => [t('audit.longTerm.edition', {edition})],
          sortOnly: true,
        },
        ...buildApprovalColumns<ListedPlan>(t),
        {
          name: 'planned',
          label: t('audit.longTerm.itemCount'),
          kind: 'number',
          value: (row) => Number(row.items),
          sortOnly: true,
        },
      ],
      readAll: () => visibleLongTermPlans(deps.db, ability),
      href: ({id}) => longTermPlanPath(id),
      page: () => ({
        ...toListNavigation(auditTabs('longTerm', ability, t)),
        lead: t('audit.longTerm.lead'),
        add,
        empty: {why: t('audit.longTerm.none'), todo: t('audit.longTerm.noneTodo'), action: add},
      }),
    }
  },
})
