// The table of a half-year's leave and attendance, with a row for each official.

import {type Ability, cached, can, canSome, type Reader} from '#core'
import {notFound, pluckIds} from '#lib'
import {defineList, type ListColumn, type ListRequest} from '#services/lists'
import {holidayCalendar} from '#services/settings'
import {addMonths, type Day, fullName, isDay, yearOf} from '#thai'
import {type Ctx, withQuery} from '#web'
import {type UnitDirectory, unitDirectory} from '../unit/unit-directory.ts'
import type {LeaveDateRange} from './days.ts'
import {
  type HalfYearLeave,
  listLeaveCompletenessDeclarations,
  loadHalfYearLeave,
  parseLeaveStatementAuthorIds,
} from './half-year.store.ts'
import {findFiscalHalfYear, leavesPath, leaveTotalsPath, officialLeavePath, officialLeaveTotalPath} from './leave.ts'
import {canSeeOthersLeave, leaveTabs} from './overview.page.ts'
import {
  buildLeaveExportEvent,
  buildLeavePeopleColumns,
  createLeavePeoplePager,
  describeLeaveMismatch,
  halfYearLeaveColumns,
  leaveAgencyOptions,
  parseLeavePeopleFilter,
} from './people.page.ts'
import {loadOfficialLeaveProfiles, selectOfficialsWithLeaveTotalAndForms} from './person.store.ts'
import {calculatePersonHalfYearLeave, findHalfYearPosting, getHalfYearPostingDate} from './person.ts'
import {type LeaveTablePerson, loadLeaveTableRows, omitLeaveAfterTransfer} from './table-rows.ts'

type Row = LeaveTablePerson & {figures?: HalfYearLeave}

export function requireHalfYear(ctx: Ctx): LeaveDateRange {
  const {half = ''} = ctx.params
  const isHalf = isDay(half) && yearOf(half) >= 2000 && yearOf(half) < 2200 && findFiscalHalfYear(half).from === half
  if (!isHalf || !canSeeOthersLeave(ctx.state.caller.ability)) throw notFound()
  return findFiscalHalfYear(half)
}

async function withFigures(db: Reader, rows: readonly Row[], half: LeaveDateRange): Promise<readonly Row[]> {
  if (rows.every(({figures}) => figures)) return rows
  const calendar = await holidayCalendar(db)
  const people = await loadOfficialLeaveProfiles(db, pluckIds(rows))
  return rows.map((row) => ({
    ...row,
    figures: calculatePersonHalfYearLeave(omitLeaveAfterTransfer(people.get(row.id)!, row), half, calendar),
  }))
}

const readAllRows = cached(async (db, ability: Ability, q: string, unit: string, from: Day, today: Day) => {
  const period = findFiscalHalfYear(from)
  const {rows} = await loadLeaveTableRows(db, ability, {
    q,
    unit,
    period,
    today,
    officeOn: getHalfYearPostingDate(period),
  })
  return withFigures(db, rows, period)
})

const linkToTotal = (ability: Ability, {from}: LeaveDateRange, {id, unitId}: {id: string; unitId: string}) =>
  can(ability, 'record', 'OfficialLeave', {id, unitId}) ? officialLeaveTotalPath(from, id) : officialLeavePath(id)

/** Builds the callouts that name the officials whose reported total disagrees with their leave forms. */
async function loadMismatchCallouts({deps: {db}, ability, t}: ListRequest, half: LeaveDateRange) {
  const withBoth = await selectOfficialsWithLeaveTotalAndForms(db, ability, half)
  const figures = await loadHalfYearLeave(db, withBoth, half)
  function buildCallout(what: 'contradictions' | 'laterForms', tone: string, key: string) {
    const items = withBoth
      .filter(({id}) => figures.get(id)?.[what])
      .map((row) => ({text: fullName(row), href: linkToTotal(ability, half, row)}))
    return items.length > 0 ? {tone, title: t(key), text: null, items} : null
  }
  return {
    notice: buildCallout('contradictions', 'attention', 'leaveTotal.differing'),
    later: buildCallout('laterForms', 'info', 'leaveTotal.later.title'),
  }
}

/** Names the offices that have confirmed their records. */
async function describeCompleteOffices(
  {deps: {db}, t}: ListRequest,
  half: LeaveDateRange,
  directory: UnitDirectory,
  offices: {value: string; label: string}[],
) {
  const statements = await listLeaveCompletenessDeclarations(db, half.from)
  const stated = new Map(statements.map((row) => [row.unitId, parseLeaveStatementAuthorIds(row)]))
  const makers = [...(await loadOfficialLeaveProfiles(db, [...stated.values()].flat())).values()]
  return offices
    .filter(({value}) => stated.has(value))
    .map(({value, label}) => {
      const maker = makers.find(
        (each) =>
          stated.get(value)?.includes(each.id) &&
          directory.get(findHalfYearPosting(each, half)?.unitId ?? '')?.officeId === value,
      )
      return maker ? t('leaveTotal.exceptMaker', {label, name: maker.name}) : label
    })
    .join(' · ')
}

export const leaveTotalList = defineList<Row, LeaveDateRange>({
  path: leaveTotalsPath(':half'),
  title: 'leaveTotal.one',
  allows: canSeeOthersLeave,
  load: async (ctx) => requireHalfYear(ctx),
  isGrouped: true,
  exports: true,
  view: 'personnel/leave/totals',
  async open(request, half) {
    const {deps, ability, query, today, t} = request
    const {q, unit} = parseLeavePeopleFilter(query)
    const directory = await unitDirectory(deps.db, half.to)
    const offices = () => leaveAgencyOptions(directory, (it) => can(ability, 'read', 'OfficialLeave', it), half.from)
    const people = buildLeavePeopleColumns<Row>(directory, t)
    const figureColumns = halfYearLeaveColumns.map(
      (name): ListColumn<Row> => ({
        name,
        label: t(`leaveTotal.column.${name}`),
        kind: 'number',
        value: ({figures}) => figures?.[name] ?? null,
        remarks: ({figures}) => [figures && describeLeaveMismatch(figures, name, t)],
        sortOnly: true,
        summed: true,
      }),
    )
    const path = leaveTotalsPath(half.from)
    const step = (months: number) => withQuery(leaveTotalsPath(addMonths(half.from, months)), {q, unit})
    const mayRecord = canSome(ability, 'record', 'OfficialLeave')
    return {
      title: t('leaveTotal.title', half),
      columns: [people.name, people.unit, ...figureColumns, people.agency],
      shown: ['name', 'unit', ...halfYearLeaveColumns],
      readPage: createLeavePeoplePager(request, {period: half, today, officeOn: getHalfYearPostingDate(half)}),
      readAll: () => readAllRows(deps.db, ability, q, unit, half.from, today),
      withDetails: (rows) => withFigures(deps.db, rows, half),
      ticks: {kind: 'Official'},
      href: ({id, unitToday, mayOpen}) => (mayOpen ? linkToTotal(ability, half, {id, unitId: unitToday}) : null),
      search: {hint: 'leave.search', isOwn: true},
      filters: () => [{name: 'unit', label: 'leave.field.unit', options: offices()}],
      page: async () => ({
        above: [{label: t('leave.many'), href: leavesPath}],
        lead: t('leaveTotal.lead'),
        tabs: leaveTabs('totals', today, t),
        add: mayRecord && {label: t('leaveTotal.form.import.title'), href: `${path}/import`},
        links: [
          mayRecord && {label: t('leaveTotal.form.statement.title'), href: `${path}/statement`},
          {label: t('leaveTotal.previous'), href: step(-6)},
          {label: t('leaveTotal.next'), href: step(6)},
        ],
        empty: {why: t('leave.nobody')},
        slots: {
          ...(await loadMismatchCallouts(request, half)),
          complete: await describeCompleteOffices(request, half, directory, offices()),
        },
      }),
      ...(await buildLeaveExportEvent(request)),
    }
  },
})
