// The table of a fiscal year's leave, with a row for each official and office.

import {type Ability, cached, can, type Deps, inBatches, type Translate, yieldToEventLoop} from '#core'
import {pluckIds} from '#lib'
import {defineList, hiddenValue, type ListColumn, notApplicable, type Report} from '#services/lists'
import {type Day, fiscalYearOf} from '#thai'
import {withQuery} from '#web'
import {fiscalYearFilter, readFilters} from '#web/fields'
import {personnelCoverage} from '../list-columns.ts'
import {type UnitDirectory, unitDirectory} from '../unit/unit-directory.ts'
import {loadLeaveLaw} from './law.ts'
import {getFiscalYearDateRange, leavesPath, leaveYearPath, officialLeavePath} from './leave.ts'
import {buildLeaveGridLink, buildLeaveYearLinks, canSeeOthersLeave, leaveTabs} from './overview.page.ts'
import {
  buildLeaveExportEvent,
  buildLeavePeopleColumns,
  createLeavePeoplePager,
  leaveAgencyOptions,
  parseLeavePeopleFilter,
} from './people.page.ts'
import {loadOfficialLeaveProfiles} from './person.store.ts'
import {type LeaveTablePerson, loadLeaveTableRows, omitLeaveAfterTransfer} from './table-rows.ts'
import {calculateLeaveYearFigures, calculateYearVacation, type LeaveGap, listLeaveYearGaps} from './year-figures.ts'

type Figures = ReturnType<typeof calculateLeaveYearFigures> & Partial<ReturnType<typeof calculateYearVacation>>
type Gaps = ReturnType<typeof listLeaveYearGaps>

/** `figures` is calculated only for the rows that are shown, unless a figure orders or groups the table. */
type Row = LeaveTablePerson & {figures?: Figures; gaps?: Gaps}

const columnsWithoutFigures = ['name', 'unit', 'served', 'agency']

type Detail = 'none' | 'figures' | 'balance'

function chooseDetail(columnNames: string[]): Detail {
  if (columnNames.includes('carried') || columnNames.includes('left')) return 'balance'
  return columnNames.every((name) => columnsWithoutFigures.includes(name)) ? 'none' : 'figures'
}

async function withFigures(deps: Deps, rows: readonly Row[], year: number, today: Day, detail: Detail) {
  if (detail === 'none') return rows
  const law = await loadLeaveLaw(deps, deps.db)
  const period = getFiscalYearDateRange(year)
  const needsBalance = detail === 'balance'
  const filled: Row[] = []
  await inBatches([...rows], async (batch) => {
    if (filled.length > 0) await yieldToEventLoop()
    const people = await loadOfficialLeaveProfiles(deps.db, pluckIds(batch), needsBalance ? undefined : period)
    for (const row of batch) {
      const person = omitLeaveAfterTransfer(people.get(row.id)!, row)
      const figures = calculateLeaveYearFigures(person, year, law, row.counted)
      filled.push({
        ...row,
        figures: needsBalance ? {...figures, ...calculateYearVacation(person, year, law)} : figures,
        gaps: listLeaveYearGaps(person, year, row.served ?? {from: period.from, to: today}),
      })
    }
  })
  return filled
}

/** `_law` is only part of the cache key, so that the rows are reloaded when the office's rules change. */
const readAllRows = cached(
  async (
    db,
    deps: Deps,
    ability: Ability,
    [q, unit, year, today]: [string, string, number, Day],
    detail: Detail,
    _law: unknown[],
  ): Promise<readonly Row[]> => {
    const {rows} = await loadLeaveTableRows(db, ability, {q, unit, period: getFiscalYearDateRange(year), today})
    return withFigures(deps, rows, year, today, detail)
  },
)

function buildColumns(directory: UnitDirectory, t: Translate): ListColumn<Row>[] {
  const {name, unit, agency} = buildLeavePeopleColumns<Row>(directory, t)
  const figure = (name: keyof Figures, label = `leave.year.${name}`): ListColumn<Row> => ({
    name,
    label: t(label),
    kind: 'number',
    value: ({figures}) => figures?.[name] ?? null,
    sortOnly: true,
  })
  const gapLabels = new Map<string, string>()
  const labelOf = ({part, from, to}: LeaveGap) =>
    gapLabels.getOrInsertComputed(part + from, () => t(`leave.year.gap.${part}`, {from, to}))
  const listGaps = (name: keyof Gaps, row: Row) => row.gaps?.[name].map(labelOf) ?? []
  function partlyKnown(name: keyof Gaps, label?: string): ListColumn<Row> {
    const column = figure(name, label)
    const describe = (gap: string, count: number) => t('leave.year.peopleLack', {figure: column.label, gap, count})
    return {...column, gaps: {of: (row) => listGaps(name, row), describe}}
  }
  const remarked = (name: keyof Gaps, label?: string): ListColumn<Row> => ({
    ...partlyKnown(name, label),
    remarks: (row) =>
      row.figures?.[name] === null ? [] : listGaps(name, row).map((gap) => t('leave.year.lacks', {gap})),
  })
  const summed = (name: keyof Gaps) => ({...partlyKnown(name), summed: true})
  const gapColumn = (name: keyof Gaps, label: string): ListColumn<Row> => ({
    name: `${name}Gaps`,
    label: t('leave.year.gapsOf', {figure: t(label)}),
    value: (row) => listGaps(name, row).join('; ') || notApplicable,
    sortOnly: true,
  })
  return [
    name,
    unit,
    {...remarked('total'), summed: true, compared: true, bands: [1, 6, 11, 24]},
    ...(['sick', 'personal', 'vacation'] as const).map(summed),
    {...summed('other'), under: 'total'},
    {...figure('carried'), under: 'left', summedOncePerRecord: true},
    {
      ...figure('left'),
      // The year's balance would reveal the vacation taken at the new office.
      value: ({figures, hiddenFrom}) => (hiddenFrom === null ? (figures?.left ?? null) : hiddenValue),
      summedOncePerRecord: true,
    },
    summed('withoutForms'),
    {...remarked('lateTimes', 'leaveTotal.column.lateTimes'), bands: [1, 4, 9]},
    remarked('unexcusedDays', 'leaveTotal.column.unexcusedDays'),
    gapColumn('total', 'leave.year.total'),
    gapColumn('lateTimes', 'leaveTotal.column.lateTimes'),
    gapColumn('unexcusedDays', 'leaveTotal.column.unexcusedDays'),
    {
      name: 'unrecorded',
      label: t('leave.year.unrecordedPeople'),
      kind: 'number',
      value: ({figures: it, gaps}) =>
        Number(!it || [it.sick, it.personal, it.vacation, it.other].includes(null) || gaps?.total.length !== 0),
      sortOnly: true,
      summed: true,
      summedOncePerRecord: true,
    },
    {
      name: 'served',
      label: t('leave.year.served'),
      value: ({served}) => (served ? t('leave.year.servedDays', served) : notApplicable),
      under: 'name',
      sortOnly: true,
    },
    agency,
  ]
}

const byAgency = (title: string, column: keyof Figures, isLastYear: boolean, keywords: string): Report => ({
  title,
  query: {...(isLastYear && {year: 'last'}), countBy: 'agency', measure: `sum:${column}`},
  keywords,
})

const leaveKeywords = 'สถิติการลา ลาป่วย ลากิจ ลาพักผ่อน sick vacation absence'
const latenessKeywords = 'มาทำงานสาย เข้างานสาย late attendance'

export const leaveYearList = defineList<Row>({
  path: leaveYearPath,
  title: 'leave.year.many',
  allows: canSeeOthersLeave,
  isGrouped: true,
  exports: true,
  area: 'people',
  coverage: personnelCoverage,
  reports: [
    byAgency('leave.reports.daysThisYear', 'total', false, leaveKeywords),
    byAgency('leave.reports.daysLastYear', 'total', true, leaveKeywords),
    byAgency('leave.reports.lateThisYear', 'lateTimes', false, latenessKeywords),
    byAgency('leave.reports.lateLastYear', 'lateTimes', true, latenessKeywords),
  ],
  async open(request) {
    const {deps, ability, query, today, t} = request
    const year = readFilters(query, {year: fiscalYearFilter(today)}).year ?? fiscalYearOf(today)
    const {q, unit} = parseLeavePeopleFilter(query)
    const period = getFiscalYearDateRange(year)
    const directory = await unitDirectory(deps.db, period.to)
    const offices = () => leaveAgencyOptions(directory, (it) => can(ability, 'read', 'OfficialLeave', it), period.from)
    const isAboutAttendance = /:(lateTimes|unexcusedDays)$/.test(query.measure ?? '')
    return {
      title: t('leave.year.title', {year}),
      columns: buildColumns(directory, t),
      shown: [
        ...['name', 'unit', 'served', 'total', 'other', 'sick', 'personal'],
        ...['withoutForms', 'vacation', 'left', 'carried'],
      ],
      recordIdOf: ({id}) => id,
      readPage: createLeavePeoplePager(request, {period, today}),
      readAll(columnNames) {
        const law = [deps.officeLaw.changes, deps.officeLaw.today]
        return readAllRows(deps.db, deps, ability, [q, unit, year, today], chooseDetail(columnNames), law)
      },
      withDetails: (rows, columnNames) => withFigures(deps, rows, year, today, chooseDetail(columnNames)),
      ticks: {kind: 'Official'},
      href: ({id, mayOpen}) => (mayOpen ? withQuery(officialLeavePath(id), {year}) : null),
      search: {hint: 'leave.search', isOwn: true},
      filters: () => [{name: 'unit', label: 'leave.field.unit', options: offices()}],
      notes: [...(isAboutAttendance ? [] : [t('leave.year.note')]), t('leave.year.lackingNote')],
      page: () => ({
        above: [{label: t('leave.many'), href: leavesPath}],
        lead: t('leave.year.lead'),
        add: buildLeaveGridLink(ability, t),
        tabs: leaveTabs('year', today, t),
        years: buildLeaveYearLinks(year, leaveYearPath, {q, unit}),
        empty: {why: t('leave.nobody')},
      }),
      ...(await buildLeaveExportEvent(request)),
    }
  },
})
