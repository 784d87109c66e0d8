// Reads the rows of the list of engagements, for the page, the workbook and the API.
import {can} from '#core'
import {idPattern, pluckIds} from '#lib'
import {loadRuleDeadlines} from '#modules/compliance'
import {type ListColumn, type ListQuery, type ListRequest, readPages} from '#services/lists'
import {type Day, fiscalYearEnd, fiscalYearOf} from '#thai'
import {choiceFilter, idFilter, readFilters, yearFilter} from '#web/fields'
import {auditUnitIds} from '../../agencies.ts'
import {listOwnAuditUnits} from '../../own-unit.ts'
import {loadRoundAgencyIds} from '../agency/engagement-agency.store.ts'
import {calculateEngagementDelay} from './delay.ts'
import {engagementStates} from './engagement.ts'
import {loadEngagementDetails} from './engagement-details.store.ts'
import {buildEngagementColumns, type EngagementListRow, usualEngagementColumns} from './engagement-list.columns.ts'
import {
  type EngagementFilter,
  listCarriedOverEngagements,
  listEngagementFiscalYears,
  listEngagements,
} from './engagement-list.store.ts'
import {reportDeadlineRuleId} from './occurrences.ts'

type Row = EngagementListRow

/** Reads the parameter `year`, which is a fiscal year or `all`. */
export function readEngagementYear(query: ListQuery, today: Day): Pick<EngagementFilter, 'year' | 'isAllYears'> {
  const {year} = readFilters(query, {year: (text) => (text === 'all' ? text : yearFilter(text))})
  return {year: typeof year === 'number' ? year : fiscalYearOf(today), ...(year === 'all' && {isAllYears: true})}
}

/**
 * Finds the reader's audit units and reads the list's filter. For a peer reviewer, who has no `unit`, the year defaults to
 * the latest year with an engagement to review.
 */
export async function resolveEngagementList({deps: {db}, ability, today, query}: ListRequest) {
  const [unit] = await listOwnAuditUnits(db, ability, 'read', 'Engagement')
  const unitIds = (await auditUnitIds(db)).filter((unitId) => can(ability, 'read', 'Engagement', {unitId}))
  const {state, auditor, agency} = readFilters(query, {
    state: choiceFilter(engagementStates),
    auditor: idFilter,
    agency: idFilter,
  })
  const filter: EngagementFilter = {
    ...readEngagementYear(query, today),
    ...(state && {state}),
    ...(auditor && {officialId: auditor}),
    ...(agency && {agencyId: agency}),
  }
  if (!unit && query.year === undefined)
    filter.year = (await listEngagementFiscalYears(db, ability, unitIds))[0] ?? filter.year
  return {unit, unitIds, filter}
}

export type EngagementListScope = Awaited<ReturnType<typeof resolveEngagementList>>

/**
 * Returns a function that tells apart the agencies which the address groups or selects differently. A round needs one row
 * for each of its results, and so has a single row unless the address asks about agencies.
 */
function buildAgencyDistinction(query: ListQuery, {groupings = []}: Pick<ListColumn<Row>, 'groupings'>) {
  const counted = query.countBy?.split(',') ?? []
  const dimensions = [
    {name: 'agency', keyOf: (id: string, _: Row): string | null => id},
    ...groupings.map(({name, keyOf}) => ({name: `agency:${name}`, keyOf})),
  ]
  return (id: string, row: Row) =>
    dimensions
      .map(({name, keyOf}) =>
        counted.includes(name) || query[`is.${name}`] ? keyOf(id, row) : keyOf(id, row) === query[`not.${name}`],
      )
      .join()
}

export async function buildEngagementListSource(request: ListRequest, {unit, unitIds, filter}: EngagementListScope) {
  const {deps, ability, query, today, t} = request
  const {db} = deps
  const columns = await buildEngagementColumns(db, filter.year, t)

  /** The first page begins with the engagements that were carried over into the year. */
  async function readPage(position: ListQuery, limit: number) {
    const before = position.before && idPattern.test(position.before) ? position.before : null
    const cursor = {before, limit: limit + 1, planning: unit?.id ?? null}
    const found = await listEngagements(db, ability, unitIds, filter, cursor)
    const carried = before === null && !filter.isAllYears ? await listCarriedOverEngagements(db, ability, filter) : []
    const rows: Row[] = [...carried, ...found.slice(0, limit)]
    const last = found.length > limit ? found[limit - 1] : undefined
    return {rows, next: last ? {before: last.id} : null, total: before === null && !last ? rows.length : null}
  }

  async function withDetails(rows: readonly Row[], columnNames: string[]): Promise<readonly Row[]> {
    const needsNone = columnNames.every((name) => name === 'fiscalYear' || usualEngagementColumns.includes(name))
    if (needsNone || rows.every(({details}) => details)) return rows
    const {dueOn} = await loadRuleDeadlines(deps, db, {report: reportDeadlineRuleId})
    const found = await loadEngagementDetails(db, pluckIds(rows), today, fiscalYearEnd(filter.year))
    const byId = new Map(found.map((details) => [details.id, details]))
    return rows.map((row) => {
      const details = byId.get(row.id)
      if (!details) return row
      const {fieldworkEndedOn, reportSubmittedOn, specialDueOn} = details
      const byRule = fieldworkEndedOn && dueOn('report', {fieldworkEndedOn, reportSubmittedOn})
      const [reportDueOn = null] = [byRule, specialDueOn].filter((day) => day !== null).sort()
      const dates = {...details, reportDueOn}
      return {...row, details: {...dates, delay: calculateEngagementDelay(dates, today)}}
    })
  }

  async function readAll(columnNames: string[]): Promise<Row[]> {
    const rows = await withDetails((await Array.fromAsync(readPages(readPage))).flat(), columnNames)
    const rounds = await loadRoundAgencyIds(db)
    const distinguish = buildAgencyDistinction(query, columns.find(({name}) => name === 'agency') ?? {})
    return rows.flatMap((row) => {
      const distinct = [...Map.groupBy(rounds.get(row.id) ?? [], (id) => distinguish(id, row)).values()]
      return distinct.length > 1 ? distinct.map(([id = row.agencyId]) => ({...row, countedAgencyId: id})) : row
    })
  }

  return {columns, readPage, readAll, withDetails, recordIdOf: ({id}: Row) => id}
}
