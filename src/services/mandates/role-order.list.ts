// The list of the role assignments that a signed order has confirmed.
import {canSome} from '#core'
import {buildGrantRows, selectGrantsConfirmedByOrder} from '#services/accounts'
import {buildListExportEvent, defineList} from '#services/lists'
import type {Day} from '#thai'
import {roleOrdersPath} from './role-order.ts'

type OrderedGrant = Awaited<ReturnType<typeof buildGrantRows>>[number] & {
  order: {paperNumber: string | null; doneOn: Day; signer: string | null} | undefined
}

export const roleOrderList = defineList<OrderedGrant>({
  path: roleOrdersPath,
  title: 'identity.order.many',
  allows: (ability) => canSome(ability, 'follow', 'RoleGrant'),
  isGrouped: false,
  exports: true,
  open: async ({deps, ability, purpose, lang, t}) => ({
    columns: [
      {
        name: 'name',
        label: t('identity.order.one'),
        value: ({role, account}) => t('identity.grant.sentence', {role, name: account ?? ''}),
        sortOnly: true,
      },
      {name: 'unit', label: t('identity.grant.unit'), value: (row) => row.where, under: 'name'},
      {
        name: 'paperNumber',
        label: t('identity.order.field.paperNumber'),
        value: (row) => row.order?.paperNumber ?? null,
      },
      {name: 'doneOn', label: t('paperRecord.field.doneOn'), kind: 'day', value: (row) => row.order?.doneOn ?? null},
      {name: 'signer', label: t('paperRecord.field.signer'), value: (row) => row.order?.signer ?? null},
      {name: 'recordedBy', label: t('paperRecord.column.recordedBy'), value: (row) => row.confirmedBy},
    ],
    async readAll() {
      const grants = await selectGrantsConfirmedByOrder(deps.db, ability).execute()
      return (await buildGrantRows(deps, ability, grants, lang)).map((row, at) => ({...row, order: grants[at]}))
    },
    href: (row) => row.href,
    page: () => ({
      lead: t('identity.order.lead'),
      add: canSome(ability, 'record', 'RoleGrant') && {
        label: t('identity.order.form.confirm.title'),
        href: `${roleOrdersPath}/new`,
      },
      empty: {why: t('identity.order.none')},
    }),
    ...(purpose === 'export' && {exportEventOf: await buildListExportEvent(deps.db, 'identity.role-grant.exported')}),
  }),
})
