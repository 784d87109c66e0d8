// The contracts of government employees by their last day, and whether their renewal is under way.
import {canSome} from '#core'
import {pluckIds} from '#lib'
import {defineList, type ListColumn, type ListQuery, type ListRequest, notApplicable} from '#services/lists'
import {type Day, daysBetween, fullName} from '#thai'
import {withQuery} from '#web'
import {decodeDateCursor, encodeDateCursor} from '../date-cursor.ts'
import {loadContractEntries} from '../entry/entry.store.ts'
import type {PersonnelEntry} from '../entry/entry.ts'
import {agencyColumn, nameColumn, pendingOrderColumn, personnelCoverage} from '../list-columns.ts'
import {createOfficialExportEventBuilder} from '../official/list/list.export.ts'
import {listUnitAndSubunitIds} from '../official/list/list.ts'
import {officialPath, officialsPath} from '../official/official.ts'
import {findPendingOrdersByOfficial} from '../order/list/list.store.ts'
import {newOrderForOfficialPath, type OrderState, ordersPath} from '../order/order.ts'
import {canReadRosterColumn} from '../roster/columns.ts'
import {listReadableUnitOptions} from '../roster/roster.filter.ts'
import {type UnitDirectory, unitDirectory} from '../unit/unit-directory.ts'
import {
  type ContractQuery,
  type ContractRow,
  countContracts,
  listContractRows,
  placeholderContractEndDate,
} from './contract.store.ts'
import {
  contractImportPath,
  contractsPath,
  contractTabs,
  getContractRenewalCutoff,
  readContractFilter,
} from './contract.ts'

type Row = ContractRow & {
  contract?: PersonnelEntry | undefined
  order?: {orderId: string; state: OrderState} | undefined
}

const detailedColumns = ['number', 'startsOn', 'order']

const endOf = ({endsOn}: Row): Day | null => (endsOn === placeholderContractEndDate ? null : endsOn)

function buildColumns({ability, today, t}: ListRequest, directory: UnitDirectory): ListColumn<Row>[] {
  function describeDaysLeft(endsOn: Day) {
    const days = daysBetween(today, endsOn)
    return days < 0
      ? {text: t('personnel.contract.over', {count: -days}), tone: 'attention'}
      : t('personnel.probation.left', {count: days})
  }
  return [
    {...nameColumn<Row>(t), text: fullName},
    {name: 'positionTitle', label: t('personnel.official.position'), value: (row) => row.positionTitle, under: 'name'},
    agencyColumn<Row>(directory, (row) => row.unitId, t),
    {
      name: 'number',
      label: t('personnel.contract.head.number'),
      value: ({contract}) => String(contract?.details.contractNumber ?? ''),
      sortOnly: true,
    },
    {
      name: 'startsOn',
      label: t('personnel.contract.head.from'),
      kind: 'day',
      value: (row) => row.contract?.validFrom ?? null,
    },
    {
      name: 'endsOn',
      label: t('personnel.contract.head.to'),
      kind: 'day',
      value: endOf,
      remarks: (row) => [endOf(row) && describeDaysLeft(row.endsOn)],
    },
    {
      name: 'daysOver',
      label: t('personnel.contract.head.daysOver'),
      kind: 'number',
      value: (row) => endOf(row) && (row.endsOn < today ? daysBetween(row.endsOn, today) : notApplicable),
      sortOnly: true,
      averagedOnly: true,
      bands: [31, 91, 181],
    },
    ...pendingOrderColumn<Row>(ability, t('personnel.contract.head.renewal'), t),
  ]
}

export const contractList = defineList<Row>({
  path: contractsPath,
  title: 'personnel.contract.many',
  allows: (ability) => canSome(ability, 'read', 'Official'),
  isGrouped: true,
  exports: {allows: (ability) => canSome(ability, 'export', 'Official')},
  area: 'people',
  offers: (ability) => canReadRosterColumn(ability, 'service'),
  coverage: personnelCoverage,
  liftedDefaults: {tab: 'dates'},
  reports: [
    {
      title: 'personnel.contract.report',
      query: {tab: 'due'},
      keywords: 'ต่อสัญญา หมดสัญญา renewal expiring',
    },
  ],
  async open(request) {
    const {deps, ability, query, today, purpose, t} = request
    const {db} = deps
    const {tab, unit} = readContractFilter(query)
    const directory = await unitDirectory(db)
    const question: ContractQuery = {
      units: unit === '' ? null : listUnitAndSubunitIds(directory, unit),
      until: getContractRenewalCutoff(today),
      may: purpose === 'export' ? 'export' : 'read',
    }
    const counts = await countContracts(db, ability, question)
    const canDraft = canSome(ability, 'draft', 'Order')

    async function withDetails(rows: readonly Row[]): Promise<Row[]> {
      const contracts = await loadContractEntries(db, pluckIds(rows))
      const orders = await findPendingOrdersByOfficial(db, ability, pluckIds(rows), ['renew'])
      return rows.map((row) => ({...row, contract: contracts.get(row.id)?.at(-1), order: orders.get(row.id)}))
    }

    async function readPage({after = ''}: ListQuery, limit: number) {
      const rows = await listContractRows(db, ability, question, {
        tab,
        after: decodeDateCursor(after),
        limit: limit + 1,
      })
      const last = rows.length > limit ? rows[limit - 1] : undefined
      const next = last ? {after: encodeDateCursor({...last, day: last.endsOn})} : null
      return {rows: rows.slice(0, limit), next, total: counts[tab]}
    }

    return {
      columns: buildColumns(request, directory),
      readPage,
      async readAll(columnNames) {
        const {rows} = await readPage({}, counts[tab])
        return columnNames.some((name) => detailedColumns.includes(name)) ? withDetails(rows) : rows
      },
      withDetails,
      shown: ['name', 'positionTitle', 'agency', 'number', 'endsOn', 'order'],
      href: ({id}) => officialPath(id),
      ticks: {kind: 'Official', suggested: {orderKind: 'renew'}},
      rowActions: ({id, order}) => [
        canDraft && !order && {label: t('personnel.contract.renew'), href: newOrderForOfficialPath('renew', id)},
      ],
      filters: () => [
        {
          name: 'tab',
          label: 'personnel.contract.which',
          options: contractTabs.map((value) => ({value, label: t(`personnel.contract.${value}`)})),
          blank: 'personnel.contract.due',
        },
        {name: 'unit', label: 'personnel.official.unit', options: listReadableUnitOptions(ability, directory, unit)},
      ],
      page: () => ({
        above: [{label: t('personnel.official.list.title'), href: officialsPath}],
        lead: t(unit ? 'list.selected' : `personnel.contract.sentence.${tab}`, {count: counts[tab]}),
        add: canDraft && {label: t('personnel.contract.add'), href: `${ordersPath}/new`},
        links: [canSome(ability, 'correct', 'Official') && {label: t('contractImport.link'), href: contractImportPath}],
        tabs: contractTabs.map((each) => ({
          label: t('personnel.contract.tab', {tab: t(`personnel.contract.${each}`), count: counts[each]}),
          href: withQuery(contractsPath, {tab: each === 'due' ? null : each, unit}),
          current: each === tab,
        })),
        empty: {why: t(`personnel.contract.empty.${tab}`)},
      }),
      exportEventOf: createOfficialExportEventBuilder(ability, unit, directory),
    }
  },
})
