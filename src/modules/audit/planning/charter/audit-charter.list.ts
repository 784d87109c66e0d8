import {canSome} from '#core'
import {defineList} from '#services/lists'
import {auditTabs, toListNavigation} from '../../audit-tabs.ts'
import type {AuditCharterTable} from '../../tables.ts'
import {buildApprovalColumns} from '../approval-columns.ts'
import {visibleCharters} from './audit-charter.store.ts'
import {charterPath, chartersPath} from './audit-charter.ts'

export const charterList = defineList<AuditCharterTable>({
  path: chartersPath,
  title: 'audit.charter.one',
  allows: (ability) => canSome(ability, 'read', 'AuditCharter'),
  isGrouped: false,
  exports: false,
  async open({deps, ability, t}) {
    const rows = await visibleCharters(deps.db, ability)
    const hasDraft = rows.some(({state}) => state === 'draft' || state === 'proposed')
    return {
      columns: [
        {
          name: 'name',
          label: t('audit.charter.one'),
          kind: 'number',
          value: (row) => row.edition,
          text: ({edition}) => t('audit.charter.edition', {edition}),
          sortOnly: true,
        },
        ...buildApprovalColumns<AuditCharterTable>(t),
        {name: 'publishedOn', label: t('audit.publishedOn'), kind: 'day', value: (row) => row.publishedOn},
        {name: 'reviewedOn', label: t('audit.charter.reviewedOn'), kind: 'day', value: (row) => row.reviewedOn},
      ],
      readAll: () => rows,
      href: ({id}) => charterPath(id),
      page: () => ({
        ...toListNavigation(auditTabs('charter', ability, t)),
        lead: t('audit.charter.lead'),
        add: canSome(ability, 'draft', 'AuditCharter') &&
          !hasDraft && {label: t('audit.charter.new.title'), href: `${chartersPath}/new`},
        empty: {why: t('audit.charter.none'), todo: t('audit.charter.noneTodo')},
      }),
    }
  },
})
