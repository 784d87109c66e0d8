import {type Ability, canSome, type Translate} from '#core'
import {type Day, daysBetween, fullName} from '#thai'
import {pageHead, withQuery} from '#web'
import {writePlace} from '../day-place.ts'
import type {Entry} from '../entry/entry.ts'
import {officialPath, officialsPath} from '../official/official.ts'
import type {UnderWay} from '../order/list/list.store.ts'
import {orderPath, ordersPath, startPath} from '../order/order.ts'
import type {Directory} from '../unit/unit-directory.ts'
import {type ContractRow, type countContracts, noEnd} from './contract.store.ts'
import {type ContractFilter, contractsPath, contractTabs, fieldsOf} from './contract.ts'

export type ContractsRead = {
  rows: ContractRow[]
  later: boolean
  counts: Awaited<ReturnType<typeof countContracts>>
  contracts: ReadonlyMap<string, Entry[]>
  renewals: UnderWay
  filter: ContractFilter
  directory: Directory
  today: Day
}

export function contractsPage(read: ContractsRead, ability: Ability, t: Translate) {
  const {rows, later, counts, filter, directory} = read
  const fields = fieldsOf(filter)
  const last = rows.at(-1)
  const chips = filter.unit
    ? [
        {
          label: directory.get(filter.unit)?.label ?? filter.unit,
          href: withQuery(contractsPath, fieldsOf(filter, 'unit')),
        },
      ]
    : []
  return {
    ...pageHead(t('personnel.contract.many'), {label: t('personnel.official.list.title'), href: officialsPath}),
    sentence: t(`personnel.contract.sentence.${filter.tab}`, {count: counts[filter.tab]}),
    add: canSome(ability, 'draft', 'Order') ? `${ordersPath}/new` : null,
    tabs: contractTabs.map((tab) => ({
      label: t('personnel.contract.tab', {tab: t(`personnel.contract.${tab}`), count: counts[tab]}),
      href: withQuery(contractsPath, fieldsOf({...filter, tab})),
      current: tab === filter.tab,
    })),
    filters: {href: withQuery(`${contractsPath}/filters`, fields), count: chips.length},
    chips,
    clear: withQuery(contractsPath, fieldsOf({...filter, unit: ''})),
    export: canSome(ability, 'export', 'Official')
      ? {href: withQuery(`${contractsPath}/export.xlsx`, fields), count: null}
      : null,
    items: rows.map((row) => contractItem(row, {...read, drafts: canSome(ability, 'draft', 'Order')}, t)),
    next:
      later && last ? withQuery(contractsPath, [...fields, ['after', writePlace({...last, day: last.endsOn})]]) : null,
    total: counts[filter.tab],
    empty:
      rows.length > 0
        ? null
        : {
            why: t(`personnel.contract.empty.${filter.tab}`),
            todo: null,
            action: chips.length > 0 ? {label: t('list.clear'), href: contractsPath} : null,
          },
  }
}

export function contractItem(
  row: ContractRow,
  {
    contracts,
    renewals,
    directory,
    today,
    drafts,
  }: Pick<ContractsRead, 'contracts' | 'renewals' | 'directory' | 'today'> & {drafts: boolean},
  t: Translate,
) {
  const contract = contracts.get(row.id)?.at(-1)
  const renewal = renewals.get(row.id)
  return {
    id: row.id,
    href: officialPath(row.id),
    name: fullName(row),
    position: row.positionTitle,
    unit: directory.get(row.unitId)?.label ?? '',
    number: String(contract?.details.contractNumber ?? ''),
    from: contract?.validFrom ?? null,
    to: row.endsOn === noEnd ? null : row.endsOn,
    left: leftOf(today, row.endsOn, t),
    renew: !renewal && drafts ? startPath('renew', row.id) : null,
    renewal: renewal ? {label: t(`order.state.${renewal.state}`), href: orderPath(renewal.orderId)} : null,
  }
}

function leftOf(today: Day, endsOn: Day, t: Translate): string {
  if (endsOn === noEnd) return t('personnel.contract.notRecorded')
  const days = daysBetween(today, endsOn)
  return days < 0 ? t('personnel.contract.over', {count: -days}) : t('personnel.retirement.left', {count: days})
}
