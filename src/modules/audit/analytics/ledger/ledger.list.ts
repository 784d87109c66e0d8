// The ledgers of an engagement.
import {defineList} from '#services/lists'
import {loadEngagementHeaderWithAccess} from '../../fieldwork/paper/read-paper.ts'
import {getWorkingPaperReadOnlyReason} from '../../fieldwork/paper/working-paper.ts'
import {buildLedgerBadge, ledgerListCrumbs} from './ledger.page.ts'
import {ledgers} from './ledger.store.ts'
import {ledgerPath, ledgersPath} from './ledger.ts'
import type {LedgerTable} from './tables.ts'

export const ledgerList = defineList<LedgerTable, Awaited<ReturnType<typeof loadEngagementHeaderWithAccess>>>({
  path: ledgersPath(':id'),
  title: 'ledger.many',
  allows: () => true,
  load: loadEngagementHeaderWithAccess,
  isGrouped: false,
  exports: false,
  open({deps: {db}, ability, t}, {engagement, writes}) {
    const why = getWorkingPaperReadOnlyReason(engagement)
    return {
      columns: [
        {name: 'name', label: t('ledger.one'), value: (row) => row.title, sortOnly: true},
        {name: 'kind', label: t('ledger.field.kind'), value: (row) => t(`ledger.kind.${row.kind}`), under: 'name'},
        {name: 'file', label: t('ledger.field.fileName'), value: (row) => row.fileName, under: 'name', sortOnly: true},
        {name: 'count', label: t('ledger.field.rowCount'), kind: 'number', value: (row) => row.rowCount},
        {name: 'total', label: t('ledger.totalInBaht'), kind: 'money', value: (row) => row.total},
        {
          name: 'state',
          label: t('ledger.stateLabel'),
          value: (row) => buildLedgerBadge(row, t).label,
          tone: (row) => buildLedgerBadge(row, t).tone,
          width: 'nowrap',
        },
      ],
      readAll: () => ledgers.all(db, ability).where('engagementId', '=', engagement.id).orderBy('id').execute(),
      href: ledgerPath,
      page: () => ({
        above: ledgerListCrumbs(engagement, t).slice(0, -1),
        lead: t('ledger.lead'),
        add: writes && {label: t('ledger.add'), href: `${ledgersPath(engagement.id)}/new`},
        empty: {why: t('ledger.none'), todo: why && t(why.key)},
      }),
    }
  },
})
