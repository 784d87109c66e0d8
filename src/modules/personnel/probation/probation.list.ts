// The civil servants on probation, in the order of their next evaluations.
import {can, canSome} from '#core'
import {isLegalBasisUnconfirmed} from '#core/rules'
import {pluckIds} from '#lib'
import {defineList, type ListColumn, type ListRequest, notApplicable, translatedCodes} from '#services/lists'
import {type Day, daysBetween, endOfTime, fullName} from '#thai'
import {withQuery} from '#web'
import {agencyColumn, nameColumn, pendingOrderColumn, personnelCoverage, rankedLevelNames} from '../list-columns.ts'
import {createOfficialExportEventBuilder} from '../official/list/list.export.ts'
import {listUnitAndSubunitIds} from '../official/list/list.ts'
import {formatPositionLevel, officialPath, officialsPath} from '../official/official.ts'
import {findPendingOrdersByOfficial} from '../order/list/list.store.ts'
import {newOrderForOfficialPath, type OrderState, orderPath} from '../order/order.ts'
import {canReadRosterColumn} from '../roster/columns.ts'
import {listReadableUnitOptions} from '../roster/roster.filter.ts'
import {type UnitDirectory, unitDirectory} from '../unit/unit-directory.ts'
import {listProbationers, type ProbationRow} from './probation.store.ts'
import {
  calculateProbationSchedule,
  loadProbationRules,
  type ProbationDeadlineRules,
  type ProbationSchedule,
  type ProbationTab,
  probationEvaluationPath,
  probationsPath,
  probationTabs,
  readProbationFilter,
  resolveProbationStatus,
} from './probation.ts'

type Row = ProbationRow & {
  evaluations: ProbationSchedule
  state: Exclude<ProbationTab, 'all'>
  order: {orderId: string; state: OrderState} | undefined
}

const resultKinds = ['probation-passed', 'probation-failed'] as const
const tones = {overdue: 'attention', coming: 'info', evaluated: 'neutral'} as const

async function readProbations(
  {deps, ability, today, purpose}: ListRequest,
  units: string[] | null,
  law: ProbationDeadlineRules,
) {
  const found = await listProbationers(deps.db, ability, {units, may: purpose === 'export' ? 'export' : 'read'})
  const orders = await findPendingOrdersByOfficial(deps.db, ability, pluckIds(found), resultKinds)
  const rows = found.map((row): Row => {
    const evaluations = calculateProbationSchedule(row, law)
    return {...row, evaluations, state: resolveProbationStatus(evaluations, today), order: orders.get(row.id)}
  })
  const keyOf = ({evaluations, sortKey, id}: Row) => `${evaluations.next ?? endOfTime}${sortKey} ${id}`
  return rows.sort((one, other) => (keyOf(one) < keyOf(other) ? -1 : 1))
}

function buildColumns({ability, today, t}: ListRequest, directory: UnitDirectory): ListColumn<Row>[] {
  const named = (name: string) => ({name, label: t(`personnel.probation.head.${name}`)})
  const extensionsOf = (row: Row) => row.probationExtended + row.probationExtendedAgain
  const describeDue = (day: Day) =>
    day < today
      ? t('personnel.contract.over', {count: daysBetween(day, today)})
      : t(day === today ? 'personnel.probation.today' : 'personnel.probation.left', {count: daysBetween(today, day)})
  return [
    {...nameColumn<Row>(t), text: fullName},
    {name: 'positionTitle', label: t('personnel.official.position'), value: (row) => row.positionTitle, under: 'name'},
    {
      name: 'level',
      label: t('personnel.official.positionLevel'),
      value: (row) => formatPositionLevel(row.positionType, row.positionLevel),
      order: rankedLevelNames,
      under: 'name',
    },
    agencyColumn<Row>(directory, (row) => row.unitId, t),
    {...named('since'), kind: 'day', value: (row) => row.onProbationSince},
    {...named('made'), kind: 'number', value: (row) => row.probationEvaluations},
    {...named('extended'), kind: 'number', value: extensionsOf},
    ...(['first', 'last'] as const).map(
      (name): ListColumn<Row> => ({
        ...named(name),
        kind: 'day',
        value: ({evaluations}) => evaluations[name].dueOn,
        remarks: (row) => [
          row.evaluations[name].done && t('personnel.probation.done'),
          name === 'last' && extensionsOf(row) > 0 && t('official.days.extended'),
        ],
      }),
    ),
    {...named('next'), kind: 'day', value: ({evaluations}) => evaluations.next ?? notApplicable},
    {
      ...named('state'),
      value: (row) => row.state,
      ...translatedCodes(Object.keys(tones), 'personnel.probation', t),
      tone: (row) => tones[row.state],
      remarks: ({evaluations: {next}}) => [next && describeDue(next)],
    },
    ...pendingOrderColumn<Row>(ability, t('personnel.probation.head.order'), t),
  ]
}

function listActions({ability, t}: ListRequest, row: Row) {
  const {id, state, order} = row
  const canRecord = state !== 'evaluated' && can(ability, 'correct', 'Official', row)
  const canDraft = state === 'evaluated' && !order && canSome(ability, 'draft', 'Order')
  return [
    canRecord && {label: t('personnel.probation.record'), href: probationEvaluationPath(id)},
    order && {label: `${t('order.one')} · ${t(`order.state.${order.state}`)}`, href: orderPath(order.orderId)},
    ...(canDraft ? resultKinds : []).map((kind) => ({
      label: t(`personnel.probation.order.${kind}`),
      href: newOrderForOfficialPath(kind, id),
    })),
  ]
}

export const probationList = defineList<Row>({
  path: probationsPath,
  title: 'personnel.probation.many',
  allows: (ability) => canSome(ability, 'read', 'Official'),
  isGrouped: true,
  exports: {allows: (ability) => canSome(ability, 'export', 'Official')},
  view: 'personnel/official/probations',
  area: 'people',
  offers: (ability) => canReadRosterColumn(ability, 'service'),
  coverage: personnelCoverage,
  reports: [
    {
      title: 'personnel.probation.report',
      query: {sort: 'last'},
      keywords: 'ทดลองงาน ครบทดลอง probation ending',
    },
  ],
  async open(request) {
    const {deps, ability, query, t} = request
    const {tab, unit} = readProbationFilter(query)
    const directory = await unitDirectory(deps.db)
    const law = await loadProbationRules(deps)
    const all = await readProbations(request, unit === '' ? null : listUnitAndSubunitIds(directory, unit), law)
    const inTab = (each: ProbationTab) => all.filter(({state}) => each === 'all' || state === each)
    const labelOf = (each: ProbationTab) => t(`personnel.probation.${each}`)
    return {
      columns: buildColumns(request, directory),
      readAll: () => inTab(tab),
      shown: ['name', 'positionTitle', 'level', 'agency', 'since', 'first', 'last', 'state'],
      href: ({id}) => officialPath(id),
      ticks: {kind: 'Official', suggested: {orderKind: 'probation-passed'}},
      rowActions: (row) => listActions(request, row),
      filters: () => [
        {
          name: 'tab',
          label: 'personnel.probation.head.state',
          options: probationTabs.map((value) => ({value, label: labelOf(value)})).slice(1),
        },
        {name: 'unit', label: 'personnel.official.unit', options: listReadableUnitOptions(ability, directory, unit)},
      ],
      page: () => ({
        above: [{label: t('personnel.official.list.title'), href: officialsPath}],
        lead:
          unit || tab !== 'all'
            ? t('list.selected', {count: inTab(tab).length})
            : t('personnel.probation.sentence', {count: all.length, overdue: inTab('overdue').length}),
        links: [{label: t('personnel.probation.byUnit'), href: withQuery(probationsPath, {countBy: 'agency,state'})}],
        tabs: probationTabs.map((each) => ({
          label: t('personnel.contract.tab', {tab: labelOf(each), count: inTab(each).length}),
          href: withQuery(probationsPath, {tab: each === 'all' ? null : each, unit}),
          current: each === tab,
        })),
        empty: {why: t(`personnel.probation.empty.${tab}`)},
        slots: {
          law: {
            citation: law.all.instrument,
            certainty: isLegalBasisUnconfirmed(law.all.certainty) ? t(`rules.certainty.${law.all.certainty}`) : null,
            first: t('personnel.probation.firstMonths', {count: law.firstMonths}),
            href: law.all.href,
          },
        },
      }),
      exportEventOf: createOfficialExportEventBuilder(ability, unit, directory),
    }
  },
})
