import {type Ability, canSome, type Deps, type Translate} from '#core'
import {notFound} from '#lib'
import {exportRoutes} from '#services/exports'
import {listRoutes, refuseFiltersOnPage} from '#services/lists'
import {
  type Ctx,
  getPageViewerContext,
  type ListFilterField,
  parseQueryParams,
  type Routes,
  translatorFor,
  withQuery,
} from '#web'
import {exportOfficialsJob} from '../../abilities.ts'
import type {AsOfAndKnownDates} from '../../entry/entry.ts'
import {positionLevels, positionTypes} from '../../position/position-level.ts'
import {rosterBeforeFilters} from '../../roster/choice.ts'
import {canReadRosterColumn} from '../../roster/columns.ts'
import {canListOfficials} from '../../roster/roster.ts'

import {pickRosterParameters} from '../../roster/staff-list.ts'
import {type UnitDirectory, unitDirectory} from '../../unit/unit-directory.ts'
import {asOfDatesToQueryParams, listAsOfDateProblems, parseAsOfDateParams} from '../moment/moment.page.ts'
import {officialPath, officialsPath, ownPersonnelFilePath, personnelTypes} from '../official.ts'
import {allStatusesFilterValue, inServiceStatusFilterValue, officialStatuses} from '../official-status.ts'
import {prepareStaffListColumnsAndFilters} from './list.details.ts'
import {officialExportFormats, officialsSheet} from './list.export.ts'
import {buildEmptyState, listActiveOfficialFilters, officialsPage} from './list.page.ts'
import {
  countExportableOfficials,
  listMovedOutNotes,
  loadUsualOfficialListPage,
  type OfficialListResult,
} from './list.read.ts'
import {
  type OfficialListFilter,
  type OfficialListParams,
  type OfficialScope,
  officialFilterParameters,
  parseOfficialListFilter,
  resolveOfficialScope,
} from './list.ts'
import {officialSearchRoutes} from './search.routes.ts'

const toOptions = (values: readonly string[]) => values.map((value) => ({value, label: value}))

const field = (name: string, label: string, options: ListFilterField['options']): ListFilterField => ({
  name,
  label: `personnel.official.${label}`,
  options,
})

function officialFilters(
  query: Record<string, string>,
  ability: Ability,
  directory: UnitDirectory,
  moment: AsOfAndKnownDates | null,
  t: Translate,
) {
  const filter = parseOfficialListFilter(query)
  const statuses = [...toOptions(officialStatuses), {value: allStatusesFilterValue, label: t('roster.anyStatus')}]
  const degree: ListFilterField = {name: 'degree', label: 'roster.field.degree', kind: 'text', options: []}
  const fields = [
    field('unit', 'unit', unitOptions(filter, resolveOfficialScope(ability, 'read'), directory)),
    field(officialFilterParameters.personnelType, 'personnelType', toOptions(personnelTypes)),
    field(officialFilterParameters.positionType, 'positionType', toOptions(positionTypes)),
    field(officialFilterParameters.positionLevel, 'positionLevel', toOptions(positionLevels)),
    {...field(officialFilterParameters.status, 'status', statuses), blank: 'roster.inService'},
    ...(canReadRosterColumn(ability, 'degrees') ? [degree] : []),
    ...rosterBeforeFilters
      .filter(({column}) => canReadRosterColumn(ability, column))
      .map(({name}): ListFilterField => ({name, label: `roster.field.${name}`, kind: 'date', options: []})),
  ]
  const parameters = [
    ...listActiveOfficialFilters(filter),
    ...asOfDatesToQueryParams(moment),
    ...pickRosterParameters(query),
  ]
  const isField = ([name]: [string, string]) => fields.some((each) => each.name === name)
  return {
    list: t('personnel.official.list.title'),
    back: withQuery(officialsPath, parameters),
    chosen: Object.fromEntries(parameters),
    count: parameters.filter(isField).length,
    keep: parameters.filter((each) => !isField(each)).map(([name, value]) => ({name, value})),
    filters: fields,
  }
}

/**
 * The units with people whom the reader may see, and the units above them. A closed unit is offered only if it is
 * chosen already.
 */
function unitOptions(filter: OfficialListFilter, {units}: OfficialScope, directory: UnitDirectory) {
  const offered = new Set<string>()
  for (const id of units ?? directory.keys())
    for (let unit = directory.get(id); unit && !offered.has(unit.id); unit = directory.get(unit.parentId ?? ''))
      offered.add(unit.id)
  return [...directory.values()]
    .filter(({id, closedOn}) => offered.has(id) && (closedOn === null || id === filter.unit))
    .map(({id, label}) => ({value: id, label}))
}

export function officialRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: officialsPath,
    view: 'personnel/official/index',
    page: (ctx) => pageOf(ctx, deps),
    filters: (ctx) => filtersOf(ctx, deps),
  })
  officialSearchRoutes(router, deps)
  router.get(ownPersonnelFilePath, (ctx) => {
    const {officialId} = ctx.state.caller.actor
    if (officialId === null) throw notFound()
    ctx.status = 303
    ctx.redirect(officialPath(officialId))
  })
  exportRoutes(router, deps, {
    list: officialsPath,
    title: 'personnel.official.list.title',
    forms: officialExportFormats,
    job: exportOfficialsJob,
    sheetOf: officialsSheet,
  })
}

/** A search that finds no one in service is repeated to include former staff. */
async function readUsualPage(
  deps: Deps,
  ability: Ability,
  query: OfficialListParams,
  moment: AsOfAndKnownDates | null,
  isDefaultStatus: boolean,
): Promise<OfficialListResult> {
  const read = await loadUsualOfficialListPage(deps, ability, query, moment)
  const isRepeated = read.rows.length === 0 && read.filter.text !== '' && isDefaultStatus
  return isRepeated ? loadUsualOfficialListPage(deps, ability, {...query, status: ''}, moment) : read
}

async function pageOf(ctx: Ctx, deps: Deps) {
  const reader = getPageViewerContext(ctx, deps)
  const {ability, t} = reader
  const sentQuery = parseQueryParams(ctx)
  // The default filter 'in service' is not applied for users who see only their own file.
  const isDefaultStatus = !sentQuery.status && canListOfficials(ability)
  const query = isDefaultStatus ? {...sentQuery, status: inServiceStatusFilterValue} : sentQuery
  const params = parseAsOfDateParams(query, reader.today)
  const {moment} = params
  refuseFiltersOnPage(ctx, listAsOfDateProblems(params))
  const {list, details, detailed, choiceLink, quickFilters} = await prepareStaffListColumnsAndFilters(
    ctx,
    deps,
    query,
    moment,
  )
  const read = list.rows
    ? {
        rows: list.rows,
        filter: parseOfficialListFilter(query),
        directory: await unitDirectory(deps.db, moment?.asOf),
        total: list.total,
        earlier: false,
        later: false,
      }
    : await readUsualPage(deps, ability, query, moment, isDefaultStatus)
  const mayExport = !detailed && canSome(ability, 'export', 'Official')
  const can = {
    create: moment === null && canSome(ability, 'create', 'Official'),
    count: canListOfficials(ability),
    exported: mayExport ? await countExportableOfficials(deps.db, ability, read, reader.today) : 0,
  }
  const movedOutNotes =
    moment && moment.asOf < reader.today ? await listMovedOutNotes(deps.db, ability, moment.asOf, t) : []
  const page = officialsPage({...read, asked: params}, can, t, details)
  return list.complete({
    ...page,
    // `list.rows` is set if the list is sorted, counted or narrowed by its columns.
    ...(list.rows?.length === 0 && {empty: buildEmptyState(true, can, t)}),
    items: page.items.map((item, index) => ({...item, cells: detailed?.cells[index] ?? []})),
    chips: [...page.chips, ...(detailed?.chips ?? [])],
    ...(detailed?.workbook && {export: [{label: t('personnel.official.export.shown'), href: detailed.workbook}]}),
    columns: detailed?.columns ?? [],
    showsUsualColumns: detailed?.showsUsualColumns ?? true,
    notes: [...(detailed?.notes ?? []), ...movedOutNotes],
    pager: null,
    choose: choiceLink,
    quickFilters,
  })
}

async function filtersOf(ctx: Ctx, deps: Deps) {
  const query = parseQueryParams(ctx)
  const {moment} = parseAsOfDateParams(query, deps.clock.today())
  return officialFilters(query, ctx.state.caller.ability, await unitDirectory(deps.db), moment, translatorFor(ctx))
}
