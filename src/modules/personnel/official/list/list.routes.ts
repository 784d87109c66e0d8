import {type Ability, canSome, type Deps, type Translate} from '#core'
import {notFound} from '#lib'
import {exportRoutes} from '#services/exports'
import {listRoutes} from '#services/lists'
import {type Ctx, type Filtered, queryOf, type Routes, readerOf, translatorFor, wantsJson, withQuery} from '#web'
import {exportOfficialsJob} from '../../abilities.ts'
import type {Moment} from '../../entry/entry.ts'
import {positionLevels, positionTypes} from '../../position/position-level.ts'
import {isOffered} from '../../roster/columns.ts'
import {reachesUnits} from '../../roster/roster.ts'
import {readSavedLists} from '../../roster/saved-lists.ts'
import {readDetails} from '../../roster/staff-list.ts'
import {type Directory, unitDirectory} from '../../unit/unit-directory.ts'
import {momentFields, readMoment} from '../moment/moment.page.ts'
import {officialPath, officialsPath, ownPath, personnelTypes} from '../official.ts'
import {anyStatus, inService, officialStatuses} from '../official-status.ts'
import {readStudyingOfficials, withStudyLeave} from '../study-leave.store.ts'
import {openStaffList} from './list.details.ts'
import {exportForms, officialsSheet} from './list.export.ts'
import {chosenFields, officialsPage} from './list.page.ts'
import {countToExport, type OfficialsRead, readOfficials, readOfficialsOn} from './list.read.ts'
import {type Filter, filterNames, type Query, readFilter, type Scope, scopeOf} from './list.ts'

const chosen = (values: readonly string[]) => values.map((value) => ({value, label: value}))

const field = (name: string, label: string, options: Filtered['options']): Filtered => ({
  name,
  label: `personnel.official.${label}`,
  options,
})

function officialFilters(
  query: Record<string, string>,
  ability: Ability,
  directory: Directory,
  moment: Moment | null,
  t: Translate,
) {
  const filter = readFilter(query)
  const statuses = [...chosen(officialStatuses), {value: anyStatus, label: t('roster.anyStatus')}]
  const degree: Filtered = {name: 'degree', label: 'roster.field.degree', kind: 'text', options: []}
  const fields = [
    field('unit', 'unit', unitOptions(filter, scopeOf(ability, 'read'), directory)),
    field(filterNames.personnelType, 'personnelType', chosen(personnelTypes)),
    field(filterNames.positionType, 'positionType', chosen(positionTypes)),
    field(filterNames.positionLevel, 'positionLevel', chosen(positionLevels)),
    {...field(filterNames.status, 'status', statuses), blank: 'roster.inService'},
    ...(isOffered(ability, 'degrees') ? [degree] : []),
  ]
  const parameters = [...chosenFields(filter), ...momentFields(moment), ...readDetails(query)]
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
function unitOptions(filter: Filter, {units}: Scope, directory: Directory) {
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
  router.get(ownPath, (ctx) => {
    const {officialId} = ctx.state.caller.actor
    if (officialId === null) throw notFound()
    ctx.status = 303
    ctx.redirect(officialPath(officialId))
  })
  exportRoutes(router, deps, {
    list: officialsPath,
    title: 'personnel.official.list.title',
    forms: exportForms,
    job: exportOfficialsJob,
    sheetOf: officialsSheet,
  })
}

/**
 * Loads a page of the list with its default columns and order. A search that finds no one in service is repeated to
 * include former staff.
 */
async function readUsualPage(
  deps: Deps,
  ability: Ability,
  query: Query,
  moment: Moment | null,
  isDefaultStatus: boolean,
): Promise<OfficialsRead> {
  const read = moment ? await readOfficialsOn(deps, ability, query, moment) : await readOfficials(deps, ability, query)
  if (read.rows.length === 0 && read.filter.text !== '' && isDefaultStatus)
    return readUsualPage(deps, ability, {...query, status: ''}, moment, false)
  const studying = await readStudyingOfficials(deps.db, moment?.asOf ?? deps.clock.today())
  return {...read, rows: read.rows.map((row) => withStudyLeave(row, studying))}
}

async function pageOf(ctx: Ctx, deps: Deps) {
  const reader = readerOf(ctx, deps)
  const {ability, t} = reader
  const sentQuery = queryOf(ctx)
  // The default filter 'in service' is not applied for API clients, which have always received everyone, or for users
  // who see only their own file.
  const isDefaultStatus = !sentQuery.status && !wantsJson(ctx) && reachesUnits(ability)
  const query = isDefaultStatus ? {...sentQuery, status: inService} : sentQuery
  const params = readMoment(query, reader.today)
  const {moment} = params
  const {list, details, detailed, choiceLink, quickFilters} = await openStaffList(ctx, deps, query, moment)
  const read = list.rows
    ? {
        rows: list.rows,
        filter: readFilter(query),
        directory: await unitDirectory(deps.db),
        total: list.total,
        earlier: false,
        later: false,
      }
    : await readUsualPage(deps, ability, query, moment, isDefaultStatus)
  const mayExport = !detailed && canSome(ability, 'export', 'Official')
  const can = {
    create: moment === null && canSome(ability, 'create', 'Official'),
    count: reachesUnits(ability),
    exported: mayExport ? await countToExport(deps.db, ability, read) : 0,
  }
  const page = officialsPage({...read, asked: params}, can, t, details)
  return list.complete({
    ...page,
    items: page.items.map((item, index) => ({...item, cells: detailed?.cells[index] ?? []})),
    chips: [...page.chips, ...(detailed?.chips ?? [])],
    ...(detailed?.workbook && {export: [{label: t('personnel.official.export.shown'), href: detailed.workbook}]}),
    columns: detailed?.columns ?? [],
    showsUsualColumns: detailed?.showsUsualColumns ?? true,
    notes: detailed?.notes ?? [],
    pager: null,
    choose: choiceLink,
    quickFilters,
    saved: can.count ? await readSavedLists(deps, reader) : [],
  })
}

async function filtersOf(ctx: Ctx, deps: Deps) {
  const query = queryOf(ctx)
  const {moment} = readMoment(query, deps.clock.today())
  return officialFilters(query, ctx.state.caller.ability, await unitDirectory(deps.db), moment, translatorFor(ctx))
}
