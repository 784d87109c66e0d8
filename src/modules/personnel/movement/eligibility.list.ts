// The list of civil servants by whether they have served long enough in their level for a promotion.
import {canSome, recordReadAccess} from '#core'
import {pluckIds} from '#lib'
import {defineList, type ListColumn, type ListRequest, resolvePeriodEnd, translatedCodes} from '#services/lists'
import {fullName, readThaiDate} from '#thai'
import {withQuery} from '#web'
import {
  agencyColumn,
  nameColumn,
  pendingOrderColumn,
  personnelCoverage,
  rankedLevelNames,
  unitColumn,
} from '../list-columns.ts'
import {createOfficialExportEventBuilder} from '../official/list/list.export.ts'
import {officialPath, officialsPath} from '../official/official.ts'
import {findPendingOrdersByOfficial} from '../order/list/list.store.ts'
import type {OrderState} from '../order/order.ts'
import {nextLevelOf} from '../position/position-level.ts'
import {loadPersonnelRuleParameters} from '../probation/probation.ts'
import {rosterViewedEvent} from '../roster/roster.ts'
import type {UnitDirectory} from '../unit/unit-directory.ts'
import {type CivilServantCareer, loadCivilServantCareers} from './eligibility.store.ts'
import {
  createEligibilityFinder,
  type Eligibility,
  eligibilityStates,
  promotionDegreeKeys,
  promotionDegrees,
  promotionTimeRuleId,
} from './eligibility.ts'
import {canListMovements, eligibilityPath, promotionsPath} from './movement.ts'
import {loadMovementAccess} from './movement-source.ts'

type Row = CivilServantCareer & Eligibility & {order?: {orderId: string; state: OrderState} | undefined}

const tones = {eligible: 'good', undecided: 'attention', 'not-yet': 'neutral', 'retires-first': 'neutral'}

const buildColumns = ({ability, t}: ListRequest, directory: UnitDirectory): ListColumn<Row>[] => [
  {...nameColumn<Row>(t), text: fullName},
  {name: 'positionTitle', label: t('roster.field.positionTitle'), value: (row) => row.positionTitle, under: 'level'},
  {
    name: 'positionNumber',
    label: t('personnel.official.positionNumber'),
    value: (row) => row.positionNumber,
    sortOnly: true,
  },
  {...agencyColumn<Row>(directory, (row) => row.unitId, t), under: 'name'},
  unitColumn<Row>(directory, t, {name: 'unit', label: t('personnel.official.unit'), unitOf: (row) => row.unitId}),
  {
    name: 'level',
    label: t('roster.field.level'),
    value: (row) => row.positionLevel,
    order: rankedLevelNames,
    width: 'nowrap',
  },
  {
    name: 'levelSince',
    label: t('roster.field.levelSince'),
    kind: 'day',
    value: (row) => row.levelSince,
  },
  {name: 'nextLevel', label: t('eligibility.nextLevel'), value: nextLevelOf, order: rankedLevelNames, width: 'nowrap'},
  {name: 'eligibleFrom', label: t('eligibility.eligibleFrom'), kind: 'day', value: (row) => row.eligibleFrom},
  {
    name: 'years',
    label: t('eligibility.years'),
    kind: 'number',
    value: (row) => row.years,
    format: (count) => t('eligibility.yearCount', {count}),
    averagedOnly: true,
    under: 'nextLevel',
  },
  {
    name: 'degree',
    label: t('roster.field.educationLevel'),
    value: (row) => row.degree,
    valueLabel: (degree) => (promotionDegrees.includes(degree) ? t(promotionDegreeKeys[degree] ?? '') : degree),
    order: promotionDegrees,
    under: 'eligibleFrom',
  },
  {
    name: 'state',
    label: t('eligibility.stateTitle'),
    value: (row) => row.state,
    ...translatedCodes(eligibilityStates, 'eligibility.state', t),
    tone: (row) => tones[row.state],
    remarks: ({state, levelSince, retiresOn}) => [
      state === 'undecided' && t(levelSince ? 'eligibility.lacksDegree' : 'eligibility.lacksDate'),
      state === 'retires-first' && t('eligibility.retires', {day: retiresOn ?? ''}),
    ],
  },
  {name: 'retiresOn', label: t('personnel.retirement.on'), kind: 'day', value: (row) => row.retiresOn},
  ...pendingOrderColumn<Row>(ability, t('eligibility.order'), t),
]

const byStateAndDate = (one: Row, other: Row): number =>
  eligibilityStates.indexOf(one.state) - eligibilityStates.indexOf(other.state) ||
  (one.eligibleFrom ?? '9').localeCompare(other.eligibleFrom ?? '9')

const keywords = 'เลื่อนระดับ ครบเวลา ครบคุณสมบัติ ระยะเวลาขั้นต่ำ มีสิทธิเลื่อน eligible promotion'
const onlyEligible = {'is.state': 'eligible'}

export const eligibilityList = defineList<Row>({
  path: eligibilityPath,
  title: 'eligibility.title',
  allows: canListMovements,
  isGrouped: true,
  exports: {allows: (ability) => canSome(ability, 'export', 'Official')},
  area: 'people',
  coverage: personnelCoverage,
  reports: [
    {title: 'eligibility.reports.today', query: onlyEligible, keywords},
    {title: 'eligibility.reports.thisYear', query: {by: 'thisFiscalYear', ...onlyEligible}, keywords},
    {title: 'eligibility.reports.nextYear', query: {by: 'nextFiscalYear', ...onlyEligible}, keywords},
    {title: 'eligibility.reports.byAgency', query: {...onlyEligible, countBy: 'agency,level'}, keywords},
  ],
  async open(request) {
    const {deps, caller, ability, query, today, t} = request
    const typed = (resolvePeriodEnd(query.by, today) ?? query.by)?.trim()
    const read = typed ? readThaiDate(typed) : null
    const day = read?.ok ? read.day : today
    const {directory, readable} = await loadMovementAccess(request)
    const law = await loadPersonnelRuleParameters(deps, promotionTimeRuleId)
    const exportEventOf = createOfficialExportEventBuilder(ability, '', directory)

    async function readAll(): Promise<Row[]> {
      const findEligibility = createEligibilityFinder(law, day)
      const rows = (await loadCivilServantCareers(deps.db, today, day)).flatMap((row) => {
        const eligibility = readable.has(row.unitId) && findEligibility(row)
        return eligibility ? {...row, ...eligibility} : []
      })
      const orders = await findPendingOrdersByOfficial(deps.db, ability, pluckIds(rows), ['promote'])
      return rows.map((row) => ({...row, order: orders.get(row.id)})).sort(byStateAndDate)
    }

    const quickFilter = (label: string, filter: Record<string, string>) => ({
      label,
      value: null,
      href: withQuery(eligibilityPath, {by: query.by ?? '', ...filter}),
    })
    return {
      columns: buildColumns(request, directory),
      readAll,
      problems: read?.ok === false ? [{field: 'by', message: read.problem}] : [],
      shown: [
        'name',
        'positionTitle',
        'agency',
        'level',
        'levelSince',
        'nextLevel',
        'years',
        'eligibleFrom',
        'degree',
        'state',
        'order',
      ],
      href: ({id}) => officialPath(id),
      ticks: {kind: 'Official', suggested: {orderKind: 'promote'}},
      search: {},
      filters: () => [{name: 'by', label: 'eligibility.by', kind: 'date', blank: 'entry.moment.today'}],
      notes: [
        t('eligibility.note', {day}),
        t('eligibility.certainty', {certainty: t(`compliance.certainty.${law.certainty}`)}),
      ],
      page: () => ({
        above: [{label: t('personnel.official.list.title'), href: officialsPath}],
        lead: t('eligibility.lead', {day}),
        links: [
          {label: t('eligibility.rule'), href: law.href},
          {label: t('movement.promotions.title'), href: promotionsPath},
        ],
        quickFilters: [
          canSome(ability, 'read', 'Order')
            ? quickFilter(t('eligibility.withoutOrder'), {...onlyEligible, 'is.order': '(n/a)'})
            : quickFilter(t('eligibility.state.eligible'), onlyEligible),
          quickFilter(t('eligibility.state.undecided'), {'is.state': 'undecided'}),
        ],
        empty: {why: t('eligibility.none')},
      }),
      // The staff list logs the reading of these values too.
      async recordRead({rows}) {
        const after = {rows: rows.length, day, rosterColumns: ['levelSince', 'educationLevel', 'retiresOn']}
        const event = {...exportEventOf(rows.length), type: rosterViewedEvent, after}
        await recordReadAccess(deps, caller, async (tx) => tx.record(event))
      },
      exportEventOf,
    }
  },
})
