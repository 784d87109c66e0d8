import {canSome, type Parts} from '#core'
import {notFound} from '#lib'
import {exportRoutes} from '#services/exports'
import {type Ctx, isFetched, queryOf, type Routes, show, wordsFor} from '#web'
import {exportOfficialsJob} from '../../abilities.ts'
import {directoryFor} from '../../unit/unit-directory.ts'
import {readMoment} from '../moment/moment.page.ts'
import {officialAddress, officialsAddress, ownAddress} from '../official.ts'
import {officialFiltersPage} from './filters.page.ts'
import {exportForms, officialsSheet} from './list.export.ts'
import {officialsPage} from './list.page.ts'
import {countToExport, readOfficials, readOfficialsOn} from './list.read.ts'
import {readFilter, scopeOf} from './list.ts'

export function officialRoutes(router: Routes, parts: Parts): void {
  router.get(officialsAddress, (ctx) => showOfficials(ctx as Ctx, parts))
  router.get(`${officialsAddress}/filters`, (ctx) => showFilters(ctx as Ctx, parts))
  router.get(ownAddress, (ctx) => {
    const {officialId} = (ctx as Ctx).state.caller.actor
    if (officialId === null) throw notFound()
    ctx.status = 303
    ctx.redirect(officialAddress(officialId))
  })
  exportRoutes(router, parts, {
    list: officialsAddress,
    title: 'personnel.official.list.title',
    forms: exportForms,
    job: exportOfficialsJob,
    sheetOf: officialsSheet,
  })
}

async function showOfficials(ctx: Ctx, parts: Parts): Promise<void> {
  const {ability} = ctx.state.caller
  const asked = readMoment(queryOf(ctx), parts.clock.today())
  const {moment} = asked
  const read = moment
    ? await readOfficialsOn(parts, ability, queryOf(ctx), moment)
    : await readOfficials(parts, ability, queryOf(ctx))
  const exported = canSome(ability, 'export', 'Official') ? await countToExport(parts.db, ability, read) : 0
  const can = {create: moment === null && canSome(ability, 'create', 'Official'), exported}
  show(ctx, parts, 'personnel/official/index', officialsPage({...read, asked}, can, wordsFor(ctx)))
}

/** The list loads the filters into its own page; without scripts they are a separate page. */
async function showFilters(ctx: Ctx, parts: Parts): Promise<void> {
  const {ability} = ctx.state.caller
  const directory = await directoryFor(parts.db, ability)
  const model = officialFiltersPage(
    readFilter(queryOf(ctx)),
    scopeOf(ability, 'read'),
    directory,
    isFetched(ctx),
    wordsFor(ctx),
    readMoment(queryOf(ctx), parts.clock.today()).moment,
  )
  show(ctx, parts, 'filters', model)
}
