import {canSome, type Deps} from '#core'
import {notFound} from '#lib'
import {exportRoutes} from '#services/exports'
import {listRoutes} from '#services/lists'
import {type Ctx, queryOf, type Routes, translatorFor} from '#web'
import {exportOfficialsJob} from '../../abilities.ts'
import {reachesUnits} from '../../roster/roster.ts'
import {directoryFor} from '../../unit/unit-directory.ts'
import {readMoment} from '../moment/moment.page.ts'
import {officialPath, officialsPath, ownPath} from '../official.ts'
import {officialFilters} from './filters.page.ts'
import {exportForms, officialsSheet} from './list.export.ts'
import {officialsPage} from './list.page.ts'
import {countToExport, readOfficials, readOfficialsOn} from './list.read.ts'
import {readFilter, scopeOf} from './list.ts'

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
  const directory = await directoryFor(deps.db, ability)
  const {moment} = readMoment(queryOf(ctx), deps.clock.today())
  return officialFilters(readFilter(queryOf(ctx)), scopeOf(ability, 'read'), directory, moment, translatorFor(ctx))
}
