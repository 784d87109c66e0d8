import {canSome, type Deps, type Translate} from '#core'
import {notFound} from '#lib'
import {exportRoutes} from '#services/exports'
import {listRoutes} from '#services/lists'
import {type Ctx, type Filtered, queryOf, type Routes, translatorFor, withQuery} from '#web'
import {exportOfficialsJob} from '../../abilities.ts'
import type {Moment} from '../../entry/entry.ts'
import {positionLevels, positionTypes} from '../../position/position-level.ts'
import {reachesUnits} from '../../roster/roster.ts'
import {type Directory, unitDirectory} from '../../unit/unit-directory.ts'
import {momentFields, readMoment} from '../moment/moment.page.ts'
import {officialPath, officialsPath, ownPath, personnelTypes} from '../official.ts'
import {officialStatuses} from '../official-status.ts'
import {exportForms, officialsSheet} from './list.export.ts'
import {fieldsOf, officialsPage} from './list.page.ts'
import {countToExport, readOfficials, readOfficialsOn} from './list.read.ts'
import {type Filter, filterNames, readFilter, type Scope, scopeOf} from './list.ts'

const chosen = (values: readonly string[]) => values.map((value) => ({value, label: value}))

const field = (name: string, label: string, options: Filtered['options']): Filtered => ({
  name,
  label: `personnel.official.${label}`,
  options,
})

function officialFilters(filter: Filter, scope: Scope, directory: Directory, moment: Moment | null, t: Translate) {
  const fields = [
    field('unit', 'unit', unitOptions(filter, scope, directory)),
    field(filterNames.personnelType, 'personnelType', chosen(personnelTypes)),
    field(filterNames.positionType, 'positionType', chosen(positionTypes)),
    field(filterNames.positionLevel, 'positionLevel', chosen(positionLevels)),
    field(filterNames.status, 'status', chosen(officialStatuses)),
  ]
  return {
    list: t('personnel.official.list.title'),
    back: withQuery(officialsPath, [...fieldsOf(filter), ...momentFields(moment)]),
    chosen: Object.fromEntries(fieldsOf(filter)),
    count: fieldsOf(filter, ['q']).length,
    keep: [...(filter.text === '' ? [] : [['q', filter.text]]), ...momentFields(moment)].map(
      ([name = '', value = '']) => ({name, value}),
    ),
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

async function pageOf(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  const params = readMoment(queryOf(ctx), deps.clock.today())
  const {moment} = params
  const read = moment
    ? await readOfficialsOn(deps, ability, queryOf(ctx), moment)
    : await readOfficials(deps, ability, queryOf(ctx))
  const exported = canSome(ability, 'export', 'Official') ? await countToExport(deps.db, ability, read) : 0
  const can = {
    create: moment === null && canSome(ability, 'create', 'Official'),
    count: reachesUnits(ability),
    exported,
  }
  return officialsPage({...read, asked: params}, can, translatorFor(ctx))
}

async function filtersOf(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  const directory = await unitDirectory(deps.db)
  const {moment} = readMoment(queryOf(ctx), deps.clock.today())
  return officialFilters(readFilter(queryOf(ctx)), scopeOf(ability, 'read'), directory, moment, translatorFor(ctx))
}
