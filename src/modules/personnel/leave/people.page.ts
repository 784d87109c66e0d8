// What the two tables with a row for each person share: the year's leave, and the half-year's totals.

import type {Translate} from '#core'
import {buildListExportEvent, type ListColumn, type ListQuery, type ListRequest} from '#services/lists'
import {formatNumber} from '#thai'
import {agencyColumn} from '../list-columns.ts'
import type {UnitDirectory} from '../unit/unit-directory.ts'
import type {LeaveTotalMismatch} from './half-year.store.ts'
import {type LeaveTablePerson, type LeaveTableQuery, loadLeaveTableRows} from './table-rows.ts'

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

export const parseLeavePeopleFilter = ({q = '', unit = ''}: ListQuery) => ({
  q: q.trim().slice(0, 100),
  unit: unit.slice(0, 26),
})

/** Builds the `readPage` of a table. A page ends after an official's last row. */
export const createLeavePeoplePager =
  ({deps, ability, query}: ListRequest, when: Omit<LeaveTableQuery, 'q' | 'unit'>) =>
  async ({from = ''}: ListQuery, limit: number) => {
    const offset = /^\d{1,7}$/.test(from) ? Number(from) : 0
    const filter = {...parseLeavePeopleFilter(query), ...when}
    const {rows, hasMore} = await loadLeaveTableRows(deps.db, ability, filter, {offset, limit})
    return {rows, next: hasMore ? {from: offset + limit} : null}
  }

export function buildLeavePeopleColumns<Row extends LeaveTablePerson>(directory: UnitDirectory, t: Translate) {
  const name: ListColumn<Row> = {
    name: 'name',
    label: t('personnel.official.name'),
    value: (row) => `${row.firstName} ${row.surname}`,
    text: (row) => row.name,
    sortOnly: true,
    width: 'wide',
  }
  const unit: ListColumn<Row> = {
    name: 'unit',
    label: t('leave.field.unit'),
    value: (row) => row.under,
    under: 'name',
    sortOnly: true,
  }
  return {name, unit, agency: agencyColumn<Row>(directory, (row) => row.unitId, t)}
}

export const halfYearLeaveColumns = ['leaveDays', 'leaveTimes', 'lateTimes', 'unexcusedDays', 'daysAway'] as const

type Figures = Record<string, unknown> & {contradictions?: LeaveTotalMismatch[]; laterForms?: LeaveTotalMismatch[]}

/** Says how a reported total differs from the leave forms, or returns null if it does not. */
export function describeLeaveMismatch(figures: Figures, name: string, t: Translate): string | null {
  const contradiction = figures.contradictions?.find(({figure}) => figure === name)
  if (contradiction) return t('leaveTotal.differs', contradiction)
  const later = figures.laterForms?.find(({figure}) => figure === name)
  return later ? t('leaveTotal.later.short', later) : null
}

export const formatLeaveFigure = (figures: Figures, name: string, t: Translate): string | null =>
  describeLeaveMismatch(figures, name, t) ?? (typeof figures[name] === 'number' ? formatNumber(figures[name]) : null)

export const buildLeaveExportEvent = async ({deps, purpose}: ListRequest) =>
  purpose === 'export' ? {exportEventOf: await buildListExportEvent(deps.db, 'personnel.leave.exported')} : {}
