// Adds the features of a roster to the staff list: extra columns and filters, sorting, counts and saved lists.
import {type Caller, canSome, type Deps, type Translate} from '#core'
import {once, pluckIds} from '#lib'
import {applyListSortAndGrouping, hasRefusedFilters} from '#services/lists'
import {type Day, fiscalYearEnd, fiscalYearOf, fiscalYearStart, readNationalId} from '#thai'
import {type Ctx, getPageViewerContext, type PageViewerContext, withQuery} from '#web'
import type {AsOfAndKnownDates} from '../../entry/entry.ts'
import {buildRosterFilters, rosterFilterValues, toRosterQueryParams} from '../../roster/choice.ts'
import type {RosterColumnName} from '../../roster/columns.ts'
import {recordRosterViewed} from '../../roster/roster.export.ts'
import {buildRosterCells, buildRosterHeadings, listRosterCaveats, rosterFilterLabels} from '../../roster/roster.page.ts'
import {createRosterLoader} from '../../roster/roster.read.ts'
import {rosterListColumns} from '../../roster/roster.source.ts'
import type {RosterRow} from '../../roster/roster.store.ts'
import {canListOfficials, rosterOptionsFormPath, rosterPath} from '../../roster/roster.ts'
import {
  buildPlainRosterOptions,
  pickRosterParameters,
  requireRosterFiltersApplicable,
  staffListToRosterOptions,
  toStaffListParameter,
} from '../../roster/staff-list.ts'
import {unitDirectory} from '../../unit/unit-directory.ts'
import {officialsPath} from '../official.ts'
import {allStatusesFilterValue, atWorkStatus, inServiceStatusFilterValue, studyLeaveStatus} from '../official-status.ts'
import {loadOfficialsOnStudyLeave} from '../study-leave.store.ts'
import {loadOfficialListPage} from './list.read.ts'
import {officialListPageSize, parseOfficialListFilter} from './list.ts'

/** The columns that the list shows until the reader chooses others. */
const defaultColumns: readonly RosterColumnName[] = [
  'positionTitle',
  'level',
  'positionNumber',
  'agency',
  'unit',
  'kind',
  'status',
]

/**
 * Builds the source of the staff list's rows for sorting, counting and the extra filters.
 * @throws Refusal `invalid`
 */
export async function createStaffListSource(
  deps: Deps,
  reader: PageViewerContext,
  query: Record<string, string>,
  moment: AsOfAndKnownDates | null,
) {
  const {ability, today} = reader
  const filter = parseOfficialListFilter(query)
  const directory = await unitDirectory(deps.db, moment?.asOf)
  // Rosters do not support `knownOn`, the register as it was known on an earlier date.
  const hasRoster = canListOfficials(ability) && !moment?.knownOn
  requireRosterFiltersApplicable(query, moment)
  const details = hasRoster ? pickRosterParameters(query) : []
  const choose = once(() => staffListToRosterOptions(query, filter, moment?.asOf ?? null, ability))
  const open = once(() => createRosterLoader(deps, ability, 'read', choose()))
  // Filtering by 'at work' or 'on study leave' must take approved study leave into account. The list's database index
  // cannot do that, because it holds only the status stored in the personnel file.
  const dependsOnLeave =
    hasRoster &&
    (filter.only.status === atWorkStatus || filter.only.status === studyLeaveStatus) &&
    (await loadOfficialsOnStudyLeave(deps.db, moment?.asOf ?? today)).size > 0
  let arrangedBy: RosterColumnName[] = []

  async function readAll(names: string[]) {
    arrangedBy = names as RosterColumnName[]
    const rows = await (await open()).rowsWith(arrangedBy)
    if (!readNationalId(filter.text).ok) return rows
    const holders = pluckIds((await loadOfficialListPage(deps, ability, {q: filter.text})).rows)
    return rows.filter(({id}) => holders.includes(id))
  }

  const columns = hasRoster ? rosterListColumns(ability, directory, reader.lang) : []

  /**
   * Loads the values of the extra columns for these rows, and records their reading in the trail. A column by which the
   * list is sorted or filtered is shown, so that the reader can see why a row is there.
   */
  async function readExtraColumns(caller: Caller, rows: readonly RosterRow[]) {
    const roster = await open()
    const {choice} = roster
    const used = [...new Set([...arrangedBy, ...buildRosterFilters(choice).map(({name}) => name)])]
    const shown = query.columns
      ? [...new Set([...choice.columns, ...used.filter((name) => name !== 'status')])]
      : used.filter((name) => !defaultColumns.includes(name))
    await recordRosterViewed(deps, caller, roster, [...shown, ...used], rows.length)
    const notes = listRosterCaveats(roster, [...shown, ...used].includes('age'), reader)
    return {roster, shown, notes, facts: await roster.factsOf(rows, shown)}
  }

  const source = {columns, readAll, filtersInMemory: details.length > 0 || dependsOnLeave}
  return {source, filter, hasRoster, details, choose, readExtraColumns}
}

/**
 * Prepares the staff list's extra columns, filters and sorting. `list.rows` is null if the query uses none of them.
 * @throws Refusal `invalid`
 */
export async function prepareStaffListColumnsAndFilters(
  ctx: Ctx,
  deps: Deps,
  query: Record<string, string>,
  moment: AsOfAndKnownDates | null,
) {
  const reader = getPageViewerContext(ctx, deps)
  const {ability, today, t} = reader
  const {source, filter, hasRoster, details, choose, readExtraColumns} = await createStaffListSource(
    deps,
    reader,
    query,
    moment,
  )
  const list = await applyListSortAndGrouping(ctx, source, {pageSize: officialListPageSize})

  /**
   * Loads the staff list's optional parts: the extra columns with their values, the badges that show extra filters, and
   * the notes that explain the figures.
   */
  async function readDetailedParts(rows: NonNullable<typeof list.rows>) {
    const {roster, shown, notes, facts} = await readExtraColumns(ctx.state.caller, rows)
    const {choice} = roster
    const heads = buildRosterHeadings(shown, t)
    const exported = toRosterQueryParams({...choice, columns: query.columns ? shown : [...defaultColumns, ...shown]})
    const mayExport = rows.length > 0 && canSome(ability, 'export', 'Official') && !readNationalId(filter.text).ok
    return {
      columns: heads,
      showsUsualColumns: !query.columns,
      cells: rows.map((row) => buildRosterCells(heads, row, facts, reader)),
      chips: rosterFilterLabels(roster, reader)
        .map(({name, label}) => ({name: toStaffListParameter(name), label}))
        .filter(({name}) => details.some(([detail]) => detail === name))
        .map(({name, label}) => ({
          label,
          href: withQuery(officialsPath, {...query, [name]: null, skip: null}),
        })),
      notes,
      workbook: mayExport
        ? withQuery(`${rosterPath}/export.xlsx`, {...exported, ...Object.fromEntries(list.parameters)})
        : null,
    }
  }

  /**
   * Builds the link to the column chooser. It carries the current filters and sorting, so that a saved list keeps its
   * order.
   */
  function choiceLink(): string {
    // Validating the options is slow, and only the extra columns and filters need it.
    const choice = details.length > 0 ? choose() : buildPlainRosterOptions(filter, moment?.asOf ?? null, ability)
    const within = String(new URLSearchParams([...new URLSearchParams(choice.within ?? ''), ...list.parameters]))
    return withQuery(rosterOptionsFormPath, toRosterQueryParams({...choice, within}))
  }

  return {
    list,
    details,
    detailed: list.rows && !hasRefusedFilters(ctx) ? await readDetailedParts(list.rows) : null,
    choiceLink: hasRoster && isKnownStatus(filter.only.status) ? choiceLink() : null,
    quickFilters: quickFilters(
      source.columns.map(({name}) => name),
      today,
      t,
    ),
  }
}

const isKnownStatus = (status = allStatusesFilterValue): boolean =>
  [inServiceStatusFilterValue, ...rosterFilterValues.status].includes(status)

/** Builds shortcuts to the most common staff list queries, limited to columns that the user may read. */
function quickFilters(offered: string[], today: Day, t: Translate) {
  const first = fiscalYearOf(today)
  const last = first + 2
  const questions = [
    {
      column: 'retiresOn',
      label: t('roster.question.retiring', {first, last}),
      query: {'from.lastDay': fiscalYearStart(first), 'to.lastDay': fiscalYearEnd(last), sort: 'retirementYear'},
    },
    {column: 'positionSince', label: t('roster.question.longestInPost'), query: {sort: 'positionSince'}},
    {column: 'status', label: t('roster.question.studying'), query: {status: studyLeaveStatus}},
  ]
  return questions
    .filter(({column}) => offered.includes(column))
    .map(({label, query}) => ({label, value: null, href: withQuery(officialsPath, query)}))
}
