// The officials in service by the date on which they retire.
import {canSome} from '#core'
import {defineList, type ListColumn, type ListQuery, type ListRequest, listFilteredColumnNames} from '#services/lists'
import {addDays, daysBetween, formatDay, fullName} from '#thai'
import {buildUnfinishedWorkLinks, loadPriorYearBacklogCard, maxUnfinishedWorkItems, withQuery} from '#web'
import {decodeDateCursor, encodeDateCursor} from '../date-cursor.ts'
import {agencyColumn, nameColumn, pendingOrderColumn, personnelCoverage, rankedLevelNames} from '../list-columns.ts'
import {canListMovements, movementsPath} from '../movement/movement.ts'
import {createOfficialExportEventBuilder} from '../official/list/list.export.ts'
import {listUnitAndSubunitIds} from '../official/list/list.ts'
import {formatPositionLevel, officialPath, officialsPath, personnelTypes} from '../official/official.ts'
import {formatOrderNumber} from '../order/order.ts'
import {canReadRosterColumn} from '../roster/columns.ts'
import {listPositionFilters} from '../roster/roster.filter.ts'
import {type UnitDirectory, unitDirectory} from '../unit/unit-directory.ts'
import {retirementNoticePath} from './notice.paper.ts'
import {
  allRetirementDates,
  listUpcomingRetirementYears,
  readRetirementFilter,
  retirementDateRange,
  retirementFiscalYear,
  retirementsPath,
} from './retirement-filter.ts'
import {
  countRetirements,
  countRetirementsWithOrder,
  type DepartureOrder,
  listRetirementDates,
  listRetirements,
  loadPendingDepartureOrders,
  type Retirement,
  type RetirementQuery,
} from './retirements.store.ts'

type Row = Retirement & {order?: DepartureOrder | undefined}

const dateColumns = ['lastDay', 'retiresOn', 'year']

function buildColumns({ability, today, t}: ListRequest, directory: UnitDirectory): ListColumn<Row>[] {
  const label = (name: string) => t(`personnel.official.${name}`)
  // Nearly everybody retires on a 1 October, so there are few dates to calculate.
  const lastDayOf = new Map<string, string>()
  const yearOf = new Map<string, string>()
  return [
    {...nameColumn<Row>(t), text: fullName},
    {name: 'positionTitle', label: label('position'), value: (row) => row.positionTitle, isSelfExplanatory: true},
    {
      name: 'level',
      label: label('positionLevel'),
      value: (row) => formatPositionLevel(row.positionType, row.positionLevel),
      order: rankedLevelNames,
      under: 'positionTitle',
    },
    {name: 'type', label: label('positionType'), value: (row) => row.positionType},
    {name: 'positionNumber', label: label('positionNumber'), value: (row) => row.positionNumber, sortOnly: true},
    agencyColumn<Row>(directory, (row) => row.unitId, t),
    {
      name: 'kind',
      label: label('personnelType'),
      value: (row) => row.personnelType,
      order: personnelTypes,
      width: 'nowrap',
    },
    // The dates of a fiscal year find its retirees by this date. The first day out of service is in the next year.
    {
      name: 'lastDay',
      label: t('personnel.retirement.lastDay'),
      kind: 'day',
      value: ({retiresOn}) => retiresOn && lastDayOf.getOrInsertComputed(retiresOn, (day) => addDays(day, -1)),
      sortOnly: true,
    },
    {
      name: 'retiresOn',
      label: t('personnel.retirement.on'),
      kind: 'day',
      value: (row) => row.retiresOn,
      remarks({retiresOn}) {
        const count = daysBetween(today, retiresOn ?? today)
        return [count > 0 ? t('personnel.probation.left', {count}) : t('personnel.retirement.passed')]
      },
      sortOnly: true,
    },
    {
      name: 'year',
      label: t('roster.field.retirementYear'),
      value: ({retiresOn}) =>
        retiresOn && yearOf.getOrInsertComputed(retiresOn, (day) => `${retirementFiscalYear(day)}`),
      valueLabel: (year) => t('date.fy', {year}),
      order: [],
    },
    ...pendingOrderColumn<Row>(ability, t('order.one'), t).map((column) => ({
      ...column,
      remarks: ({order}: Row) => [order && formatOrderNumber(order)],
    })),
  ]
}

/** Lists the officials whose retirement date fell in an earlier year, but whose departure has not been recorded. */
function loadUnrecordedCard(request: ListRequest, question: RetirementQuery, year: number) {
  const {deps, ability, lang, t} = request
  const before = {...question, span: {...allRetirementDates, until: retirementDateRange(year).from}}
  return loadPriorYearBacklogCard(year, request, async () =>
    (await listRetirements(deps.db, ability, before, {after: null, limit: maxUnfinishedWorkItems})).map((row) => ({
      label: fullName(row),
      note: t('personnel.stillInService', {day: formatDay(row.retiresOn ?? '', lang, 'short')}),
      href: officialPath(row.id),
    })),
  )
}

async function loadPageParts(request: ListRequest, question: RetirementQuery, years: number[] | null, count: number) {
  const {deps, ability, t} = request
  const from = years?.[0]
  const to = years?.at(-1)
  const range =
    from === to
      ? t('personnel.retirement.oneYear', {year: from ?? 0})
      : t('personnel.retirement.range', {from: from ?? 0, to: to ?? 0})
  const some =
    count > 0 && canSome(ability, 'read', 'Order') ? await countRetirementsWithOrder(deps.db, ability, question) : null
  const isFiltered = question.units !== null || Object.values(question.only).some(Boolean)
  const earlier = from ? await loadUnrecordedCard(request, question, from) : null
  const tableLink = (by: string) => ({
    label: t(`personnel.retirement.by.${by}`),
    value: null,
    href: withQuery(retirementsPath, {countBy: `year,${by}`}),
  })
  return {
    above: [{label: t('personnel.official.list.title'), href: officialsPath}],
    lead: [
      t(isFiltered ? 'list.selected' : from ? 'personnel.retirement.sentence' : 'personnel.retirement.selected', {
        count,
        range,
      }),
      ...(some === null ? [] : [t('personnel.retirement.ordered', {some, others: count - some})]),
    ].join(' · '),
    links: [
      from !== undefined &&
        canSome(ability, 'correct', 'Official') && {
          label: t('personnel.retirement.notice', {year: from}),
          href: withQuery(retirementNoticePath, {year: from}),
        },
      canListMovements(ability) && {
        label: t('personnel.retirement.retired'),
        href: withQuery(movementsPath, {'is.reason': 'retire'}),
      },
    ],
    quickFilters: [
      ...buildUnfinishedWorkLinks(earlier).map((link) => ({...link, value: String(link.value)})),
      ...['kind', 'level', 'agency'].map(tableLink),
    ],
    empty: {why: t('personnel.retirement.none', {range})},
    slots: {earlier},
  }
}

export const retirementList = defineList<Row>({
  path: retirementsPath,
  title: 'personnel.retirement.many',
  allows: (ability) => canSome(ability, 'read', 'Official'),
  isGrouped: true,
  exports: {allows: (ability) => canSome(ability, 'export', 'Official')},
  view: 'personnel/official/retirements',
  area: 'people',
  offers: (ability) => canReadRosterColumn(ability, 'retiresOn'),
  coverage: personnelCoverage,
  reports: [
    {
      title: 'personnel.retirement.report',
      query: {'in.lastDay': 'next5FiscalYears', countBy: 'agency,year'},
      keywords: 'เกษียณ สืบทอดตำแหน่ง retirees succession',
    },
  ],
  async open(request) {
    const {deps, ability, query, today, purpose, t} = request
    const {db} = deps
    const upcoming = listUpcomingRetirementYears(today)
    // A filter by date replaces the default of ten years.
    const isByDate = listFilteredColumnNames(query).some((name) => dateColumns.includes(name))
    const {year, unit, only} = readRetirementFilter(isByDate && !query.year ? {...query, year: 'all'} : query, upcoming)
    const years = year === 'all' ? null : year ? [year] : upcoming
    const directory = await unitDirectory(db)
    const question: RetirementQuery = {
      span: years ? retirementDateRange(years[0] ?? 0, years.at(-1)) : allRetirementDates,
      units: unit === '' ? null : listUnitAndSubunitIds(directory, unit),
      only,
      may: purpose === 'export' ? 'export' : 'read',
    }
    const total = await countRetirements(db, ability, question)

    async function withDetails(rows: readonly Row[], columnNames: string[]) {
      if (!columnNames.includes('order')) return rows
      const orders = await loadPendingDepartureOrders(db, ability)
      return rows.map((row) => ({...row, order: orders.get(row.id)}))
    }

    async function readPage({after = ''}: ListQuery, limit: number) {
      const rows = await listRetirements(db, ability, question, {after: decodeDateCursor(after), limit: limit + 1})
      const last = rows.length > limit ? rows[limit - 1] : undefined
      const next = last ? {after: encodeDateCursor({...last, day: last.retiresOn ?? ''})} : null
      return {rows: rows.slice(0, limit), next, total}
    }

    return {
      columns: buildColumns(request, directory),
      readPage,
      async readAll(columnNames) {
        const isTable = query.countBy?.split(',').some(Boolean)
        if (isTable && columnNames.every((name) => name === 'agency' || dateColumns.includes(name)))
          return (await listRetirementDates(db, ability, question)) as Row[]
        return withDetails((await readPage({}, total)).rows, columnNames)
      },
      withDetails,
      shown: ['name', 'positionTitle', 'level', 'agency', 'kind', 'retiresOn', 'order'],
      href: ({id}) => officialPath(id),
      ticks: {kind: 'Official', suggested: {orderKind: 'retire'}},
      filters: () => [
        {
          name: 'year',
          label: 'roster.field.retirementYear',
          options: [
            ...upcoming.map((each) => ({value: String(each), label: t('date.fy', {year: each})})),
            {value: 'all', label: t('personnel.retirement.allYears')},
          ],
          ...(!isByDate && {blank: 'personnel.retirement.ahead'}),
        },
        ...listPositionFilters(ability, directory, unit),
      ],
      notes: [
        t(
          canReadRosterColumn(ability, 'retiresOn') ? 'personnel.retirement.inService' : 'personnel.retirement.ownOnly',
        ),
      ],
      page: () => loadPageParts(request, question, years, total),
      exportEventOf: createOfficialExportEventBuilder(ability, unit, directory),
    }
  },
})
