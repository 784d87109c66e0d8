// The list of single leaves, which says who was or will be away. It never holds the reason for a leave.

import {type Ability, can, canSome, type Reader, type Translate} from '#core'
import {
  applyFilterFormFields,
  defineList,
  type ListColumn,
  type ListQuery,
  notApplicable,
  translatedCodes,
} from '#services/lists'
import {createStartDateFinder} from '#services/settings'
import {addDays, type Day, fiscalYearOf, readThaiDate} from '#thai'
import {buildTranslatedOptions} from '#web'
import {choiceFilter, idFilter, readFilters} from '#web/fields'
import {agencyColumn, nameColumn, personnelCoverage} from '../list-columns.ts'
import {personnelTypes} from '../official/official.ts'
import {leaveRecordsStartDateSource} from '../records-begin.store.ts'
import {listUnitSpans, type UnitDirectory, unitDirectory} from '../unit/unit-directory.ts'
import {countLeaveCalendarDays} from './days.ts'
import {leaveStatusBadge} from './leave.page.ts'
import {getFiscalYearDateRange, leaveKinds, leavePath, leaveRecordsPath, leaveStates, leavesPath} from './leave.ts'
import {type LeaveFilter, listLeaveWithPeople, loadLeaveDayCounter} from './list.store.ts'
import {buildLeaveGridLink, canSeeOthersLeave, leaveTabs} from './overview.page.ts'
import {buildLeaveExportEvent, leaveAgencyOptions} from './people.page.ts'

/** `days` is counted only for the rows that are shown, unless it orders or groups the list. */
type Row = Awaited<ReturnType<typeof listLeaveWithPeople>>[number] & {days?: number | null}

const daysAhead = {today: 0, week: 7, month: 30}
const awayChoices = Object.keys(daysAhead) as (keyof typeof daysAhead)[]

function readDayFilter(text: string): Day | undefined {
  const read = readThaiDate(text.slice(0, 100))
  return read.ok ? read.day : undefined
}

function readLeaveFilter(query: ListQuery, directory: UnitDirectory, today: Day): LeaveFilter {
  const {away, on, unit} = readFilters(query, {
    away: choiceFilter(awayChoices),
    on: readDayFilter,
    unit: idFilter,
  })
  // The list applies the period itself. This only spares reading the forms of all other years.
  const yearsAgo = ['thisFiscalYear', 'lastFiscalYear'].indexOf(applyFilterFormFields(query, [])['in.fromDay'] ?? '')
  const listEnds = (end?: Day) => [on, end].filter((day) => day !== undefined).sort()
  return {
    from: listEnds(away && today).at(-1),
    to: listEnds(away && addDays(today, daysAhead[away]))[0],
    beginsIn: yearsAgo < 0 ? undefined : getFiscalYearDateRange(fiscalYearOf(today) - yearsAgo),
    takenIn: unit ? listUnitSpans(directory, unit) : undefined,
    name: query.q?.trim().slice(0, 100),
  }
}

async function withDays(db: Reader, rows: readonly Row[]): Promise<readonly Row[]> {
  if (rows.every(({days}) => days !== undefined)) return rows
  const countDays = await loadLeaveDayCounter(db, rows)
  return rows.map((row) => ({...row, days: countDays(row)}))
}

function buildColumns(directory: UnitDirectory, t: Translate): ListColumn<Row>[] {
  const day = (name: 'fromDay' | 'toDay' | 'askedOn' | 'decidedOn'): ListColumn<Row> => ({
    name,
    label: t(`leave.field.${name}`),
    kind: 'day',
    value: (row) => row[name] ?? notApplicable,
  })
  const coded = (name: 'kind' | 'state', codes: readonly string[]): ListColumn<Row> => ({
    name,
    label: t(`leave.field.${name}`),
    value: (row) => row[name],
    ...translatedCodes(codes, `leave.${name}`, t),
  })
  const quantity = {kind: 'number', sortOnly: true, bands: [2, 4, 11, 31]} as const
  return [
    {...nameColumn<Row>(t), width: 'wide'},
    coded('kind', leaveKinds),
    agencyColumn<Row>(
      directory,
      (row) => row.takenInUnitId,
      t,
      (row) => row.fromDay,
    ),
    {...day('fromDay'), remarks: (row) => [row.startsAtNoon === 1 && t('leave.list.afternoon')]},
    {...day('toDay'), remarks: (row) => [row.endsAtNoon === 1 && t('leave.list.morning')]},
    {name: 'days', label: t('leave.days'), value: (row) => row.days ?? null, ...quantity, summed: true},
    {
      ...coded('state', leaveStates),
      tone: (row) => leaveStatusBadge(row, t).tone,
      remarks: (row) => [row.cancelFrom && t('leave.cancelling')],
    },
    {name: 'daysInARow', label: t('leave.list.daysInARow'), value: countLeaveCalendarDays, ...quantity},
    day('askedOn'),
    day('decidedOn'),
    {name: 'staffKind', label: t('position.field.kind'), value: (row) => row.personnelType, order: personnelTypes},
  ]
}

const listOffices = (directory: UnitDirectory, ability: Ability) =>
  leaveAgencyOptions(directory, (unit) => can(ability, 'read', 'OfficialLeave', unit), '')

export const leaveList = defineList<Row>({
  path: leaveRecordsPath,
  title: 'leave.list.title',
  allows: canSeeOthersLeave,
  isGrouped: true,
  // The forms say who was ill when, so only those who may take the register away get them as a file.
  exports: {allows: (ability) => canSome(ability, 'export', 'Official')},
  area: 'people',
  coverage: personnelCoverage,
  recordsBegin: createStartDateFinder(leaveRecordsStartDateSource),
  reports: [
    {
      title: 'leave.reports.byKindAndMonth',
      query: {'in.fromDay': 'thisFiscalYear', countBy: 'fromDay:month,kind', measure: 'sum:days'},
      keywords: 'สถิติการลา ลาป่วย ลากิจ ลาพักผ่อน รายเดือน sick vacation monthly',
    },
    {
      title: 'leave.reports.awaySoon',
      query: {away: 'week', uncounted: 'without', sort: 'fromDay'},
      keywords: 'ใครลา ไม่อยู่ วันนี้ สัปดาห์หน้า away absent today week',
    },
  ],
  async open(request) {
    const {deps, ability, query, today, t} = request
    const {db} = deps
    const directory = await unitDirectory(db)
    const filter = readLeaveFilter(query, directory, today)
    return {
      columns: buildColumns(directory, t),
      shown: ['name', 'kind', 'agency', 'fromDay', 'toDay', 'days', 'state'],
      async readPage({after}, limit) {
        const rows = await listLeaveWithPeople(db, ability, filter, after, limit + 1)
        const last = rows.length > limit && rows[limit - 1]
        return {rows: rows.slice(0, limit), next: last ? {after: last.id} : null}
      },
      async readAll(columnNames) {
        const rows = await listLeaveWithPeople(db, ability, filter)
        return columnNames.includes('days') ? withDays(db, rows) : rows
      },
      withDetails: (rows) => withDays(db, rows),
      href: ({id}) => leavePath(id),
      search: {hint: 'leave.search', isOwn: true},
      filters: () => [
        {name: 'away', label: 'leave.list.away', options: buildTranslatedOptions(awayChoices, 'leave.list.ahead', t)},
        {name: 'on', label: 'leave.list.on', kind: 'date'},
        {name: 'unit', label: 'leave.field.unit', options: listOffices(directory, ability)},
      ],
      uncounted: {column: 'state', label: t('leave.list.uncounted'), test: ({state}) => state !== 'approved'},
      notes: [t('leave.list.note')],
      page: () => ({
        above: [{label: t('leave.many'), href: leavesPath}],
        add: buildLeaveGridLink(ability, t),
        tabs: leaveTabs('records', today, t),
        empty: {why: t('leave.list.none')},
      }),
      ...(await buildLeaveExportEvent(request)),
    }
  },
})
