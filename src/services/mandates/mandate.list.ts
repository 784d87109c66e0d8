// The list of delegation and acting orders, the latest first.
import {approverOffices, canSome, mandateKinds} from '#core'
import {parseMandateDocumentTypes} from '#services/accounts'
import {defineList, type ListColumn, type ListRequest, notApplicable, translatedCodes} from '#services/lists'
import {loadDelegableMatters} from './delegable.ts'
import {mandateStateTones} from './mandate.page.ts'
import {listMandateUnitOptions, type MandateRow, visibleMandates} from './mandate.store.ts'
import {mandateEndDate, mandatePath, mandateState, mandatesPath} from './mandate.ts'

async function buildColumns({deps, today, t}: ListRequest): Promise<ListColumn<MandateRow>[]> {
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

export const mandateList = defineList<MandateRow>({
  path: mandatesPath,
  title: 'mandate.title',
  allows: (ability) => canSome(ability, 'read', 'Mandate'),
  isGrouped: true,
  exports: true,
  area: 'office',
  coverage: {wholeFor: ['governor', 'deputy-governor', 'front-office'], note: 'list.covers.readable'},
  reports: [
    {
      title: 'mandate.reports.inForce',
      query: {'is.state': 'in-force', sort: 'toDay'},
      keywords: 'มอบอำนาจ รักษาราชการแทน ปฏิบัติราชการแทน ใกล้สิ้นสุด หมดอายุ delegation acting expire',
      // Anybody else reads only the orders that name him.
      allows: (ability) => canSome(ability, 'record', 'Mandate') || canSome(ability, 'confirm', 'Mandate'),
    },
  ],
  async open(request) {
    const {deps, ability, t} = request
    const mayRecord = canSome(ability, 'record', 'Mandate')
    return {
      columns: await buildColumns(request),
      shown: ['name', 'position', 'kind', 'office', 'order', 'fromDay', 'toDay', 'state'],
      readAll: () => visibleMandates(deps.db, ability),
      href: ({id}) => mandatePath(id),
      page: () => ({
        lead: t('mandate.lead'),
        add: mayRecord && {label: t('mandate.new'), href: `${mandatesPath}/new`},
        empty: {why: t('mandate.none'), todo: t(mayRecord ? 'mandate.noneTodo' : 'mandate.noneAsk')},
      }),
    }
  },
})
