// The list of delegation and acting orders, the latest first.

import {type Ability, approverOffices, canSome, mandateKinds, recordKinds} from '#core'
import {pluckIds} from '#lib'
import {parseMandateDocumentTypes} from '#services/accounts'
import {
  defineList,
  hiddenValue,
  type ListColumn,
  type ListRequest,
  notApplicable,
  translatedCodes,
} from '#services/lists'
import {loadDelegableMatters} from './delegable.ts'
import {mandateStateTones} from './mandate.page.ts'
import {
  listMandateIdsOfOrders,
  listMandates,
  listMandateUnitOptions,
  type MandateRow,
  visibleMandates,
} from './mandate.store.ts'
import {mandateEndDate, mandatePath, mandateState, mandatesPath} from './mandate.ts'

/** `href` leads to the mandate or to its personnel order. It is null if the reader may open neither. */
type Row = MandateRow & {href: string | null}

/**
 * Reads the mandates that the reader may open. Readers of personnel orders also get the mandates of those orders, and
 * the ones recorded from paper, which the page of their unit announces.
 */
async function readRows({deps, ability, actor}: ListRequest): Promise<Row[]> {
  const {db} = deps
  const own = (await visibleMandates(db, ability)).map((row) => ({...row, href: mandatePath(row.id)}))
  const orders = recordKinds(deps).get('Order')
  const readableOrders = orders?.readable(db, ability)
  if (!readableOrders) return own
  const ownById = new Map(own.map((row) => [row.id, row]))
  const ordered = new Set(pluckIds(await listMandateIdsOfOrders(db, readableOrders)))
  const seesAnnounced = actor.officialId !== null || canSome(ability, 'draft', 'Order')
  return (await listMandates(db, {})).flatMap((row): Row | Row[] => {
    const isConfirmed = row.awaitsSecond === 0 || row.confirmedAt !== null
    const isListed = isConfirmed && (row.orderId === null ? seesAnnounced : ordered.has(row.id))
    return ownById.get(row.id) ?? (isListed ? {...row, href: (row.orderId && orders?.href?.(row.orderId)) ?? null} : [])
  })
}

/** The columns that the page of a unit shows to all staff. */
const announcedColumns = ['name', 'position', 'kind', 'office', 'unit', 'fromDay', 'toDay', 'state']

const hideUnannounced = (column: ListColumn<Row>): ListColumn<Row> =>
  announcedColumns.includes(column.name)
    ? column
    : {...column, value: (row) => (row.href === null ? hiddenValue : column.value(row))}

/** Anybody else reads only the orders that name him. */
const readsOthersMandates = (ability: Ability): boolean =>
  canSome(ability, 'record', 'Mandate') || canSome(ability, 'confirm', 'Mandate') || canSome(ability, 'read', 'Order')

async function buildColumns({deps, today, t}: ListRequest): Promise<ListColumn<Row>[]> {
  // The earliest possible date also gives the units that have since closed, which an older order may name.
  const units = new Map((await listMandateUnitOptions(deps.db, '0001-01-01')).map(({id, label}) => [id, label]))
  const matters = await loadDelegableMatters(deps.modules)
  return [
    {name: 'name', label: t('mandate.account'), value: (row) => row.accountOwner},
    {name: 'position', label: t('mandate.position'), value: (row) => row.position, under: 'name'},
    {
      name: 'kind',
      label: t('mandate.kind'),
      value: (row) => row.kind,
      ...translatedCodes(mandateKinds, 'decision.capacity', t),
    },
    {
      name: 'office',
      label: t('mandate.office'),
      value: (row) => row.office,
      ...translatedCodes(approverOffices.toReversed(), 'decision.office', t),
      under: 'kind',
    },
    {name: 'unit', label: t('mandate.unit'), value: (row) => row.unitId, valueLabel: (id) => units.get(id) ?? id},
    {name: 'order', label: t('mandate.order'), value: (row) => row.orderNumber, sortOnly: true},
    {name: 'orderedOn', label: t('mandate.orderedOn'), kind: 'day', value: (row) => row.orderedOn},
    {name: 'fromDay', label: t('mandate.fromDay'), kind: 'day', value: (row) => row.fromDay},
    {
      name: 'toDay',
      label: t('mandate.toDay'),
      kind: 'day',
      value: (row) => mandateEndDate(row) ?? notApplicable,
      notApplicableLabel: t('mandate.noEnd'),
    },
    {
      name: 'state',
      label: t('mandate.status'),
      value: (row) => mandateState(row, today),
      ...translatedCodes(Object.keys(mandateStateTones), 'mandate.state', t),
      tone: (row) => mandateStateTones[mandateState(row, today)],
    },
    {
      name: 'matters',
      label: t('mandate.matters'),
      value: (row) =>
        parseMandateDocumentTypes(row)
          ?.map((matter) => t(matters.get(matter)?.label ?? 'mandate.unknownMatter'))
          .join(', ') ?? t('mandate.allMatters'),
      sortOnly: true,
    },
    {
      name: 'amountLimit',
      label: t('mandate.limit'),
      kind: 'money',
      value: (row) => row.amountLimit ?? notApplicable,
      notApplicableLabel: t('mandate.noLimit'),
      averagedOnly: true,
    },
    {name: 'recordedBy', label: t('mandate.recordedBy'), value: (row) => row.recordedByName},
  ]
}

export const mandateList = defineList<Row>({
  path: mandatesPath,
  title: 'mandate.title',
  allows: (ability) => canSome(ability, 'read', 'Mandate'),
  isGrouped: true,
  exports: true,
  area: 'office',
  offers: readsOthersMandates,
  coverage: {
    wholeFor: ['governor', 'deputy-governor', 'front-office'],
    note: 'list.covers.readable',
  },
  reports: [
    {
      title: 'mandate.reports.inForce',
      query: {'is.state': 'in-force', sort: 'toDay'},
      keywords: 'มอบอำนาจ รักษาราชการแทน ปฏิบัติราชการแทน ใกล้สิ้นสุด หมดอายุ delegation acting expire',
    },
  ],
  async open(request) {
    const {deps, ability, t} = request
    const secretIds = new Set<string | null>()
    const mayRecord = canSome(ability, 'record', 'Mandate')
    return {
      columns: (await buildColumns(request)).map(hideUnannounced),
      shown: ['name', 'position', 'kind', 'office', 'unit', 'order', 'fromDay', 'toDay', 'state'],
      async readAll() {
        const rows = await readRows(request)
        const orders = recordKinds(deps).get('Order')
        for (const id of new Set(rows.flatMap(({orderId}) => orderId ?? [])))
          if (await orders?.isSecret?.(deps, id)) secretIds.add(id)
        return rows
      },
      isSecretRow: ({orderId}) => secretIds.has(orderId),
      href: ({href}) => href,
      notes: [t('mandate.accountsOnly')],
      page: () => ({
        lead: t('mandate.lead'),
        add: mayRecord && {label: t('mandate.new'), href: `${mandatesPath}/new`},
        empty: {why: t('mandate.none'), todo: t(mayRecord ? 'mandate.noneTodo' : 'mandate.noneAsk')},
      }),
    }
  },
})
