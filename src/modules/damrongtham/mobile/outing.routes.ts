import {can, canSome, type Deps} from '#core'
import {idsOf, notFound} from '#lib'
import {showDocument} from '#services/documents'
import {filesFor} from '#services/files'
import {historyModel, timelineFor} from '#services/history'
import {listRoutes} from '#services/lists'
import {fiscalYearOf, type Lang} from '#thai'
import {type Ctx, queryOf, type Routes, show, translatorFor} from '#web'
import {centreTabs} from '../desk/tabs.ts'
import {outingPage, yearPage, yearPath} from './outing.page.ts'
import {mattersTaken, outingsOfYear} from './outing.store.ts'
import {mobilePath, outingPath, outingSubject} from './outing.ts'
import {openOuting, outingFormRoutes} from './outing-form.routes.ts'

export function outingRoutes(router: Routes, deps: Deps): void {
  outingFormRoutes(router, deps)
  listRoutes(router, deps, {path: mobilePath, view: 'damrongtham/mobile/index', page: (ctx) => loadYear(ctx, deps)})
  router.get(`${mobilePath}/print`, async (ctx) => {
    const page = await readYear(ctx, deps, 'th')
    const sheet = {...page, crumbs: [], back: yearPath(page.year)}
    await showDocument(ctx, deps, 'damrongtham/mobile/year-sheet', sheet)
  })
  router.get(outingPath(':id'), (ctx) => showOuting(ctx, deps))
  router.get(`${outingPath(':id')}/print`, async (ctx) => {
    const page = await readOuting(ctx, deps, 'th')
    // the sheet goes to other offices, and the words of a matter may name people
    const matters = page.matters.map(({named, topic, badge}) => ({named, topic, badge}))
    const sheet = {...page, matters, crumbs: [], back: outingPath(page.id)}
    await showDocument(ctx, deps, 'damrongtham/mobile/sheet', sheet)
  })
}

async function readYear(ctx: Ctx, {db, clock}: Deps, lang: Lang) {
  const {ability} = ctx.state.caller
  const today = clock.today()
  const {year: typedYear = ''} = queryOf(ctx)
  if (!canSome(ability, 'read', outingSubject)) throw notFound()
  const year = /^2[56]\d\d$/.test(typedYear) ? Number(typedYear) : fiscalYearOf(today)
  const all = await outingsOfYear(db, ability, year)
  const ids = idsOf(all)
  return yearPage(year, all, await mattersTaken(db, ability, ids), {today, lang, keeps: false})
}

async function loadYear(ctx: Ctx, deps: Deps) {
  const {caller, lang} = ctx.state
  const t = translatorFor(ctx)
  const page = await readYear(ctx, deps, lang)
  return {
    ...page,
    crumbs: [{label: t('outing.many'), href: null}],
    tabs: centreTabs(caller.ability, mobilePath, t),
    years: [page.year - 1, page.year + 1].map((year) => ({year, href: yearPath(year)})),
    add: canSome(caller.ability, 'edit', outingSubject) ? outingPath('new') : null,
    print: `${mobilePath}/print?year=${page.year}`,
    empty: {why: t('outing.none'), todo: null, action: null},
  }
}

async function readOuting(ctx: Ctx, deps: Deps, lang: Lang) {
  const outing = await openOuting(ctx, deps, 'read')
  const {ability} = ctx.state.caller
  const taken = await mattersTaken(deps.db, ability, [outing.id])
  const files = await filesFor(deps, outingSubject, outing.id, translatorFor(ctx))
  const canEdit = can(ability, 'edit', outingSubject, outing)
  return outingPage(outing, taken, files, {today: deps.clock.today(), lang, keeps: canEdit})
}

async function showOuting(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const page = await readOuting(ctx, deps, lang)
  const history = await timelineFor(deps, caller, outingSubject, page.id, lang, 5)
  show(ctx, deps, 'damrongtham/mobile/show', {...page, ...historyModel(history)})
}
