// The two tables with a row for each person: the year's leave, and the half-year's totals.

import type {Deps, Reader, Translate} from '#core'
import {pluckIds} from '#lib'
import type {SpreadsheetExport} from '#services/lists'
import {fiscalYearOf, formatNumber} from '#thai'
import {
  buildPager,
  type Ctx,
  formModel,
  listPage,
  type PageViewerContext,
  parseQueryParams,
  readPageOffset,
  withQuery,
} from '#web'
import {officialListPageSize} from '../official/list/list.ts'
import type {UnitDirectory} from '../unit/unit-directory.ts'
import {
  calculateLeaveBalance,
  calculateVacationEntitlement,
  isLeaveUsageKnown,
  type LimitedLeaveKind,
  limitedLeaveKinds,
  toLeaveLimitKind,
} from './balance.ts'
import {sumLeaveDays} from './days.ts'
import type {LeaveTotalMismatch} from './half-year.store.ts'
import {type LeaveLaw, loadLeaveLaw} from './law.ts'
import {getFiscalYearDateRange, officialLeavePath} from './leave.ts'
import {loadOfficialLeaveProfiles} from './person.store.ts'
import {
  countLeaveDaysOnlyInAgencyTotal,
  countVacationDaysOnlyInAgencyTotal,
  filterLeaveInProfile,
  isLeaveYearFullyRecorded,
  listLeaveInFiscalYear,
  type OfficialLeaveProfile,
} from './person.ts'
import {type LeaveTablePerson, type LeaveTableQuery, loadLeaveTableRows, omitLeaveAfterTransfer} from './table-rows.ts'

/**
 * Lists the open agencies for which `allows` is true, as select options. Agencies closed after the date `since` are
 * included too.
 */
export const leaveAgencyOptions = (
  directory: UnitDirectory,
  allows: (unit: {unitId: string}) => boolean,
  since?: string,
) =>
  [...directory.values()]
    .filter(
      ({id, officeId, closedOn}) =>
        id === officeId && (closedOn === null || closedOn > (since ?? closedOn)) && allows({unitId: id}),
    )
    .map(({id, name}) => ({value: id, label: name}))

export const parseLeavePeopleFilter = (ctx: Ctx) => {
  const {q = '', unit = ''} = parseQueryParams(ctx)
  return {q: q.trim().slice(0, 100), unit: unit.slice(0, 26)}
}

export const loadLeavePeoplePage = (db: Reader, ctx: Ctx, when: Omit<LeaveTableQuery, 'q' | 'unit'>) =>
  loadLeaveTableRows(
    db,
    ctx.state.caller.ability,
    {...parseLeavePeopleFilter(ctx), ...when},
    {offset: readPageOffset(ctx), limit: officialListPageSize},
  )

export const halfYearLeaveColumns = ['leaveDays', 'leaveTimes', 'lateTimes', 'unexcusedDays', 'daysAway']

type Figures = Record<string, unknown> & {contradictions?: LeaveTotalMismatch[]; laterForms?: LeaveTotalMismatch[]}

export function formatLeaveFigure(figures: Figures, name: string, t: Translate): string | null {
  const contradiction = figures.contradictions?.find(({figure}) => figure === name)
  if (contradiction) return t('leaveTotal.differs', contradiction)
  const later = figures.laterForms?.find(({figure}) => figure === name)
  if (later) return t('leaveTotal.later.short', later)
  return typeof figures[name] === 'number' ? formatNumber(figures[name]) : null
}

type Item<F = Figures> = {href: string | null; name: string; under: string; figures: F; isBalanceHidden?: boolean}
type Table = {path: string; keep?: Record<string, string>; messages: string; columns: readonly string[]}

/** Builds a table of people and their leave figures. A null figure is shown as missing, never as 0. */
export function buildLeavePeopleTable(
  ctx: Ctx,
  {path, keep = {}, messages, columns}: Table,
  {items, hasMore}: {items: readonly Item[]; hasMore: boolean},
  offices: {value: string; label: string}[],
  {t}: PageViewerContext,
) {
  const filter = parseLeavePeopleFilter(ctx)
  const offset = readPageOffset(ctx)
  const at = (from: number | null) => withQuery(path, {...keep, ...filter, from})
  const hiddenFields = (more: object) => Object.entries({...keep, ...more}).map(([name, value]) => ({name, value}))
  const unit = {
    name: 'unit',
    kind: 'select',
    label: 'leave.field.unit',
    blank: 'leave.allUnits',
    options: offices,
  } as const
  const fields = formModel({fields: [unit], submission: null}, filter, [], t).list
  const cells = columns.map((name) => ({
    name,
    label: `${messages}.${name}`,
    as: 'number' as const,
    of: ({figures, isBalanceHidden}: Item) =>
      name === 'left' && isBalanceHidden ? t('list.hiddenValue') : formatLeaveFigure(figures, name, t),
  }))
  const place = {title: '', empty: {why: t('leave.nobody'), todo: null, action: null}}
  return {
    ...listPage(place, 'personnel.official.name', items, cells, t),
    pager: buildPager(offset > 0 ? at(null) : null, hasMore ? at(offset + officialListPageSize) : null),
    search: {
      action: path,
      q: filter.q,
      label: t('leave.search'),
      placeholder: t('leave.search'),
      keep: hiddenFields({unit: filter.unit}),
    },
    filters:
      offices.length > 1 ? {action: path, count: filter.unit ? 1 : 0, keep: hiddenFields({q: filter.q}), fields} : null,
  }
}

export const leaveYearColumns = ['sick', 'personal', 'vacation', 'other', 'carried', 'left', 'withoutForms'] as const

/** Calculates the leave taken on the days `within` a year. `carried` and `left` are always those of the whole year. */
export function calculateLeaveYearFigures(
  all: OfficialLeaveProfile,
  year: number,
  law: LeaveLaw,
  within = getFiscalYearDateRange(year),
) {
  const person = filterLeaveInProfile(all, ({state}) => state === 'approved')
  const leaves = listLeaveInFiscalYear(person, year)
  const sum = (kind: LimitedLeaveKind | undefined) => {
    if (kind) {
      if (!isLeaveUsageKnown(person, kind, year, law)) return null
      const alike = leaves.filter((leave) => toLeaveLimitKind(leave.kind) === kind)
      const withoutForms =
        kind === 'vacation' ? countVacationDaysOnlyInAgencyTotal(person, year, law.calendar, within) : 0
      return sumLeaveDays(alike, law.calendar, within) + withoutForms
    }
    const others = leaves.filter((leave) => !limitedLeaveKinds.some((each) => each === toLeaveLimitKind(leave.kind)))
    return others.length > 0 || isLeaveYearFullyRecorded(person, year)
      ? sumLeaveDays(others, law.calendar, within)
      : null
  }
  const hasTotal = all.totals.some((total) => fiscalYearOf(total.halfYearFrom) === year && total.leaveHalves !== null)
  const {left, isWhole} = calculateLeaveBalance(all, 'vacation', year, law)
  return {
    ...{sick: sum('sick'), personal: sum('personal'), vacation: sum('vacation'), other: sum(undefined)},
    carried: calculateVacationEntitlement(all, year, law).carried,
    left: isWhole && isLeaveUsageKnown(all, 'vacation', year, law) ? left : null,
    withoutForms: hasTotal ? countLeaveDaysOnlyInAgencyTotal(all, year, law.calendar, within) : null,
  }
}

export async function loadLeaveYearRows(deps: Deps, rows: readonly LeaveTablePerson[], year: number) {
  const law = await loadLeaveLaw(deps, deps.db)
  const ids = pluckIds(rows)
  const people = await loadOfficialLeaveProfiles(deps.db, ids)
  return rows.map((row) => {
    const {id, name, under, counted, served} = row
    const href = row.mayOpen ? withQuery(officialLeavePath(id), {year}) : null
    const figures = calculateLeaveYearFigures(omitLeaveAfterTransfer(people.get(id)!, row), year, law, counted)
    // The year's balance would reveal the vacation taken at the new office.
    const isBalanceHidden = row.hiddenFrom !== null
    return {
      id,
      name,
      under,
      served,
      href,
      isBalanceHidden,
      figures: isBalanceHidden ? {...figures, left: null} : figures,
    }
  })
}

export function buildLeaveYearSheet(
  items: Awaited<ReturnType<typeof loadLeaveYearRows>>,
  year: number,
  {t}: PageViewerContext,
): SpreadsheetExport {
  const headings = [
    'personnel.official.name',
    'leave.field.unit',
    ...leaveYearColumns.map((name) => `leave.year.${name}`),
    'leave.year.served',
  ]
  return {
    name: t('leave.year.title', {year}),
    sheet: t('leave.many'),
    headings: headings.map((key) => t(key)),
    rows: items.map(({name, under, served, figures}) => [
      name,
      under,
      ...leaveYearColumns.map((each) => figures[each] ?? null),
      served && t('leave.year.servedDays', served),
    ]),
    count: items.length,
    eventOf: (rows) => ({type: 'personnel.leave.exported', subject: 'OfficialLeave', subjectId: 'all', after: {rows}}),
  }
}
