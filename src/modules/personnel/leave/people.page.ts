// The two tables with a row for each person: the year's leave, and the half-year's totals.

import type {Ability, Deps, Reader, Translate} from '#core'
import {idsOf} from '#lib'
import type {Sheet} from '#services/lists'
import {fiscalYearOf, formatNumber, fullName} from '#thai'
import {type Ctx, formModel, listPage, type PageReader, pagerOf, queryOf, rowsBefore, withQuery} from '#web'
import {pageSize} from '../official/list/list.ts'
import {type Directory, unitDirectory} from '../unit/unit-directory.ts'
import {balanceOf, daysUsed, isRecorded, type LimitedKind, limitedKinds, limitOf, vacationOf} from './balance.ts'
import {sumOfDays} from './days.ts'
import type {Contradiction} from './half-year.store.ts'
import {type LeaveLaw, leaveLaw} from './law.ts'
import {fiscalPeriod, leaveOfPath} from './leave.ts'
import {peopleFound, peopleOf} from './person.store.ts'
import {daysWithoutForms, isYearComplete, leavesInYear, type Person, withLeaves} from './person.ts'

/**
 * Lists the open agencies for which `allows` is true, as select options. Agencies closed after the date `since` are
 * included too.
 */
export const officeOptions = (directory: Directory, allows: (unit: {unitId: string}) => boolean, since?: string) =>
  [...directory.values()]
    .filter(
      ({id, officeId, closedOn}) =>
        id === officeId && (closedOn === null || closedOn > (since ?? closedOn)) && allows({unitId: id}),
    )
    .map(({id, name}) => ({value: id, label: name}))

export const filterOf = (ctx: Ctx) => {
  const {q = '', unit = ''} = queryOf(ctx)
  return {q: q.trim().slice(0, 100), unit: unit.slice(0, 26)}
}

/** Loads one page of people for a leave table, plus one extra row to detect whether another page follows. */
export const peopleShown = (db: Reader, ctx: Ctx) =>
  listPeople(db, ctx.state.caller.ability, filterOf(ctx), {offset: rowsBefore(ctx), limit: pageSize + 1})

export async function listPeople(
  db: Reader,
  ability: Ability,
  {q, unit}: ReturnType<typeof filterOf>,
  range = {offset: 0, limit: Number.MAX_SAFE_INTEGER},
) {
  const directory = await unitDirectory(db)
  const unitIds = unit ? [...directory.values()].filter(({officeId}) => officeId === unit).map(({id}) => id) : null
  const rows = await peopleFound(db, ability, {q, unitIds, ...range})
  return rows.map((row) => ({...row, name: fullName(row), under: directory.get(row.unitId)?.label ?? ''}))
}

export type ListedPerson = Awaited<ReturnType<typeof listPeople>>[number]

export const halfYearColumns = ['leaveDays', 'leaveTimes', 'lateTimes', 'unexcusedDays', 'daysAway']

type Figures = Record<string, unknown> & {contradictions?: Contradiction[]; laterForms?: Contradiction[]}

export function figureText(figures: Figures, name: string, t: Translate): string | null {
  const contradiction = figures.contradictions?.find(({figure}) => figure === name)
  if (contradiction) return t('leaveTotal.differs', contradiction)
  const later = figures.laterForms?.find(({figure}) => figure === name)
  if (later) return t('leaveTotal.later.short', later)
  return typeof figures[name] === 'number' ? formatNumber(figures[name]) : null
}

type Item<F = Figures> = {href: string; name: string; under: string; figures: F}
type Table = {path: string; keep?: Record<string, string>; messages: string; columns: readonly string[]}

/** Builds a table of people and their leave figures. A null figure is shown as missing, never as 0. */
export function peopleTable(
  ctx: Ctx,
  {path, keep = {}, messages, columns}: Table,
  found: readonly Item[],
  offices: {value: string; label: string}[],
  {t}: PageReader,
) {
  const filter = filterOf(ctx)
  const offset = rowsBefore(ctx)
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
    of: ({figures}: Item) => figureText(figures, name, t),
  }))
  const place = {title: '', empty: {why: t('leave.nobody'), todo: null, action: null}}
  return {
    ...listPage(place, 'personnel.official.name', found.slice(0, pageSize), cells, t),
    pager: pagerOf(offset > 0 ? at(null) : null, found.length > pageSize ? at(offset + pageSize) : null),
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

export const yearColumns = ['sick', 'personal', 'vacation', 'other', 'carried', 'left', 'withoutForms'] as const

export function yearFigures(all: Person, year: number, law: LeaveLaw) {
  const person = withLeaves(all, ({state}) => state === 'approved')
  const leaves = leavesInYear(person, year)
  const sum = (kind: LimitedKind | undefined) => {
    if (kind) return isRecorded(person, kind, year, law) ? daysUsed(person, kind, year, law) : null
    const others = leaves.filter((leave) => !limitedKinds.some((each) => each === limitOf(leave.kind)))
    return others.length > 0 || isYearComplete(person, year)
      ? sumOfDays(others, law.calendar, fiscalPeriod(year))
      : null
  }
  const hasTotal = all.totals.some((total) => fiscalYearOf(total.halfYearFrom) === year && total.leaveHalves !== null)
  const {left, isWhole} = balanceOf(all, 'vacation', year, law)
  return {
    ...{sick: sum('sick'), personal: sum('personal'), vacation: sum('vacation'), other: sum(undefined)},
    carried: vacationOf(all, year, law).carried,
    left: isWhole && isRecorded(all, 'vacation', year, law) ? left : null,
    withoutForms: hasTotal ? daysWithoutForms(all, year, law.calendar) : null,
  }
}

export async function yearItems(deps: Deps, rows: readonly ListedPerson[], year: number) {
  const law = await leaveLaw(deps, deps.db)
  const ids = idsOf(rows)
  const people = await peopleOf(deps.db, ids)
  return rows.map(({id, name, under}) => {
    const href = withQuery(leaveOfPath(id), {year})
    return {id, name, under, href, figures: yearFigures(people.get(id)!, year, law)}
  })
}

export function yearSheet(items: readonly Item<Record<string, number | null>>[], year: number, {t}: PageReader): Sheet {
  const headings = ['personnel.official.name', 'leave.field.unit', ...yearColumns.map((name) => `leave.year.${name}`)]
  return {
    name: t('leave.year.title', {year}),
    sheet: t('leave.many'),
    headings: headings.map((key) => t(key)),
    rows: items.map(({name, under, figures}) => [name, under, ...yearColumns.map((each) => figures[each] ?? null)]),
    count: items.length,
    eventOf: (rows) => ({type: 'personnel.leave.exported', subject: 'OfficialLeave', subjectId: 'all', after: {rows}}),
  }
}
